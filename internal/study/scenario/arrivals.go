package scenario

import (
	"math"
	"math/rand/v2"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/model/fault"
	"gossip/internal/sim"
)

// This file says when the messages of a run are published, and which of them are urgent.

// arrivals returns a function that gives the time of one message after the other. The first is at 0.
func (l Load) arrivals(seed uint64) func() time.Duration {
	draws := rand.New(rand.NewPCG(seed, arrivalDraws))
	const unit = time.Second // of the draws, so that they are exact for short intervals too
	gaps := fault.Exponential(unit).Sampler()
	intervals := 0.0
	return func() time.Duration {
		at := time.Duration(math.Round(intervals * l.Interval))
		if l.IsPoisson {
			intervals += float64(gaps.Draw(draws.Uint64())) / float64(unit)
		} else {
			intervals++
		}
		return at
	}
}

// urgentCount returns how many messages are urgent: at least one, unless the fraction is 0.
func (l Load) urgentCount() int {
	if l.Urgent == nil || *l.Urgent == 0 {
		return 0
	}
	return min(max(int(math.Round(*l.Urgent*float64(l.Count))), 1), l.Count)
}

// urgencies returns a function that says for one message after the other whether it is urgent. All choices of
// urgentCount messages are equally likely.
func (l Load) urgencies(seed uint64) func() bool {
	draws := rand.New(rand.NewPCG(seed, urgentDraws))
	urgent, left := l.urgentCount(), l.Count
	return func() bool {
		isUrgent := urgent > 0 && draws.IntN(left) < urgent
		if left--; isUrgent {
			urgent--
		}
		return isUrgent
	}
}

// MeanSize returns the mean size of the texts, where the shortest ones count as 0.
func (l Load) MeanSize() float64 {
	if l.Urgent == nil || l.UrgentSize == 0 {
		return float64(l.Size)
	}
	return float64(l.Size) + float64(*l.Urgent*float64(l.UrgentSize-l.Size))
}

// checkArrivals refuses the flags that would have no effect without another one.
func (s *Scenario) checkArrivals(load Load) error {
	for _, flag := range []string{"urgent-size", "priority"} {
		if s.IsGiven(flag) && load.Urgent == nil {
			return noUrgentError("--" + flag)
		}
	}
	if load.IsPoisson && !s.IsGiven("rate") {
		return problem.Usagef("--arrivals poisson needs a rate: without one, all messages are published at once").
			WithHint("add --rate 10, or omit --arrivals")
	}
	return nil
}

func noUrgentError(what string) error {
	return problem.Usagef("%s needs urgent messages, but the run has none", what).
		WithHint("omit it, or add --urgent 10%")
}

func (p *Point) lacksUrgentFor(m sim.Metric) bool {
	return m.NeedsUrgent() && p.Setup.Load.Urgent == nil && !p.Aggregates()
}
