package experiment

import (
	"sync"
	"time"

	"gossip/internal/sim"
)

// Progress is called after each run, and twice a second in between. The calls do not overlap. done is the number of
// finished runs, out of total. running is the sum of the completed fractions of the runs that are under way.
type Progress func(done, total int, running float64)

// Periodically calls f twice a second, until stop is called. stop waits for a call that has begun.
func Periodically(f func()) (stop func()) {
	ticker := time.NewTicker(time.Second / 2)
	stopped := make(chan struct{}) // unbuffered, so a send waits until f has returned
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

// report adds newlyDone to the number of finished runs, and calls the Progress.
func (m *meter) report(newlyDone int) {
	m.mu.Lock()
	defer m.mu.Unlock()

	running := 0.0
	for _, w := range m.workers {
		running += w.Progress()
	}
	m.done += newlyDone
	if m.progress != nil {
		m.progress(m.done, m.total, running)
	}
}
