package cli

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

// faultOptions are the flags of fault.
type faultOptions struct {
	links  *settings.Given // the flags for link settings, such as --latency
	length time.Duration   // the value of --for
	seed   flags.Seed
}

func newFaultCommand(c *cli) *cobra.Command {
	opts := faultOptions{seed: flags.Seed{Value: rand.Uint64N(randomSeedLimit)}}
	cmd := &cobra.Command{
		Use:   "fault ['FAULT'] [--latency DELAY] [--loss FRACTION] [--for TIME]",
		Short: "Inject a fault into the running network",
		Long: `
Inject a fault into the running network: crash, restart or pause nodes, make them lie, or drop or corrupt
messages, or disrupt links. gossip help faults has the syntax, and gossip heal clears a fault.

Times are measured from now. The command prints each fault as it is injected or cleared, with the nodes it affects and
the name that gossip heal accepts.

If the fault starts now and has no end time, the command returns at once and the fault stays active until
you run gossip heal. For any other fault, and for one that repeats, the command
keeps running until the last scheduled change. Ctrl-C, SIGTERM or closing the terminal stops it early and clears
the faults that it injected. If its output is a closed pipe, it still follows the schedule.

The flags for links, such as --latency and --loss, apply to all links.
Each covers the value with which the network was started, until you clear it by name, as in gossip heal latency.
Without a FAULT, --for clears them. A slow fault multiplies the latency, so it needs one.

` + exitStatus(exitTimedOut, exitNotRunning, exitBusy),
		Example: `  gossip fault 'partition 1..8 | 9..16' --for 10s
  gossip fault 'crash 30% at 2s for 5s'
  gossip fault 'crash 2 hubs'
  gossip fault 'cut 3 -> 9'
  gossip fault 'drop 30%'
  gossip fault 'lie 3 with 1000'
  gossip fault 'slow 7 by 10' --latency 50ms
  gossip fault --latency 50ms..200ms --loss 2%
  gossip heal cut slow latency loss`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			plan, err := opts.parse(c, args, cmd.Flags().Changed("for"))
			if err != nil {
				return err
			}
			return runFault(cmd.Context(), c, opts, plan)
		},
	}

	opts.links = settings.Bind(cmd.Flags(), settings.Fault)
	cmd.Flags().DurationVar(&opts.length, "for", 0,
		"clear FAULT, or else the link settings, after this time, such as 10s")
	cmd.Flags().Var(&opts.seed, "seed", "seed for the random choice of affected nodes (default: random)")
	settings.MarkEveryday(cmd.Flags(), "for")
	return cmd
}

// parse checks the arguments and flags, and returns a plan with the fault. The plan is nil if only link settings were
// given. hasFor says whether --for was given.
func (o *faultOptions) parse(c *cli, args []string, hasFor bool) (fault.Plan, error) {
	linkFlags := o.links.Names()

	// A latency with a source, such as world or geo, gives each link its own value.
	if latency, _ := settings.ParseLatency(o.links.Text("latency")); latency.Source != "" {
		return nil, problem.Usagef("--latency %s can be set only when a network starts", latency.Source).
			WithHint("give the flag to gossip start-network")
	}
	if err := checkFaultArgs(args, linkFlags, hasFor); err != nil {
		return nil, err
	}

	phrase := strings.Join(args, " ")
	if phrase == "" && linkFlags != nil {
		if hasFor && o.length <= 0 {
			return nil, problem.Usagef("--for must be positive, not %v", o.length).WithHint("use a time such as 10s")
		}
		return nil, nil
	}
	if hasFor {
		phrase += " for " + o.length.String()
	}

	f, err := withNodeNames(c, func(names nodename.Table) (fault.Fault, error) {
		return fault.ParseWithNames(phrase, fault.Clock{}, names)
	})
	if err != nil {
		return nil, err
	}
	if f.IsJoin() {
		return nil, problem.Usagef("fault %q: the nodes of a running network have joined already", phrase).
			WithHint("gossip add-node starts a new node; gossip simulate supports the fault join")
	}
	return fault.Plan{f.TypedAs(phrase)}, nil
}

// checkFaultArgs checks the arguments of gossip fault against its flags. linkFlags names the link settings that were
// given, and hasFor says whether --for was given.
func checkFaultArgs(args []string, linkFlags []string, hasFor bool) error {
	phrase := strings.Join(args, " ")
	if err := settings.CheckFaultNames(phrase); err != nil {
		return err
	}

	switch {
	case len(args) > 1:
		return problem.Usagef("the fault must be a single argument, but there are %d", len(args)).
			WithHint("quote it, which also protects | and > from the shell: gossip fault '" +
				strings.ReplaceAll(phrase, "'", `'\''`) + "'")
	case hasFor && phrase == "" && linkFlags == nil:
		return problem.Usagef("--for needs a fault").WithHint("gossip fault 'pause 3' --for 10s")
	case len(args) == 0 && linkFlags == nil:
		return problem.Usagef("specify a fault, --latency or --loss").
			WithHint("write a fault such as 'crash 30% at 2s'; gossip help faults lists all kinds")
	}
	return nil
}

// runFault applies the given link settings, and then injects the faults of the plan on schedule.
func runFault(ctx context.Context, c *cli, opts faultOptions, plan fault.Plan) error {
	c.process.OnClosedPipe(nodecmd.PipeWaits) // an experiment must not depend on who reads the output
	network, err := c.open()
	if err != nil {
		return err
	}

	network = network.Current(ctx) // hubs and links are those that the nodes have now

	release := holdSignals() // an interrupted command must clear the faults that it has injected
	defer release()

	seed := opts.seed.Value
	if plan == nil {
		return setLinks(ctx, c, network, opts.links, seed, opts.length)
	}

	if names := opts.links.Names(); names != nil {
		if err := setLinks(ctx, c, network, opts.links, seed, 0); err != nil {
			return err
		}
		if opts.length != 0 {
			c.warn("--for clears only the fault; the link settings stay until you run gossip heal %s",
				strings.Join(names, " "))
		}
	}
	return injectPlan(ctx, c, network, plan, seed)
}

// injectPlan injects the faults of a plan on schedule.
func injectPlan(ctx context.Context, c *cli, network *cluster.Network, plan fault.Plan, seed uint64) error {
	timeline, err := network.Timeline(plan, seed)
	if err != nil {
		return err
	}
	for _, f := range plan { // the plan has at most one fault, so the whole timeline belongs to it
		if reason := f.WhyIdle(timeline, network.Scene()); reason != "" {
			c.noteEach(reason.Note(f.Typed()))
		}
	}
	if plan.HasHubs() {
		c.noteHubs(network.Record())
	}

	before := network.Record()
	var changes []record.Fault
	err = network.RunFaults(ctx, timeline, func(f record.Fault) {
		changes = append(changes, f)
		c.announceFaults(network.Record(), f)
		if f.LosesSomePackets() && !f.IsTimed && !f.Over {
			c.noteLoss(network.Record())
		}
	})
	repairErr := network.RepairLosses(context.WithoutCancel(ctx), changes)
	network.AwaitRestartedData(ctx, before)
	return cmp.Or(err, repairErr)
}

func newFaultsCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:   "faults",
		Short: "List the active faults (its help has the fault syntax)",
		Long: "List the active faults of the network, each with the name that gossip heal accepts.\n\n" +
			"gossip fault and gossip simulate --fault accept these kinds of fault:\n\n" +
			text.Indent(fault.Help()) + "\n" + detailsMarker + exitStatus(exitNotRunning),
		Example: "  gossip faults",
		Args:    wants(),
		RunE: func(*cobra.Command, []string) error {
			network, err := c.open()
			if err != nil {
				return err
			}

			rec := network.Record()
			if len(rec.Faults) == 0 {
				c.informUnlessJSON("no active faults")
			}
			result := newFaultsResult(rec, rec.Faults...)
			return c.print(activeFaultsResult(result))
		},
	}
}

// setLinks applies the link settings of the flags to the running network. If length is not 0, it clears them after
// that time.
func setLinks(ctx context.Context, c *cli, network *cluster.Network, given *settings.Given, seed uint64,
	length time.Duration) error {
	rec := network.Record()
	n := &settings.Network{Links: rec.Links(), TopologyKind: rec.Topology.Kind, HasZones: rec.Topology.HasZones()}
	given.Apply(n, nil)
	notes, err := given.Check(n)
	if err != nil {
		return err
	}

	if n.Upload, err = n.Upload.ResolveNames(rec.Names()); err != nil {
		return err
	}
	highestID := rec.NextID - 1
	if n.Links.Uploads, err = n.Upload.Assign(highestID, rec.Degree, seed); err != nil {
		return err
	}

	c.noteEach(notes...)
	if length != 0 {
		return network.SetLinksFor(ctx, length, n.Links, given.Names(), func(changed []record.Fault) {
			c.announceFaults(network.Record(), changed...)
		})
	}

	changed, setErr := network.SetLinks(ctx, n.Links, given.Names()...)
	printErr := c.print(newFaultsResult(network.Record(), changed...))
	if err := errors.Join(setErr, printErr); err != nil {
		return err
	}

	c.noteLoss(network.Record())
	return nil
}
