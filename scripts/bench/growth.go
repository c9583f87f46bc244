package main

import (
	"context"
	"fmt"
	"os/exec"

	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/live/load"
	"gossip/topology"
)

// growthFactor is the ratio of the larger to the smaller number of items in a growthStep.
const growthFactor = 10

// A growthStep adds a number of items, such as topics or keys, to a network. It is measured twice: with the larger
// number of items, and with the smaller number.
type growthStep struct {
	title string
	most  int // the larger number of items

	// run adds count items, and returns when they have spread.
	run func(ctx context.Context, count int) error
}

// growth measures how the CPU time of gossipsub's nodes grows with their topics, tags and keys.
func (b *bench) growth(ctx context.Context) (string, error) {
	// forAll returns a growthStep.run that passes the items to one gossip command; see commandForAll.
	forAll := func(command, format string) func(context.Context, int) error {
		return func(ctx context.Context, count int) error {
			_, err := output(b.commandForAll(ctx, command, format, count))
			// Give the heartbeats time to form the meshes, or the tags time to spread.
			wait.Sleep(ctx, b.sizes.idleTime/2)
			return err
		}
	}
	steps := []growthStep{
		{title: "Topics of each node", most: b.sizes.topics, run: forAll("subscribe", "topic%d")},
		{title: "Tags of each node", most: b.sizes.tags, run: forAll("set-tag", "tag%d=value")},
		{title: "Keys", most: b.sizes.keys, run: b.spreadKeys},
	}

	// few[i] and many[i] hold the CPU seconds of step i in each run, with the smaller and the larger number of items.
	few := make([][]float64, len(steps))
	many := make([][]float64, len(steps))
	const fewDivisor, manyDivisor = growthFactor, 1
	for range b.fewRuns() {
		if err := b.runSteps(ctx, steps, fewDivisor, few); err != nil {
			return "", err
		}
		if err := b.runSteps(ctx, steps, manyDivisor, many); err != nil {
			return "", err
		}
	}

	t := newTable("Items", "Small number", "CPU time (small)", "Large number", "CPU time (large)", "Growth")
	for i, s := range steps {
		growth := pairedRatio(many[i], few[i], func(seconds float64) float64 { return seconds })
		fewSeconds, manySeconds := median(few[i]), median(many[i])
		t.add(s.title,
			text.Thousands(s.most/growthFactor), amount(fewSeconds, 2, "s"),
			text.Thousands(s.most), amount(manySeconds, 2, "s"),
			number(growth, 2))
	}
	return t.String(), nil
}

// commandForAll returns a gossip command that applies to all nodes, with count items as its arguments. For example, the
// format "topic%d" gives the items topic0, topic1, and so on.
func (b *bench) commandForAll(ctx context.Context, command, format string, count int) *exec.Cmd {
	args := []string{command, "all"}
	for i := range count {
		args = append(args, fmt.Sprintf(format, i))
	}
	return b.gossip(ctx, args...)
}

// runSteps runs the steps in a new network, each with most/divisor items. It appends the CPU time of step i to
// seconds[i].
func (b *bench) runSteps(ctx context.Context, steps []growthStep, divisor int, seconds [][]float64) error {
	g, err := topology.Generate(topology.Spec{Kind: topology.Full, N: b.sizes.baseNetwork()})
	if err != nil {
		return err
	}

	return withGraph(ctx, b.home, g, cluster.StartOptions{Protocol: "gossipsub"}, func(net load.ClusterNetwork) error {
		for i, s := range steps {
			before := cpuSeconds(net)
			if err := s.run(ctx, s.most/divisor); err != nil {
				return err
			}
			seconds[i] = append(seconds[i], cpuSeconds(net)-before)
		}
		return nil
	})
}
