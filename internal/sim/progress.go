package sim

import (
	"sync/atomic"
)

// runProgress is the completed fraction of a run. It is the only state of a run that other goroutines may read.
type runProgress struct{ millionths atomic.Int64 }

// set stores an estimate, but at most 99%, since the run is not over. p may be nil.
func (p *runProgress) set(fraction float64) {
	if p != nil && fraction >= 0 { // the comparison is false for NaN
		p.millionths.Store(int64(min(fraction, 0.99) * 1e6))
	}
}

// Progress estimates the fraction of the current run that is done. Any goroutine may call it.
func (w *Worker) Progress() float64 { return float64(w.progress.millionths.Load()) / 1e6 }

// SetProgress sets the estimate that Progress returns. Callers use it to report on a run in real processes, and to
// reset the estimate to 0 between runs.
func (w *Worker) SetProgress(fraction float64) { w.progress.set(fraction) }

// progressEvery is the number of events between two calls of noteProgress.
const progressEvery = 1 << 12

// noteProgress estimates the progress from the elapsed time if the run has a planned length, and otherwise from the
// number of deliveries.
func (s *simulation) noteProgress() {
	if length := s.cfg.PlannedLength(); length > 0 {
		s.progress.set(float64(s.now) / float64(length))
	} else {
		s.progress.set(float64(len(s.tally.deliveries)) / float64(s.n*len(s.cfg.Messages)))
	}
}
