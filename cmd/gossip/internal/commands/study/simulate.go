package study

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/plotfile"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/note"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/model/settings"
	"gossip/internal/real/proc"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
)

// NewSimulate returns the command simulate.
func NewSimulate(c *running.Command) *cobra.Command {
	opts := new(simulateOptions)
	cmd := &cobra.Command{
		Use:   "simulate [TOPOLOGY [PARAM]]",
		Short: "Simulate a network of any size and report metrics",
		Long: `
Simulate a gossip network several times, and print the mean of each metric with its 95% confidence interval. TOPOLOGY
is random-regular by default; gossip help topologies lists the others.

To compare values of a setting, give it a list (100,1000) or a range (1..5, or 0..50%:10% with a step). --synchronous
simulates rounds, as most papers do. -o prints the results as json, csv, latex or markdown.

[details]
The simulator runs the same protocol code as real nodes, in virtual time. The default topology gives each node up to 3
peers, or more if the protocol is designed for more. With --synchronous, the default is the complete graph (full).

SWEEPS

A command with lists or ranges is a sweep. Each combination of values is called a point, and gets one row in the table
or one point in the --plot. You can sweep TOPOLOGY, PARAM, each number in a --fault, and most flags that describe the
network or its workload; see gossip help scenarios.

--baseline adds a table of the differences between runs with the same seed. This command shows how dedup differs from
flood at each loss rate:

  gossip simulate --protocol flood,dedup --loss 0,10% --baseline protocol=flood

RESULTS

gossip help simulate-metrics defines the metrics. Without --metrics, the table has those that fit what you simulate.
--metrics all shows every metric, every parameter and the deliveries at each hop.

--per prints one row for each time, message, node or run. Text output shortens a long table, and has only the two most
important notes. -o json and -o csv print all rows and notes.

MEASURING SOME NODES

With --among, the metrics count only the deliveries and traffic at the chosen nodes, and the suspicions and false
alarms about them. It takes one of these:

  3,7,10..20   these nodes
  10%          a random tenth of the nodes
  '10% hubs'   the tenth of the nodes with the most peers
  affected     the nodes that a --fault names
  unaffected   the nodes that no --fault names
  reachable    in the topology dial, the nodes that accept links
  unreachable  in the topology dial, the other nodes

The metrics of the shared state and of the graph, except degree, still cover the whole network.

` + exit.Status(exit.Busy),
		Example: `  gossip simulate power-law -n 10000 --protocol flood,rumor
  gossip simulate --protocol rumor --param k=1..5 --synchronous
  gossip simulate --protocol dedup --fault 'crash 0..50%:10%' --plot crash.svg
  gossip simulate -n 500 --protocol dedup,gossipsub --size 256KB --upload 20Mbit
  gossip simulate --protocol push,pull --synchronous --per time --metric residue
  gossip simulate --protocol rumor --per node --metrics t,sent_bytes -o csv
  gossip simulate --preset consul-lan -n 100 --fault 'crash 7 at 1s'`,
		Args: cobra.ArbitraryArgs,
		PreRunE: func(cmd *cobra.Command, args []string) error {
			return opts.parse(cmd.Context(), c, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case opts.merge:
				return runMerge(cmd.Context(), c, opts, args)
			case opts.ui:
				return opts.openWebUI(cmd.Context(), c)
			}
			return runSimulate(cmd.Context(), c, opts)
		},
		ValidArgsFunction: complete.Topology,
	}

	opts.addFlags(cmd, settings.Simulate)
	cmd.Flags().BoolVar(&opts.ui, "ui", false, "open the simulation in the web UI; see gossip help ui")
	settings.MarkEveryday(cmd.Flags(), "ui")
	opts.webUI.AddTo(cmd.Flags())
	opts.addShardFlags(cmd)
	netspec.ExplainRefusals(cmd, settings.Simulate)
	for _, name := range []string{"no-browser", "listen"} {
		f := cmd.Flags().Lookup(name)
		f.Usage = "with --ui: " + f.Usage
	}

	helppage.GroupFlags(cmd, sweepFlagGroups()...)
	addTableFormats(c, cmd)
	for _, other := range []string{"trace", "plot", "output", "among", "per", "against"} {
		syntax.MarkExclusive(cmd, "ui", other)
	}
	return cmd
}

// parse reads the arguments of gossip simulate, and checks the flags.
func (o *simulateOptions) parse(ctx context.Context, c *running.Command, args []string) error {
	if !o.ui {
		warnUnused(c, "no-browser listen", "without --ui")
	}
	if o.merge { // the files of the shards have the settings
		return experiment.CheckMerge(o.Scenario, args)
	}
	if o.shard.Count > 0 && c.Flags.Changed("output") && !c.WantsJSON() {
		return problem.Usagef("--shard prints JSON, not %s", c.Output).
			WithHint("omit -o here, and pass it to --merge instead")
	}

	o.Topology = args
	if err := o.read(ctx); err != nil {
		return err
	}
	return o.plan(ctx, c)
}

// plan designs the experiment, and checks that its results can be shown as the flags ask. It makes no run.
func (o *simulateOptions) plan(ctx context.Context, c *running.Command) (err error) {
	inputNotes := o.InputNotes                      // after an interrupt, o.design may still be changing o
	d, err := parallel.Interruptible(ctx, o.design) // reading an input from a pipe may block
	if err != nil {
		c.PrintNotes(note.Of(note.General, inputNotes...)...) // they may explain the error
		return err
	}

	o.experiment = d
	if o.ui {
		o.query, err = webUIQuery(d)
		return err
	}
	return o.check(d)
}

// runSimulate makes the runs of an experiment and prints the results.
func runSimulate(ctx context.Context, c *running.Command, opts *simulateOptions) error {
	d := opts.experiment
	d.Shard = opts.shard
	if err := d.Fit(proc.LimitHeap()); err != nil {
		return err
	}
	if opts.Command == settings.Run {
		if err := opts.useProcesses(c, d); err != nil {
			return err
		}
	}

	c.SetGCPercent(d.GCPercent())
	opts.printNotes(c, d)
	if err := opts.writeTrace(ctx, c, d); err != nil {
		opts.noteSeedWithoutResults(c)
		return err
	}

	if opts.shard.Count > 0 {
		return runShard(ctx, c, d, opts.shard)
	}

	return opts.runSweep(ctx, c, d)
}

// runSweep makes all runs of the experiment, prints the results, and writes the plot. After an interrupt, or a failure
// of real processes, it reports the runs that have ended.
func (o *simulateOptions) runSweep(ctx context.Context, c *running.Command, d *experiment.Design) error {
	showsOnlyTable := c.Output != running.OutputJSON && c.Output != running.OutputCSV && o.Plot == ""
	if showsOnlyTable && o.Command == settings.Simulate {
		d.RequestOnlyTable()
	}

	results, runErr := report.Run(ctx, d, runProgress(c))
	c.EraseProgress()
	hasSimulationFailed := runErr != nil && ctx.Err() == nil && o.Command != settings.Run
	if results.Made == 0 || hasSimulationFailed {
		o.noteSeedWithoutResults(c)
		return runErr
	}

	if err := o.print(c, results); err != nil {
		return err
	}
	if err := o.saveFigure(c, results); err != nil {
		plotErr := problem.WithHint(fmt.Errorf("the plot was not written: %w", err),
			"the same --seed repeats the same runs")
		return errors.Join(runErr, plotErr)
	}
	return runErr
}

// runMerge prints the results of a sweep whose runs were made in shards.
func runMerge(ctx context.Context, c *running.Command, opts *simulateOptions, paths []string) error {
	// Look at the flags before the merge, which fills in the options from the files of the shards.
	hasFigureFlag := opts.ChartStyle.FirstGiven() != "" || opts.Chart != ""
	hasMetricFlag := opts.Metric != ""
	results, err := parallel.Interruptible(ctx, func() (*report.Report, error) { // reading from a pipe may block
		d, made, err := experiment.Merge(opts.Scenario, paths)
		if err != nil {
			return nil, err
		}
		return report.New(d, made), nil
	})
	if err != nil {
		return err
	}

	hasFigureFlag = hasFigureFlag || (hasMetricFlag && !opts.MetricIsColumn())
	if opts.Plot == "" && !hasFigureFlag {
		// No figure is wanted, so drop the figure options that the shards have recorded.
		opts.ChartStyle = plotfile.ChartStyle{}
		opts.Chart = ""
		if !opts.MetricIsColumn() {
			opts.Metric = ""
		}
	}

	if err := opts.check(results.Design()); err != nil {
		return err
	}

	opts.printNotes(c, results.Design())
	if err := opts.print(c, results); err != nil {
		return err
	}
	return opts.saveFigure(c, results)
}

// check verifies, before any run is made, that the results can be shown and written as the flags ask.
func (o *simulateOptions) check(d *experiment.Design) error {
	if o.shard.Count > 0 {
		return o.checkShard(d)
	}

	checks := []func(*experiment.Design) error{
		o.checkFiles, (*experiment.Design).CheckMetrics, o.checkFigure, o.checkTrace,
	}
	for _, check := range checks {
		if err := check(d); err != nil {
			return err
		}
	}
	return nil
}

// printNotes prints, before the runs, what users should know and the chosen format of the result does not say.
func (o *simulateOptions) printNotes(c *running.Command, d *experiment.Design) {
	// The flag keeps only its last value, so only the command line shows whether it was repeated.
	isPlot := func(arg string) bool { return arg == "--plot" || strings.HasPrefix(arg, "--plot=") }
	first := slices.IndexFunc(c.Args, isPlot)
	isPlotRepeated := first >= 0 && slices.ContainsFunc(c.Args[first+1:], isPlot)
	if isPlotRepeated {
		c.Note("only the last --plot is written, %s", o.Plot)
	}

	mayPlot := o.Plot != "" || o.shard.Count > 0 // --merge may draw the plot of a shard
	if d.Against.Setting != "" && o.Metric == "" && !mayPlot {
		c.Warn("--against has no effect without --plot")
	}

	if !o.Seed.Given && !o.printsText(c) {
		netprint.NoteRandomSeed(c, o.Seed.Value)
	}

	switch {
	case o.printsText(c): // the text has the adaptations and the readings
		for _, n := range d.Notes.Only(note.Arguments) {
			if n.IsWarning() { // a misread list should be noticed before its runs are made
				c.PrintNotes(n)
			}
		}
	case c.WantsJSON():
		// A script may never look at the notes in the JSON, so the notes that affect every result are printed too.
		c.PrintNotes(d.Notes.Without(note.General, note.Model, note.Graph, note.Data)...)
	case o.shard.Count > 0:
		c.PrintNotes(d.Notes...)
	default: // the other notes follow with the results
		c.PrintNotes(d.Notes.Only(report.HeadKinds()...)...)
	}
}

// read fills the scenario from its file and the flags. Without --seed it chooses a seed.
func (o *simulateOptions) read(ctx context.Context) error {
	if err := o.ReadSettings(ctx); err != nil {
		return err
	}
	if !o.Seed.Given {
		o.Seed.Value = rand.Uint64N(netspec.RandomSeedLimit)
	}
	return nil
}

// design checks the settings, and returns the experiment that they describe.
func (o *simulateOptions) design() (*experiment.Design, error) {
	sweep, err := o.Sweep()
	if err != nil {
		return nil, err
	}
	sweep.HashInputs()
	return experiment.NewDesign(sweep)
}
