package main

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// A simulation is a row of the section simulator.
type simulation struct {
	protocol string
	title    string
	nodes    int
	args     string // of gossip simulate
	bareArgs string // of scripts/bench/bareloop for the same work; empty if it has no such loop
}

func simulations(nodes int) []simulation {
	return []simulation{
		{"dedup", "`dedup`, `random 3`", nodes, "random 3", fmt.Sprintf("dedup %d 1", nodes)},
		{"averaging", "`averaging` for 20 rounds, `full`, synchronous", nodes, "full --synchronous --until 20",
			fmt.Sprintf("averaging %d 20 1", nodes)},
		{"flood", "`flood`, `random 3`", nodes, "random 3", ""},
		{"rumor", "`rumor` with k=1, `full`, synchronous", nodes, "full --synchronous --param k=1", ""},
		{"gossipsub", "`gossipsub`, `random 20`", nodes / 100, "random 20", ""},
	}
}

// simulator measures large simulations, in turn with the bare loops.
func (b *bench) simulator(ctx context.Context) (string, error) {
	bareLoop := filepath.Join(b.dir, "bareloop")
	if _, err := output(command(ctx, "go", "build", "-o", bareLoop, "./scripts/bench/bareloop")); err != nil {
		return "", err
	}
	t := newTable("Protocol", "Nodes", "Time", "Peak memory", "CPU time", "CPU time of the bare loop", "Ratio")
	for _, s := range simulations(b.sizes.simulated) {
		ours, bare, err := b.measureSimulation(ctx, s, bareLoop)
		if err != nil {
			return "", err
		}
		seconds := medianOf(ours, cost.seconds)
		b.figures[figure{simulationSeconds, s.protocol}] = seconds
		row := []string{s.title, text.Thousands(s.nodes), amount(seconds, 2, "s"),
			amount(medianOf(ours, cost.peakMiB), 3, "MiB"), amount(medianOf(ours, cost.cpuSeconds), 2, "s")}
		if len(bare) > 0 {
			ratio := pairedRatio(ours, bare, cost.cpuSeconds)
			b.figures[figure{cpuToBareLoop, s.protocol}] = ratio
			row = append(row, amount(medianOf(bare, cost.cpuSeconds), 2, "s"), number(ratio, 2))
		}
		t.add(row...)
	}
	return t.String(), nil
}

// measureSimulation returns the cost of each run of the simulator, and of the bare loop if there is one.
func (b *bench) measureSimulation(ctx context.Context, s simulation, bareLoop string) (ours, bare []cost, _ error) {
	for range b.fewRuns() {
		used, err := b.simulate(ctx, s.nodes, s.args+" --protocol "+s.protocol)
		if err != nil {
			return nil, nil, err
		}
		ours = append(ours, used)
		if s.bareArgs == "" {
			continue
		}
		if used, err = costOf(command(ctx, bareLoop, strings.Fields(s.bareArgs)...)); err != nil {
			return nil, nil, err
		}
		bare = append(bare, used)
	}
	return ours, bare, nil
}

// simulate returns the cost of a simulation with one run.
func (b *bench) simulate(ctx context.Context, nodes int, args string) (cost, error) {
	return costOf(b.simulation(ctx, nodes, strings.Fields(args)...))
}

func (b *bench) simulation(ctx context.Context, nodes int, args ...string) *exec.Cmd {
	return b.gossip(ctx, slices.Concat([]string{"simulate"}, args,
		[]string{"-n", strconv.Itoa(nodes), "--runs", "1", "--seed", "1"})...)
}

// scaling measures simulated memberships, and how the cost of swim grows with the nodes.
func (b *bench) scaling(ctx context.Context) (string, error) {
	t := newTable("Membership", "Nodes", "Peak memory", "CPU time", "Growth")
	for _, membership := range []string{"sampling", "hyparview"} {
		_, row, err := b.simulateMembers(ctx, membership, b.sizes.members, b.fewRuns())
		if err != nil {
			return "", err
		}
		t.add(row...)
	}
	var swim []float64 // the CPU seconds at each size
	for _, nodes := range []int{b.sizes.members / 10, b.sizes.members, b.sizes.members * 10} {
		runs := b.fewRuns()
		if nodes > b.sizes.members {
			runs = 1
		}
		seconds, row, err := b.simulateMembers(ctx, "swim", nodes, runs)
		if err != nil {
			return "", err
		}
		if len(swim) > 0 {
			row = append(row, number(seconds/swim[len(swim)-1], 3))
		}
		swim = append(swim, seconds)
		t.add(row...)
	}
	return t.String(), nil
}

// simulateMembers returns the median CPU time of a simulation with a membership, and its row of the table.
func (b *bench) simulateMembers(ctx context.Context, membership string,
	nodes, runs int) (seconds float64, row []string, _ error) {
	var costs []cost
	for range runs {
		used, err := b.simulate(ctx, nodes, "random 4 --settle 30s --membership "+membership)
		if err != nil {
			return 0, nil, err
		}
		costs = append(costs, used)
	}
	seconds = medianOf(costs, cost.cpuSeconds)
	return seconds, []string{"`" + membership + "`", text.Thousands(nodes),
		amount(medianOf(costs, cost.peakMiB), 3, "MiB"), amount(seconds, 2, "s")}, nil
}
