package cli

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/study/experiment"
)

func (o *simulateOptions) addShardFlags(cmd *cobra.Command) {
	const shardUsage = "split the runs into N shards, run only shard I of N, and print it as JSON for " +
		"--merge; write it as `I/N`, like 3/40; needs --seed"
	cmd.Flags().Func("shard", shardUsage, func(text string) (err error) {
		o.shard, err = experiment.ParseShard(text)
		return err
	})
	cmd.Flags().BoolVar(&o.merge, "merge", false,
		"combine the files that --shard wrote, given as arguments, and print the results of the whole sweep")

	markExclusive(cmd, "shard", "ui")
	for _, other := range []string{"shard", "scenario", "trace", "ui"} {
		markExclusive(cmd, "merge", other)
	}
}

// checkShard replaces simulateOptions.check when only one shard runs. It does not check that the plot can be written,
// because the merge writes it.
func (o *simulateOptions) checkShard(d *experiment.Design) error {
	if !o.Seed.Given {
		return problem.Usagef("--shard needs a seed: without one, each shard would use a different one").
			WithHint("add --seed 1, or seed = 1 to the scenario file")
	}

	if o.shard.Number > 1 {
		o.trace = "" // the first run belongs to shard 1
	}
	if err := cmp.Or(o.checkFiles(d), d.CheckMetrics(), o.checkTrace(d)); err != nil {
		return err
	}

	// Choosing a figure makes the runs record the data for it. Do so even without --plot, because the later merge may
	// be asked for a plot. If no figure can be chosen, that is an error only if these flags already ask for one.
	err := o.chooseFigure(d)
	wantsFigure := o.plot != "" || o.Metric != "" || o.Chart != ""
	if wantsFigure {
		return err
	}
	return nil
}

// runShard makes the runs of one shard and prints them as JSON. If it is interrupted, it prints nothing.
func runShard(ctx context.Context, c *cli, d *experiment.Design, shard experiment.Shard) error {
	part, err := d.RunShard(ctx, shard, c.runProgress())
	c.eraseProgress()
	if err != nil {
		return err
	}
	return c.printJSON(part)
}
