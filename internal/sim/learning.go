package sim

import (
	"gossip/internal/core/dataset"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
)

// learning distributes the data among the nodes of a protocol that learns.
type learning struct {
	on     bool
	deal   dataset.Deal // the distribution of the examples among the nodes
	cycles int          // the number of cycles that are over
}

func (l *learning) prepare(cfg runspec.Config) {
	*l = learning{on: cfg.Protocol.Info().Learns()}
	if l.on {
		l.deal = cfg.Dataset().Deal(cfg.Graph.Len(), cfg.Protocol.ClassSkew(), cfg.Seed)
	}
}

// shareOf returns the examples of the node at index i; nil unless the protocol learns.
func (l *learning) shareOf(i int) *dataset.Share {
	if !l.on {
		return nil
	}
	return l.deal.Share(i + 1)
}

// endCycle counts a cycle as over. Unless the run has synchronous rounds, it also schedules the end of the next cycle.
func (l *learning) endCycle(s *simulation) {
	l.cycles++
	if !s.cfg.Rounds.Synchronous {
		nextEnd := int64(l.cycles+1) * int64(s.cfg.Protocol.RoundLength())
		s.queue.push(event{at: nextEnd, from: fromClock})
	}
}

// setLearningMetrics sets the metrics of the current test errors.
func (s *simulation) setLearningMetrics(r *measure.Result) {
	if s.learning.on {
		r.SetTestErrors(s.cfg.Request, s.valuesOf(func(i int) (float64, bool) { return s.nodes[i].TestError() }))
	}
}

// worksInCycles reports whether the nodes compute something instead of spreading messages. The run then has a
// clock that ends each cycle.
func (s *simulation) worksInCycles() bool { return s.estimates.aggregates || s.learning.on }

// endCycle is called after each cycle of a run that works in cycles. It returns the reason to end the run, or "" if the
// run goes on.
func (s *simulation) endCycle() trace.End {
	if s.learning.on {
		s.learning.endCycle(s)
		return ""
	}
	return s.estimates.endRound(s)
}
