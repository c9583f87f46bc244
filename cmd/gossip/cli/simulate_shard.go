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

// checkShard replaces check when only one shard runs. It does not check the file of the plot, which the merge writes.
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

	// The merge may draw a figure that nobody has asked for yet, so a figure is always chosen, and the runs record
	// what it needs. Failing to choose one is an error only if the flags ask for a figure.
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
