package experiment

import (
	"sync"
	"time"

	"gossip/internal/sim"
)

// Progress is called after each run, and in between while runs take long. running is the sum of the fractions that
// are done of the unfinished runs. The calls do not overlap.
type Progress func(done, total int, running float64)

// Periodically calls f twice a second, until stop is called. stop waits for a call that has begun.
func Periodically(f func()) (stop func()) {
	ticker, stopped := time.NewTicker(time.Second/2), make(chan struct{})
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

// meter passes the state of some workers to a Progress, which may be nil.
type meter struct {
	progress Progress
	workers  []*sim.Worker
	total    int

	mu   sync.Mutex
	done int
}

// report counts finished runs, and reports the progress.
func (m *meter) report(finished int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	running := 0.0
	for _, w := range m.workers {
		running += w.Progress()
	}
	if m.done += finished; m.progress != nil {
		m.progress(m.done, m.total, running)
	}
}
