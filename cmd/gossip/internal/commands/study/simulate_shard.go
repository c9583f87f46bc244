package study

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/study/experiment"
)

func (o *simulateOptions) addShardFlags(cmd *cobra.Command) {
	const shardUsage = "run only part I of N of the runs, written as `I/N`, like 3/40, and print it as JSON for " +
		"--merge; needs --seed"
	cmd.Flags().Func("shard", shardUsage, func(text string) (err error) {
		o.shard, err = experiment.ParseShard(text)
		return err
	})
	cmd.Flags().BoolVar(&o.merge, "merge", false,
		"combine the files that --shard wrote, given as arguments, and print the results of the whole sweep")

	syntax.MarkExclusive(cmd, "shard", "ui")
	for _, other := range []string{"shard", "scenario", "trace", "ui"} {
		syntax.MarkExclusive(cmd, "merge", other)
	}
}

// checkShard replaces simulateOptions.check when only one shard runs. It does not check that the plot can be written,
// because only --merge writes the plot.
func (o *simulateOptions) checkShard(d *experiment.Design) error {
	if !o.Seed.Given {
		return problem.Usagef("--shard needs a seed: without one, each shard would use a different one").
			WithHint("add --seed 1, or seed = 1 to the scenario file").Lacking("--seed", "1")
	}

	if o.shard.Number > 1 {
		o.trace = "" // only the first run is traced, and that run belongs to shard 1
	}
	if err := cmp.Or(o.checkFiles(d), d.CheckMetrics(), o.checkTrace(d)); err != nil {
		return err
	}

	// Choose a figure even without --plot. The runs then record the figure's data, which --merge may need for a plot.
	// A failure matters only if the flags of this command ask for a figure.
	figureErr := o.chooseFigure(d)
	wantsFigure := o.Plot != "" || o.Chart != "" || (o.Metric != "" && !o.MetricIsColumn())
	if figureErr != nil && wantsFigure {
		return figureErr
	}
	return nil
}

// runShard makes the runs of one shard and prints them as JSON. If it is interrupted, it prints nothing.
func runShard(ctx context.Context, c *running.Command, d *experiment.Design, shard experiment.Shard) error {
	part, err := d.RunShard(ctx, shard, runProgress(c))
	c.EraseProgress()
	if err != nil {
		return err
	}
	return c.PrintJSON(part)
}
