package ui

import (
	"maps"
	"slices"
	"sync"

	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// liveEstimates collects the estimates that real nodes report, or their test errors if the protocol learns.
type liveEstimates struct {
	mu     sync.Mutex
	byNode map[int]float64
}

func (l *liveEstimates) add(events []observe.Event) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byNode == nil {
		l.byNode = make(map[int]float64)
	}

	for _, e := range events {
		switch {
		case e.Estimate != nil:
			l.byNode[e.Node] = *e.Estimate
		case e.TestError != nil:
			l.byNode[e.Node] = *e.TestError
		case e.State != "": // the node has ended, or is new
			delete(l.byNode, e.Node)
		}
	}
}

// span returns the lowest and the highest estimate of the honest nodes, or nil if they have no estimates.
func (l *liveEstimates) span(network recording.Recording) []float64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	honest := maps.Clone(l.byNode)
	for _, i := range network.Byzantine {
		delete(honest, network.IDs[i])
	}

	all := slices.Sorted(maps.Values(honest))
	if len(all) == 0 {
		return nil
	}
	return []float64{all[0], all[len(all)-1]}
}
