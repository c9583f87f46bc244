package experiment

import (
	"math"
	"runtime"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// Percentages for the garbage collector, see debug.SetGCPercent.
const (
	GCSmallRuns  = 800 // thousands of runs with a megabyte of garbage each would keep the collector busy
	gcMediumRuns = 200 // with a million packets in flight, collecting would take half of the time
	gcLargeRuns  = 100 // these runs leave little garbage
)

// largePagesFrom is in bytes. From this size on, ordinary memory pages no longer fit the processor's page
// table cache (TLB).
const largePagesFrom = 64 << 20

// GCPercent returns the percentage for the garbage collector that suits the runs.
func (d *Design) GCPercent() int {
	const mediumFrom, largeFrom = 64 << 20, 256 << 20 // bytes
	switch {
	case d.memory < mediumFrom:
		return GCSmallRuns
	case d.memory < largeFrom:
		return gcMediumRuns
	}
	return gcLargeRuns
}

// Fit sets Workers to the number of runs that fit the available bytes at the same time. It fails if not even
// one does.
func (d *Design) Fit(available int64) error {
	available = min(available, math.MaxInt) // the address space of a 32-bit program
	if d.memory > available {
		return problem.Usagef("one run needs about %s of memory, but only %s is available",
			text.RoundSize(d.memory), text.RoundSize(available)).WithHint(d.memoryHint())
	}
	d.Workers = min(runtime.GOMAXPROCS(0), d.Runs*len(d.Points))
	if d.memory > 0 {
		d.Workers = int(min(int64(d.Workers), available/d.memory))
	}
	if d.memory >= largePagesFrom {
		useLargePages(d.memory * int64(d.Workers))
	}
	return nil
}

func (d *Design) memoryHint() string {
	ways := []string{"fewer nodes", "a sparser topology", "fewer messages"}
	for _, flag := range []string{"size", "relays"} {
		if d.Scenario.IsGiven(flag) {
			ways = append(ways, "a smaller --"+flag)
		}
	}
	return strings.TrimSpace("use " + text.Or(ways) + "\n" + d.TopologyNote)
}
