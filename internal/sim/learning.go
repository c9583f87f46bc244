package sim

import (
	"gossip/internal/core/dataset"
	"gossip/internal/model/trace"
)

// DefaultLearningCycles is the length of a run of a protocol that learns, if Config.Until is 0.
const DefaultLearningCycles = 100

// learning distributes the data among the nodes of a protocol that learns, and measures their test errors.
type learning struct {
	on     bool
	deal   dataset.Deal // the distribution of the examples among the nodes
	cycles int          // the number of cycles that are over
	curve  LearningCurve
}

func (l *learning) prepare(cfg Config) {
	*l = learning{on: cfg.Protocol.Info().Learns()}
	if l.on {
		l.deal = cfg.Dataset().Deal(cfg.Graph.Len(), cfg.Protocol.ClassSkew(), cfg.Seed)
		l.curve = NewLearningCurve(cfg.Dataset())
	}
}

// Dataset returns what the nodes learn from; nil if the protocol does not learn.
func (c Config) Dataset() *dataset.Set {
	switch {
	case !c.Protocol.Info().Learns():
		return nil
	case c.Data == nil:
		return dataset.Synthetic()
	}
	return c.Data
}

// shareOf returns the examples of the node at index i; nil unless the protocol learns.
func (l *learning) shareOf(i int) *dataset.Share {
	if !l.on {
		return nil
	}
	return l.deal.Share(i + 1)
}

// endCycle counts a cycle as over, and measures the test errors if IsMeasuredCycle says so. Unless the run has
// synchronous rounds, it also schedules the end of the next cycle.
func (l *learning) endCycle(s *simulation) {
	l.cycles++
	if !s.cfg.Rounds.Synchronous {
		nextEnd := int64(l.cycles+1) * int64(RoundLength(s.cfg.Protocol))
		s.queue.push(event{at: nextEnd, from: fromClock})
	}
	if IsMeasuredCycle(l.cycles) {
		l.curve.Add(l.cycles, s.testErrors())
	}
}

func (s *simulation) testErrors() (errs TestErrors) {
	for i := range s.nodes {
		if !s.isLiveHonest(i) {
			continue
		}
		if testError, ok := s.nodes[i].TestError(); ok {
			errs.Add(testError)
		}
	}
	return errs
}

func (l *learning) setMetrics(s *simulation, r *Result) {
	if l.on {
		l.curve.Finish(r, l.cycles, s.testErrors())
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
