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

// A growthStep gives a network a number of things, and returns when they have spread.
type growthStep struct {
	title string
	most  int // the larger number; the smaller one is a tenth
	run   func(ctx context.Context, count int) error
}

// growth measures how the CPU time of gossipsub's nodes grows with their topics, tags and keys.
func (b *bench) growth(ctx context.Context) (string, error) {
	forAll := func(command, format string) func(context.Context, int) error {
		return func(ctx context.Context, count int) error {
			_, err := output(b.commandForAll(ctx, command, format, count))
			wait.Sleep(ctx, b.sizes.idleTime/2) // for the heartbeats that form the meshes, or the tags to spread
			return err
		}
	}
	steps := []growthStep{
		{"Topics of each node", b.sizes.topics, forAll("subscribe", "topic%d")},
		{"Tags of each node", b.sizes.tags, forAll("set-tag", "tag%d=value")},
		{"Keys", b.sizes.keys, b.spreadKeys},
	}
	few, many := make([][]float64, len(steps)), make([][]float64, len(steps)) // CPU seconds, by step and run
	for range b.fewRuns() {
		if err := b.runSteps(ctx, steps, 10, few); err != nil {
			return "", err
		}
		if err := b.runSteps(ctx, steps, 1, many); err != nil {
			return "", err
		}
	}
	t := newTable("Items", "Number", "CPU time", "Number", "CPU time", "Growth")
	for i, s := range steps {
		growth := pairedRatio(many[i], few[i], func(seconds float64) float64 { return seconds })
		t.add(s.title, text.Thousands(s.most/10), amount(median(few[i]), 2, "s"), text.Thousands(s.most),
			amount(median(many[i]), 2, "s"), number(growth, 2))
	}
	return t.String(), nil
}

// commandForAll returns a command for all nodes with some numbered arguments.
func (b *bench) commandForAll(ctx context.Context, command, format string, count int) *exec.Cmd {
	args := []string{command, "all"}
	for i := range count {
		args = append(args, fmt.Sprintf(format, i))
	}
	return b.gossip(ctx, args...)
}

// runSteps runs the steps in a new network, with their numbers divided, and appends the CPU time of each to seconds.
func (b *bench) runSteps(ctx context.Context, steps []growthStep, divisor int, seconds [][]float64) error {
	g, err := topology.Generate(topology.Spec{Kind: topology.Full, N: b.sizes.compared[0]})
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
