package faults

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// NewFault returns the command fault.
func NewFault(c *running.Command) *cobra.Command {
	opts := faultOptions{seed: flags.Seed{Value: rand.Uint64N(netspec.RandomSeedLimit)}}
	var plan fault.Plan
	cmd := &cobra.Command{
		Use:   "fault [FAULT] [--latency DELAY] [--loss FRACTION] [--for TIME]",
		Short: "Inject a fault into the running network",
		Long: `
Inject a fault into the running network. You can crash, restart or pause nodes, disrupt links, or make nodes lie,
drop messages or corrupt them. gossip help faults has the syntax, and gossip heal clears a fault. Put a fault in
quotes if it contains | or ->, because the shell interprets these.

Times are measured from now. The command prints each fault as it is injected or cleared, with the nodes it affects and
the name that gossip heal accepts.

If the fault starts now and has no end time, the command returns at once and the fault stays active until
you run gossip heal. If the fault starts later, ends or repeats, the command keeps running until the last scheduled
change. Ctrl-C, SIGTERM or closing the terminal stops it early and clears the faults that it injected.

Link settings, such as --latency and --loss, apply to all links. You can also write them without hyphens, as in
gossip fault loss 10%. Each overrides the value with which the network was started, until you clear it:

  gossip heal latency               clears one setting
  gossip heal all                   clears all injected settings and faults
  gossip fault --loss 2% --for 10s  clears the setting after 10 seconds

If you give both a FAULT and link settings, --for clears only the FAULT.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy),
		Example: `  gossip fault crash 3                       # node 3
  gossip fault crash 30% at 2s for 5s        # random nodes, which then restart
  gossip fault crash 2 hubs                  # the two nodes with most peers
  gossip fault 'partition 1..8 | 9..16' --for 10s
  gossip fault 'cut 3 -> 9'                  # one direction of a link
  gossip fault lag 7 by 200ms                # node 7 handles packets late
  gossip fault drop 30%                      # these nodes forward nothing
  gossip fault --latency 50ms --loss 2%      # all links
  gossip heal all`,
		Args: cobra.ArbitraryArgs,
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			plan, err = opts.parse(c, args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runFault(cmd.Context(), c, opts, plan)
		},
	}

	opts.links = settings.Bind(cmd.Flags(), settings.Fault)
	cmd.Flags().DurationVar(&opts.length, "for", 0,
		"clear the fault after this time, such as 10s\nwithout a FAULT, clear the link settings instead")
	cmd.Flags().Var(&opts.seed, "seed", "seed for the random choice of affected nodes (default: random)")
	settings.MarkEveryday(cmd.Flags(), "for")
	cmd.ValidArgsFunction = complete.Fault(c, opts.links)
	return cmd
}

func runFault(ctx context.Context, c *running.Command, opts faultOptions, plan fault.Plan) error {
	c.Process.OnClosedPipe(nodecmd.PipeWaits) // an experiment must not depend on who reads the output
	network, err := c.Open()
	if err != nil {
		return err
	}

	network = network.Current(ctx) // hubs and links are those that the nodes have now

	release := running.HoldSignals() // an interrupted command must clear the faults that it has injected
	defer release()

	baseline := network.Baseline()
	if err := inject(ctx, c, network, opts, plan); err != nil {
		return err
	}
	return network.Confirm(ctx, baseline)
}

// inject applies the given link settings, and then injects the faults of the plan on schedule.
func inject(ctx context.Context, c *running.Command, network *cluster.Network, opts faultOptions,
	plan fault.Plan) error {
	seed := opts.seed.Value
	if plan == nil {
		return setLinks(ctx, c, network, opts.links, seed, opts.length)
	}

	if names := opts.links.Names(); names != nil {
		if err := setLinks(ctx, c, network, opts.links, seed, 0); err != nil {
			return err
		}
		if opts.length != 0 {
			warning := note.Warningf("--for clears only the fault, and the link settings stay")
			c.PrintNotes(warning.Offer("to clear them", "heal", names))
		}
	}
	return injectPlan(ctx, c, network, plan, seed)
}

// injectPlan injects the faults of a plan on schedule.
func injectPlan(ctx context.Context, c *running.Command, network *cluster.Network, plan fault.Plan, seed uint64) error {
	timeline, err := network.Timeline(plan, seed)
	if err != nil {
		return err
	}
	for _, f := range plan { // the plan has at most one fault, so the whole timeline belongs to it
		if reason := network.WhyIdle(f, timeline); reason != "" {
			c.Note("%s", reason.Note(f.Typed()))
		}
		if nodes := f.Targets()[0]; f.Kind == fault.Drop.Fault() && nodes.Which == fault.Percentage {
			c.UnlessJSON().Note("drop makes %g%% of the nodes withhold messages; packet loss is --loss", nodes.Percent)
		}
	}
	if plan.HasHubs() {
		netprint.NoteHubs(c, network.Record())
	}

	before := network.Record()
	err = network.RunFaults(ctx, timeline, func(f record.Fault) {
		announceFaults(c, network.Record(), f)
		if f.LosesSomePackets() && !f.IsTimed && !f.Over {
			netprint.NoteLoss(c, network.Record())
		}
	})
	network.AwaitRestartedData(ctx, before)
	return err
}

// setLinks applies the link settings of the flags to the running network. If length is not 0, it clears them after
// that time.
func setLinks(ctx context.Context, c *running.Command, network *cluster.Network, given *settings.Given, seed uint64,
	length time.Duration) error {
	rec := network.Record()
	kind := topology.UsualName(rec.Topology.Kind)
	n := &settings.Network{Links: rec.Links(), TopologyKind: kind, HasZones: rec.Topology.HasZones()}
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

	c.PrintNotes(note.Of(note.General, notes...)...)
	if length != 0 {
		return network.SetLinksFor(ctx, length, n.Links, given.Names(), func(changed []record.Fault) {
			announceFaults(c, network.Record(), changed...)
		})
	}

	changed, setErr := network.SetLinks(ctx, n.Links, given.Names()...)
	printErr := c.Print(netprint.NewFaultList(network.Record(), changed...))
	if err := errors.Join(setErr, printErr); err != nil {
		return err
	}

	netprint.NoteLoss(c, network.Record())
	return nil
}
