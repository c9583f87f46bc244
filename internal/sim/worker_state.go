package sim

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
)

// NodeClock returns what the clocks of the nodes show at a time of the current run. It is for an Observer.
func (w *Worker) NodeClock(at time.Duration) time.Duration { return w.sim.epoch + at }

// IsRunning reports whether a node of the current run is neither down nor paused. It is for an Observer.
func (w *Worker) IsRunning(id gossip.NodeID) bool {
	i := uint32(id - 1)
	return !w.sim.faults.down(i) && !w.sim.faults.isPaused(i)
}

// NodeCount returns the number of nodes of the current run, whose IDs begin at 1.
func (w *Worker) NodeCount() int { return w.sim.n }

// Faults returns all faults of the current run, including future ones. The caller must not change them.
func (w *Worker) Faults() fault.Timeline { return w.sim.cfg.Faults }
