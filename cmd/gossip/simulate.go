package main

import (
	"context"
	"fmt"
	"math/rand/v2"

	"github.com/spf13/cobra"

	"gossip/internal/cluster"
	"gossip/internal/experiment"
	"gossip/internal/human"
	"gossip/internal/nodecmd"
	"gossip/internal/problem"
	"gossip/internal/sim"
	"gossip/internal/study"
)

func newSimulateCommand(c *cli) *cobra.Command {
	opts := new(simulateOptions)
	cmd := &cobra.Command{
		Use:   "simulate [TOPOLOGY [PARAM]]",
		Short: "Predict what a network does, at any size",
		Long: `
Run the protocol of real nodes in a simulator, many times. TOPOLOGY is random 3, or full with --synchronous.
Lists, as 1e3,1e4 or 1..5, make a table or a figure.

` + exitStatus(exitBusy),
		Example: `  gossip simulate -n 1000 --protocol rumor --param k=1..5 --synchronous
  gossip simulate random 4 --membership static,hyparview --fault 'crash 50%'`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if opts.merge {
				return runMerge(cmd.Context(), c, opts, args)
			}
			if opts.shard.Count > 0 && cmd.Flags().Changed("output") && !c.wantsJSON() {
				return problem.Usagef("a shard prints JSON, not %s", c.output).
					WithHint("leave -o out here, and give it to --merge")
			}
			opts.Topology = args
			if err := opts.read(cmd.Context()); err != nil {
				return err
			}
			return runSimulate(cmd.Context(), c, opts)
		},
		ValidArgsFunction: completeTopology,
	}
	opts.addFlags(cmd)
	cmd.Flags().BoolVar(&opts.ui, "ui", false, "watch it in the browser, see gossip ui")
	opts.page.addTo(cmd.Flags())
	opts.addShardFlags(cmd)
	for _, name := range []string{"no-browser", "listen"} {
		cmd.Flags().Lookup(name).Hidden = true // gossip ui --help has them
	}
	// This flag replaces the one that all commands share.
	cmd.Flags().VarP(human.ChoiceFlag(&c.output, outputText, outputJSON, outputCSV), "output", "o",
		"text, json or csv")
	for _, other := range []string{"trace", "plot", "output"} {
		cmd.MarkFlagsMutuallyExclusive("ui", other)
	}
	registerCompletions(cmd, map[string]completer{"output": completeWords("text", "json", "csv")})
	return cmd
}

func (o *simulateOptions) addFlags(cmd *cobra.Command) {
	fs := cmd.Flags()
	o.Scenario = experiment.NewScenario(fs)
	fs.Var(human.TextFlag(&o.file, "", fileNoun), "scenario",
		"read a `file`, see gossip help scenarios")
	fs.Var(human.TextFlag(&o.trace, "", fileNoun), "trace",
		"write the first run to a `file`, for replay")
	fs.Var(human.TextFlag(&o.plot, "", fileNoun), "plot",
		"draw a figure: `file`.svg, .png or .pdf")
	fs.Var(human.TextFlag(&o.title, "", "a text"), "title", "`text` above the figure")
	fs.Var(human.TextFlag(&o.Metric, "", "the name of a metric"), "metric",
		"`name` of the metric in the figure")
	registerProtocolCompletions(cmd)
	registerCompletions(cmd, map[string]completer{
		"scenario": completeFiles(), "values": completeFiles(), "trace": completeFiles(),
		"latency-per": completeWords("message", "link"), "from": completeWords("all", "random", "1"),
		"plot": completeFiles(drawingEndings()...), "metric": completeMetrics, "metrics": completeMetrics,
	})
}

func completeMetrics(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, m := range sim.Metrics() {
		words = append(words, cobra.CompletionWithDesc(m.Name, m.Doc))
	}
	return words, cobra.ShellCompDirectiveNoFileComp
}

// runSimulate makes the runs of an experiment and prints the results.
func runSimulate(ctx context.Context, c *cli, opts *simulateOptions) error {
	d, err := runInterruptible(ctx, opts.Design) // it may read from pipes
	if err != nil {
		return err
	}
	if opts.ui {
		return opts.page.open(ctx, c, "", d.Settings())
	}
	if err := opts.check(d); err != nil {
		return err
	}
	if err := d.Fit(cluster.MemoryAvailable()); err != nil {
		return err
	}
	if opts.real {
		if err := study.UseProcesses(d, opts.Runs > 0); err != nil {
			return err
		}
	}
	c.setGCPercent(d.GCPercent())
	opts.printNotes(c, d)
	if err := opts.writeTrace(ctx, d); err != nil {
		return err
	}
	if opts.shard.Count > 0 {
		return runShard(ctx, c, d, opts.shard)
	}
	report, err := d.Run(ctx, c.runProgress())
	c.eraseProgress()
	if err != nil {
		return err
	}
	if report.Made == 0 {
		return ctx.Err()
	}
	if err := opts.print(c, report); err != nil {
		return err
	}
	if err := opts.saveFigure(report); err != nil {
		return problem.WithHint(fmt.Errorf("the figure was not written: %w", err),
			"the same --seed makes the same runs again")
	}
	if report.Interrupted {
		return ctx.Err() // an interrupted command has an exit code of its own
	}
	return nil
}

// runMerge prints the results of a sweep whose runs were made in shards.
func runMerge(ctx context.Context, c *cli, opts *simulateOptions, paths []string) error {
	typed := opts.title + opts.Metric
	report, err := runInterruptible(ctx, func() (*experiment.Report, error) { // it may read from pipes
		return opts.Merge(paths)
	})
	if err != nil {
		return err
	}
	if opts.plot == "" && typed == "" {
		opts.title, opts.Metric = "", "" // the parts have them for a figure, and none is wanted
	}
	if err := opts.check(report.Design()); err != nil {
		return err
	}
	opts.printNotes(c, report.Design())
	if err := opts.print(c, report); err != nil {
		return err
	}
	return opts.saveFigure(report)
}

func (o *simulateOptions) print(c *cli, r *experiment.Report) error {
	switch c.output {
	case outputJSON:
		return c.printJSON(r.Result())
	case outputCSV:
		for _, note := range r.Notes() {
			c.note("%s", note)
		}
		return r.WriteCSV(c.out)
	}
	return r.WriteText(c.page())
}

// check refuses, before any run, what could not be shown or written afterwards.
func (o *simulateOptions) check(d *experiment.Design) error {
	if o.shard.Count > 0 {
		return o.checkShard(d)
	}
	for _, check := range []func(*experiment.Design) error{
		o.checkFiles, (*experiment.Design).CheckMetrics, o.checkFigure, o.checkTrace,
	} {
		if err := check(d); err != nil {
			return err
		}
	}
	return nil
}

// printNotes prints what users should know and the result does not say.
func (o *simulateOptions) printNotes(c *cli, d *experiment.Design) {
	if !c.wantsJSON() {
		if !o.Seed.Given {
			c.noteRandomSeed(o.Seed.Value)
		}
		for _, note := range d.Notes {
			c.note("note: %s", note)
		}
	}
	noteRenumbered(c, d.FileIDs)
	if note := d.RelayLimitNote(); note != "" && !c.wantsJSON() {
		c.note("%s", note)
	}
}

// read fills the scenario from its file and the flags. Without --seed it chooses a seed.
func (o *simulateOptions) read(ctx context.Context) error {
	if o.file != "" {
		const maxSize = 1 << 20 // bytes
		content, err := runInterruptible(ctx, func() ([]byte, error) { return nodecmd.ReadInput(o.file, maxSize) })
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			return problem.Usagef("--scenario: %v", err).
				WithHint("name a TOML file, see gossip help scenarios")
		}
		if err := o.ReadFile(o.file, content); err != nil {
			return err
		}
	}
	if !o.Seed.Given {
		o.Seed.Value = rand.Uint64N(randomSeedLimit)
	}
	return nil
}
