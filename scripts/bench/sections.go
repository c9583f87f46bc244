package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"gossip/internal/cluster"
)

// A section measures the figures of one block of a page.
type section struct {
	name     string
	measure  func(*bench, context.Context) (markdown string, err error)
	isAlways bool // it measures nothing, and is part of every run
}

// sections returns the sections in the order in which they run. Those of the simulator come early, because
// Linux counts the peak memory of this process towards that of a program that it starts.
func sections() []section {
	return []section{
		{name: "machine", measure: (*bench).machine, isAlways: true},
		{name: "simulator", measure: (*bench).simulator},
		{name: "scaling", measure: (*bench).scaling},
		{name: "systems", measure: (*bench).systems},
		{name: "throughput", measure: (*bench).throughput},
		{name: "batching", measure: (*bench).batching},
		{name: "size", measure: (*bench).size},
		{name: "memory", measure: (*bench).memory},
		{name: "memberships", measure: (*bench).memberships},
		{name: "state", measure: (*bench).state},
		{name: "growth", measure: (*bench).growth},
		{name: "hosts", measure: (*bench).hosts},
		{name: "headline", measure: (*bench).headline, isAlways: true},
	}
}

func namesOf(all []section) (names []string) {
	for _, s := range all {
		names = append(names, s.name)
	}
	return names
}

func checkSections(names []string) error {
	known := namesOf(sections())
	for _, name := range names {
		if !slices.Contains(known, name) {
			return fmt.Errorf("-sections: unknown section %q; use %s", name, strings.Join(known, ", "))
		}
	}
	return nil
}

// sizes are the amounts of work in the sections.
type sizes struct {
	compared        []int         // nodes, ascending; the first size is also for the headline and for batching
	loadTime        time.Duration // approximate length of a measurement of throughput
	networks        []int         // nodes, ascending
	idleNodes       int           // for memory and CPU time
	idleTime        time.Duration
	keys            int
	topics, tags    int
	durableKeys     []int // the sizes of BenchmarkDurableKeys
	hostedNodes     int
	simulated       int // nodes
	members         int // simulated nodes with a membership; swim also gets a tenth and ten times as many
	memberlistNodes int // for the real library in virtual time
}

func fullSizes() sizes {
	return sizes{
		compared: []int{16}, loadTime: 2 * time.Second, networks: []int{16, 64, 256, 1000},
		idleNodes: 100, idleTime: 5 * time.Second, keys: 50_000, durableKeys: []int{10_000, 100_000},
		hostedNodes: 600, simulated: 1_000_000, members: 10_000, memberlistNodes: 50, topics: 1000, tags: 60,
	}
}

func smallSizes() sizes {
	return sizes{
		compared: []int{6}, loadTime: 100 * time.Millisecond, networks: []int{4, 8},
		idleNodes: 6, idleTime: 200 * time.Millisecond, keys: 500, durableKeys: []int{10_000},
		hostedNodes: 6, simulated: 10_000, members: 100, memberlistNodes: 10, topics: 20, tags: 10,
	}
}

func (s sizes) largestNetwork() int { return slices.Max(s.networks) }

// A bench is one run of the benchmark.
type bench struct {
	options
	dir     string           // for programs and other temporary files
	home    cluster.StateDir // for networks of gossip
	figures figures          // what the sections have measured so far
}

// fewRuns returns the repetitions of a measurement that is long, or varies little.
func (b *bench) fewRuns() int { return min(b.runs, 3) }

// measure runs the chosen sections, prints their blocks to out, and returns a block for every section by its
// name. The block of a section that was not chosen says so.
func (b *bench) measure(ctx context.Context, all []section, out io.Writer) (map[string]string, error) {
	blocks := make(map[string]string)
	for _, s := range all {
		if !s.isAlways && len(b.sections) > 0 && !slices.Contains(b.sections, s.name) {
			blocks[s.name] = skipped("this section was not chosen")
			continue
		}
		fmt.Fprintf(out, "## %s\n\n", s.name)
		begin := time.Now()
		block, err := s.measure(b, ctx)
		if err := cmp.Or(ctx.Err(), err); err != nil {
			return nil, fmt.Errorf("section %s: %w; no page was changed", s.name, err)
		}
		fmt.Fprintln(out, block)
		if !s.isAlways {
			fmt.Fprintf(out, "(%.0f s)\n\n", time.Since(begin).Seconds())
		}
		blocks[s.name] = block
	}
	return blocks, nil
}

// skipped returns the block of a section that has no figures.
func skipped(reason string) string { return paragraph("Not measured in this run: %s.", reason) }

// note reports on stderr what does not belong on a page.
func note(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }
