package program

import (
	"os"
	"slices"
	"time"
)

// maxMeasuredCopies limits the cost of CPUWait. In a larger group, it measures only this many copies, as a sample.
const maxMeasuredCopies = 32

// cpuWait is the state of Group.CPUWait.
type cpuWait struct {
	byThread map[string]time.Duration // the total wait of each thread at the previous call, by thread ID
	total    time.Duration
}

// CPUWait returns how long the copies have been delayed because they or this process waited for a CPU. Each call
// adds the longest wait of any one thread since the previous call, so the first call adds nothing. Only Linux reports
// these times. A single goroutine should call CPUWait, several times a second.
func (g *Group) CPUWait() time.Duration {
	waits := make(map[string]time.Duration)
	addThreadWaits(waits, os.Getpid(), false) // without descendants, because the copies are sampled below
	children := g.children()
	slices.SortFunc(children, func(a, b *child) int { return a.pid - b.pid }) // so that each call has the same sample
	for _, c := range children[:min(len(children), maxMeasuredCopies)] {
		addThreadWaits(waits, c.pid, true)
	}

	var longest time.Duration
	for thread, wait := range waits {
		if before, isKnown := g.cpuWait.byThread[thread]; isKnown {
			longest = max(longest, wait-before)
		}
	}

	g.cpuWait.byThread = waits
	g.cpuWait.total += longest
	return g.cpuWait.total
}
