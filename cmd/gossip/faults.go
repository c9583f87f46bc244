package main

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/cluster"
	"gossip/internal/fault"
	"gossip/internal/human"
	"gossip/internal/problem"
)

type faultsResult struct {
	Faults []cluster.Fault `json:"faults"`
}

func (r faultsResult) WriteText(p human.Page) error {
	for _, f := range r.Faults {
		state := "at " + time.Unix(0, f.SinceNS).Format(time.TimeOnly)
		if f.Over {
			state = "is over"
		}
		p.Printf("%s: %s %s\n", f.Name, f.Text, state)
	}
	return nil
}

// addLinkFlags declares the flags for what happens on all links.
func addLinkFlags(fs *pflag.FlagSet, latency, between *fault.Latency, loss *float64) {
	fs.Var(human.NewFlag(latency, fault.Latency{}, "", fault.ParseLatency, fault.Latency.String), "latency",
		"`time` that packets take on every link: 50ms, 50ms..200ms, exp:50ms")
	fs.Var(human.NewFlag(between, fault.Latency{}, "", fault.ParseLatency, fault.Latency.String),
		"latency-between", "`time` between zones instead")
	fs.Var(human.NumberFlag(loss, 0, 0, 1, "share", "a share like 2%"), "loss",
		"`share` of the packets that gets lost on every link, like 2%")
}

// noteLoss warns if packets get lost and the protocol does not make up for that.
func (c *cli) noteLoss(of cluster.State) {
	isLoss := func(f cluster.Fault) bool { return f.Loss > 0 }
	info := of.ProtocolInfo()
	if slices.ContainsFunc(of.Faults, isLoss) && !info.Aggregates && !info.RepairsLoss() {
		c.note("warning: messages will be missing: %s does not look for what got lost; "+
			"start-network --protocol hybrid does", info.Name)
	}
}

func newFaultCommand(c *cli) *cobra.Command {
	var latency, between fault.Latency
	var loss float64
	var length time.Duration
	seed := human.Seed{Value: rand.Uint64N(randomSeedLimit)}
	cmd := &cobra.Command{
		Use:   "fault ['FAULT' [--for TIME]] [--latency TIME] [--loss SHARE]",
		Short: "Let something go wrong in the running network",
		Long: `
Crash, restart or pause nodes, or break links. A FAULT is written as for gossip simulate, and its times
count from now; gossip help faults lists the kinds. Each change is printed, with the nodes that were drawn.

A fault that begins now and has no end stays until gossip heal undoes it. For churn and any other the
command stays until the last change. Ctrl-C ends it earlier, and undoes what it has begun.

--latency and --loss are for all links, and --latency-between for those between zones, until they are set
again; 0 ends them.

` + exitStatus(exitTimedOut, exitNotRunning, exitBusy),
		Example: `  gossip fault 'partition 1..8 | 9..16' --for 10s
  gossip fault 'crash 30% at 2s for 5s'
  gossip fault 'cut 3 -> 9'
  gossip fault --latency 50ms..200ms --loss 2%
  gossip fault 'slow 7 by 10'`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			text, given := strings.Join(args, " "), cmd.Flags().Changed
			switch {
			case len(args) > 1:
				return problem.Usagef("the fault is more than one argument").
					WithHint("quote it, else the shell takes | and > for itself: gossip fault 'cut 3 -> 9'")
			case given("for") && text == "":
				return problem.Usagef("--for needs a fault").WithHint("gossip fault 'pause 3' --for 10s")
			case given("for"):
				text += " for " + length.String()
			}
			var links []cluster.Fault
			if given("latency") {
				links = append(links, cluster.Latency(latency))
			}
			if given("latency-between") {
				links = append(links, cluster.LatencyBetween(between))
			}
			if given("loss") {
				links = append(links, cluster.Loss(loss))
			}
			var plan fault.Plan
			if text != "" || links == nil {
				f, err := fault.Parse(text, fault.Clock{})
				if err != nil {
					return err
				}
				plan = fault.Plan{f}
			}
			return runFault(cmd.Context(), c, links, plan, seed.Value)
		},
	}
	addLinkFlags(cmd.Flags(), &latency, &between, &loss)
	cmd.Flags().DurationVar(&length, "for", 0, "end the fault after this time")
	cmd.Flags().Var(&seed, "seed", "draws the same nodes again")
	return cmd
}

// runFault sets the latency and the loss of all links, if they are given, and then makes the faults.
func runFault(ctx context.Context, c *cli, links []cluster.Fault, plan fault.Plan,
	seed uint64) error {
	network, err := c.open()
	if err != nil {
		return err
	}
	defer holdSignals()() // until it has undone what it began
	if links != nil {
		changed, err := network.SetLinks(ctx, links...)
		if err := errors.Join(err, c.print(faultsResult{human.OrEmpty(changed)})); err != nil {
			return err
		}
		c.noteLoss(network.State())
	}
	line, err := network.Timeline(plan, seed)
	if err != nil {
		return err
	}
	if len(line) == 0 && plan != nil {
		c.noteUnlessJSON("nothing to do: gossip list-nodes shows which nodes live")
	}
	return network.RunFaults(ctx, line, func(f cluster.Fault) {
		_ = errors.Join(c.print(faultsResult{[]cluster.Fault{f}}), c.out.Flush()) // errors come again
	})
}

func newFaultsCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:   "faults",
		Short: "List the faults in force; the help lists all kinds",
		Long: "List the faults in force in the network, with their names for gossip heal.\n\n" +
			"All kinds, for gossip fault and for gossip simulate --fault:\n\n" +
			human.Indent(fault.Help()) + "\n" + exitStatus(exitNotRunning),
		Example: "  gossip faults",
		Args:    wants(),
		RunE: func(*cobra.Command, []string) error {
			network, err := c.open()
			if err != nil {
				return err
			}
			if len(network.State().Faults) == 0 {
				c.noteUnlessJSON("no faults are in force")
			}
			return c.print(faultsResult{human.OrEmpty(network.State().Faults)})
		},
	}
}

func newHealCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:   "heal [NAME]...",
		Short: "Undo faults",
		Long: `
Undo the faults of these names, which gossip faults lists: links come up, paused nodes go on, and crashed
nodes are started again. Without a name all are undone but the latencies and the loss of the links:
they stay until you name them.

` + exitStatus(exitTimedOut, exitNotRunning, exitBusy),
		Example: "  gossip heal\n  gossip heal partition slow-2\n  gossip heal latency loss",
		Args:    cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, names []string) error {
			network, err := c.open()
			if err != nil {
				return err
			}
			defer holdSignals()() // half of a change would be a riddle
			healed, err := network.Heal(cmd.Context(), names...)
			if healed == nil && err == nil {
				c.noteUnlessJSON("nothing to undo; gossip faults lists what is in force")
			}
			return errors.Join(err, c.print(faultsResult{human.OrEmpty(healed)}))
		},
	}
}
