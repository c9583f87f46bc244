package experiment

import (
	"math"
	"runtime"
	"strings"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// Percentages for the garbage collector, by the memory of a run; see debug.SetGCPercent. The default is 100.
const (
	GCSmallRuns  = 800 // at the default, thousands of runs with 1 MB of garbage each keep the collector busy
	gcMediumRuns = 200 // at the default, collecting takes half of the time with a million packets in flight
	gcLargeRuns  = 100 // large runs leave little garbage
)

// largePagesFrom is the least memory of a run, in bytes, for which we ask for large pages. At this size, ordinary pages
// exceed the capacity of the processor's page table cache (TLB).
const largePagesFrom = 64 << 20

// GCPercent returns the percentage for the garbage collector that suits the runs.
func (d *Design) GCPercent() int {
	const mediumFrom, largeFrom = 64 << 20, 256 << 20 // bytes
	_, rows := d.estimateRows()
	switch memory := d.memory + rows; {
	case memory < mediumFrom:
		return GCSmallRuns
	case memory < largeFrom:
		return gcMediumRuns
	}
	return gcLargeRuns
}

// Fit sets Workers to the number of runs that fit into the available bytes at the same time, but at most one per
// processor. It fails if not even one run fits, together with the rows of --per. For large runs, it also asks the
// kernel for large pages.
func (d *Design) Fit(available int64) error {
	available = min(available, math.MaxInt) // the address space of a 32-bit program
	if d.memory > available {
		return problem.Usagef("one run needs about %s of memory, but only %s is available",
			text.RoundSize(d.memory), text.RoundSize(available)).WithHint(d.memoryHint())
	}

	_, rows := d.estimateRows()
	if rows > available-d.memory {
		return d.rowsError(available)
	}
	available -= rows

	d.Workers = min(runtime.GOMAXPROCS(0), d.Runs*len(d.Points))
	if d.memory > 0 {
		d.Workers = int(min(int64(d.Workers), available/d.memory))
	}
	if d.memory >= largePagesFrom {
		useLargePages(d.memory * int64(d.Workers))
	}
	return nil
}

// memoryHint says how to make a run smaller. It adds a line for each replaced default, such as a denser topology.
func (d *Design) memoryHint() string {
	ways := []string{"fewer nodes", "a sparser topology", "fewer messages"}
	for _, flag := range []string{"size", "relays"} {
		if d.Scenario.IsGiven(flag) {
			ways = append(ways, "a smaller --"+flag)
		}
	}

	lines := append([]string{"use " + text.Or(ways)}, d.Notes.Only(note.Default).Strings()...)
	return strings.Join(lines, "\n")
}
