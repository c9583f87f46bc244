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

	"gossip/internal/base/note"
	"gossip/internal/cluster"
)

// A section measures the figures of one block of a page.
type section struct {
	name      string
	measure   func(*bench, context.Context) (markdown string, err error)
	isSummary bool // the section measures nothing itself, and is part of every run
}

// sections returns the sections in the order in which they run. The sections that report the peak memory of child
// processes come early, while this process is still small. Linux never reports a lower peak for a child than its parent
// had when it started the child.
func sections() []section {
	return []section{
		{name: "machine", measure: (*bench).machine, isSummary: true},
		{name: "simulator", measure: (*bench).simulator},
		{name: "scaling", measure: (*bench).scaling},
		{name: "systems", measure: (*bench).systems},
		{name: "diagnose", measure: (*bench).diagnose},
		{name: "throughput", measure: (*bench).throughput},
		{name: "batching", measure: (*bench).batching},
		{name: "size", measure: (*bench).size},
		{name: "memory", measure: (*bench).memory},
		{name: "memberships", measure: (*bench).memberships},
		{name: "state", measure: (*bench).state},
		{name: "growth", measure: (*bench).growth},
		{name: "hosts", measure: (*bench).hosts},
		{name: "headline", measure: (*bench).headline, isSummary: true},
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
	compared []int         // the network sizes for "throughput", ascending
	loadTime time.Duration // the approximate duration of one measurement of throughput
	networks []int         // the network sizes for "size", ascending

	idleNodes int           // the network size for measuring the memory and CPU time of idle nodes
	idleTime  time.Duration // how long the CPU time of idle nodes is measured

	keys         int   // the number of keys that are written to the shared state
	topics, tags int   // the numbers of topics and tags of each node, for "growth"
	durableKeys  []int // the numbers of keys for BenchmarkDurableKeys

	hostedNodes     int // the network size for "hosts"
	simulated       int // the number of nodes for "simulator"
	members         int // the base number of simulated nodes, from which "scaling" and "systems" derive their sizes
	memberlistNodes int // the number of nodes for the real memberlist library, which runs in virtual time

	loggingAgents int // the number of logs for "diagnose"
	logBytes      int // the size of these logs together
}

func fullSizes() sizes {
	return sizes{
		compared:        []int{16},
		loadTime:        2 * time.Second,
		networks:        []int{16, 64, 256, 1000},
		idleNodes:       100,
		idleTime:        5 * time.Second,
		keys:            50_000,
		topics:          1000,
		tags:            60,
		durableKeys:     []int{10_000, 100_000},
		hostedNodes:     600,
		simulated:       1_000_000,
		members:         10_000,
		memberlistNodes: 50,
		loggingAgents:   1000,
		logBytes:        1e9,
	}
}

func smallSizes() sizes {
	return sizes{
		compared:        []int{6},
		loadTime:        100 * time.Millisecond,
		networks:        []int{4, 8},
		idleNodes:       6,
		idleTime:        200 * time.Millisecond,
		keys:            500,
		topics:          20,
		tags:            10,
		durableKeys:     []int{10_000},
		hostedNodes:     6,
		simulated:       10_000,
		members:         100,
		memberlistNodes: 10,
		loggingAgents:   10,
		logBytes:        2e7,
	}
}

// baseNetwork returns the network size for the sections that need only one. The throughput in the headline is
// also for this size.
func (s sizes) baseNetwork() int { return s.compared[0] }

func (s sizes) largestNetwork() int { return slices.Max(s.networks) }

// A bench is one run of the benchmark.
type bench struct {
	options
	dir     string           // a temporary directory for programs and other files
	home    cluster.StateDir // the state directory for gossip's networks
	figures figures          // what the sections have measured so far
}

// fewRuns returns the number of repetitions for a measurement that takes long or varies little.
func (b *bench) fewRuns() int { return min(b.runs, 3) }

// measure runs the chosen sections and prints their blocks to out. It returns a block for every section, by section
// name. The block of a section that was not chosen says that it was not measured.
func (b *bench) measure(ctx context.Context, all []section, out io.Writer) (map[string]string, error) {
	blocks := make(map[string]string)
	for _, s := range all {
		isChosen := len(b.sections) == 0 || slices.Contains(b.sections, s.name)
		if !isChosen && !s.isSummary {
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
		if !s.isSummary {
			fmt.Fprintf(out, "(%.0f s)\n\n", time.Since(begin).Seconds())
		}
		blocks[s.name] = block
	}
	return blocks, nil
}

// skipped returns the block of a section that has no figures.
func skipped(reason string) string { return paragraph("Not measured in this run: %s.", reason) }

// inform reports on stderr what does not belong on a page.
func inform(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }

// printNote prints a note or a warning of a load.
func printNote(n note.Note) { inform("%s", n.Line()) }
