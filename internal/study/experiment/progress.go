package experiment

import (
	"sync"
	"time"

	"gossip/internal/sim"
)

// Progress is called after each run, and twice a second in between. done of total runs are finished. Each unfinished
// run adds its completed fraction to running. The calls do not overlap.
type Progress func(done, total int, running float64)

// Periodically calls f twice a second, until stop is called. stop waits for a call that has begun.
func Periodically(f func()) (stop func()) {
	ticker := time.NewTicker(time.Second / 2)
	stopped := make(chan struct{})
	go func() {
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				f()
			case <-stopped:
				return
			}
		}
	}()
	return func() { stopped <- struct{}{} }
}

// meter reports the state of the workers to a Progress, which may be nil.
type meter struct {
	progress Progress
	workers  []*sim.Worker
	total    int

	mu   sync.Mutex
	done int
}

// report adds finished to the number of finished runs, and calls the Progress.
func (m *meter) report(finished int) {
	m.mu.Lock()
	defer m.mu.Unlock()

	running := 0.0
	for _, w := range m.workers {
		running += w.Progress()
	}
	m.done += finished
	if m.progress != nil {
		m.progress(m.done, m.total, running)
	}
}
