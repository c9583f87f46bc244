package program

import (
	"os"
	"slices"
	"time"
)

// maxMeasuredCopies limits the cost of CPUWait. In a larger group, these copies are a sample.
const maxMeasuredCopies = 32

// cpuWait is the state of Group.CPUWait.
type cpuWait struct {
	byThread map[string]time.Duration // at the last call
	total    time.Duration
}

// CPUWait returns for how long the copies have been held up, because they or this process waited for a CPU. Each call
// adds the longest wait of any one thread since the call before; the first adds nothing. Only Linux tells these times.
// One goroutine should call it, several times a second.
func (g *Group) CPUWait() time.Duration {
	waits := make(map[string]time.Duration)
	addThreadWaits(waits, os.Getpid(), false)
	children := g.children()
	slices.SortFunc(children, func(a, b *child) int { return a.pid - b.pid }) // the same ones in each call
	for _, c := range children[:min(len(children), maxMeasuredCopies)] {
		addThreadWaits(waits, c.pid, true)
	}
	var longest time.Duration
	for thread, wait := range waits {
		if before, isKnown := g.cpuWait.byThread[thread]; isKnown {
			longest = max(longest, wait-before)
		}
	}
	g.cpuWait = cpuWait{waits, g.cpuWait.total + longest}
	return g.cpuWait.total
}
