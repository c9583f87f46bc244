package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/live/load"
)

// memory measures the memory of an idle node, of a stored message and of an entry in the member list.
func (b *bench) memory(ctx context.Context) (string, error) {
	nodeProgramKiB, err := b.privateKiB(ctx, b.home)
	if err != nil {
		return "", err
	}
	fullProgramHome, err := b.withoutNodeProgram()
	if err != nil {
		return "", err
	}
	fullProgramKiB, err := b.privateKiB(ctx, fullProgramHome)
	if err != nil {
		return "", err
	}

	t := newTable("Item", "Memory")
	t.add("An idle node that runs `gossip-node`", amount(nodeProgramKiB, 3, "KiB"))
	ratio := fullProgramKiB / nodeProgramKiB
	t.add("An idle node that runs `gossip node`",
		fmt.Sprintf("%s (%s times as much)", amount(fullProgramKiB, 3, "KiB"), number(ratio, 3)))

	const iterations = 600_000 // each iteration is one relay, and each message takes three
	for _, name := range []string{"dedup", "flood"} {
		stored, err := goBenchmark(ctx, "Relay/"+name, iterations, "B/message")
		if err != nil {
			return "", err
		}
		t.add("A stored message with `"+name+"`", amount(stored[0], 3, "bytes"))
	}

	member, err := goBenchmark(ctx, "MemberMemory/1000", 1, "B/idle-member", "B/changed-member")
	if err != nil {
		return "", err
	}
	idleBytes, changedBytes := member[0], member[1]
	t.add("An entry in a `swim` list of 1,000 members", amount(idleBytes, 2, "bytes"))
	t.add("Such an entry, once the member's state has changed", amount(changedBytes, 2, "bytes"))
	return t.String(), nil
}

// withoutNodeProgram returns a state directory whose nodes run the full gossip program. Nodes run gossip-node whenever
// it is in the same directory as gossip. So this function copies gossip into a directory that has no gossip-node.
func (b *bench) withoutNodeProgram() (cluster.StateDir, error) {
	home := cluster.StateDir{Path: b.home.Path, Executable: filepath.Join(b.dir, "gossip")}
	program, err := os.ReadFile(b.program)
	if err != nil {
		return home, err
	}
	return home, os.WriteFile(home.Executable, program, 0o700)
}

// privateKiB returns the median private memory of idle nodes.
func (b *bench) privateKiB(ctx context.Context, home cluster.StateDir) (float64, error) {
	var all []float64
	err := withNetwork(ctx, home, b.sizes.idleNodes, cluster.StartOptions{}, func(net load.ClusterNetwork) error {
		for _, node := range net.Record().Nodes {
			kib, err := readKiB(fmt.Sprintf("/proc/%d/smaps_rollup", node.PID), "Private_Dirty")
			if err != nil {
				return err
			}
			all = append(all, kib)
		}
		return nil
	})
	return median(all), err
}

// memberships measures the CPU time of idle networks.
func (b *bench) memberships(ctx context.Context) (string, error) {
	t := newTable("Membership", "CPU per idle node, in percent of a core")
	for _, name := range []string{"sampling", "hyparview", "swim"} {
		measure := func(net load.ClusterNetwork) error {
			wait.Sleep(ctx, b.sizes.idleTime/2) // the views are still changing after the start

			begin := time.Now()
			before := cpuSeconds(net)
			wait.Sleep(ctx, b.sizes.idleTime)
			cores := (cpuSeconds(net) - before) / time.Since(begin).Seconds()
			t.add("`"+name+"`", number(100*cores/float64(b.sizes.idleNodes), 2))
			return ctx.Err()
		}

		err := withNetwork(ctx, b.home, b.sizes.idleNodes, cluster.StartOptions{Membership: name}, measure)
		if err != nil {
			return "", fmt.Errorf("%s: %w", name, err)
		}
	}
	return t.String(), nil
}

// cpuSeconds returns the CPU time that all nodes have used.
func cpuSeconds(net load.Network) (sum float64) {
	for _, used := range net.ProcessorTimes() {
		sum += used.Seconds()
	}
	return sum
}
