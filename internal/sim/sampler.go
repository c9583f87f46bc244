package sim

import (
	"time"

	"gossip/internal/model/measure"
)

// sampler records metrics over time, for Result.Series. It takes each sample between two events, instead of having
// events of its own, so it neither changes nor prolongs the run.
type sampler struct {
	measure.Sampling
	sim *simulation

	next     int64 // the time of the next sample, in ns; never if nothing is sampled
	previous int64 // the time at which the current interval of the rates began, in ns

	// lived[i] is how long the senders of the rate Curves[i] were live from previous until livedUntil. It is the sum
	// over these senders, in ns.
	lived      []float64
	livedUntil int64
}

func (p *sampler) prepare(s *simulation) {
	*p = sampler{Sampling: s.cfg.NewSampling(), sim: s, next: never}
	if len(p.Curves) == 0 {
		return
	}

	p.next = 0
	if p.takesOneSample() {
		p.next = measure.EarlyCycles * int64(s.cfg.Protocol.RoundLength())
	}

	p.lived = make([]float64, len(p.Curves))
	if s.cfg.Rounds.Synchronous {
		p.beginInterval(-s.rounds.length) // round 0 has its own traffic, like any other round
	}
}

// takesOneSample reports whether the only curve is a learning curve that nobody sees. Only test_error_10 then needs a
// sample.
func (p *sampler) takesOneSample() bool { return p.IsSparse && p.sim.cfg.Request.IsForTable }

// sampleIfDue takes a sample at the end of a round, if one is due.
func (p *sampler) sampleIfDue() error {
	if p.sim.now < p.next {
		return nil
	}
	return p.sample()
}

// sample records the metrics at the time p.next. All events up to that time must be over, and no later ones. Only an
// observer can cause an error.
func (p *sampler) sample() error {
	s := p.sim
	now, random := s.now, *s.nodeRandom
	s.now = p.next

	var r measure.Result
	if s.cfg.Request.Per == measure.PerTime { // a run that learns takes samples even without that
		if err := s.observers.measure(&r); err != nil {
			return err
		}
	}
	for _, c := range p.Curves {
		_, isSet := r.Value(c.Metric.Name) // the part of an earlier metric may have set it
		if !isSet && !c.Metric.IsObserved() {
			measure := partOf(c.Metric)
			measure(s, &r)
		}
	}
	p.record(&r)

	s.now = now
	*s.nodeRandom = random // a user's protocol may draw random numbers to measure a node
	p.next = int64(p.After(time.Duration(p.next)))
	if p.takesOneSample() {
		p.next = never
	}
	return nil
}

// record adds the current values to the curves. r has the metrics as they are now.
func (p *sampler) record(r *measure.Result) {
	s := p.sim
	p.countLiveTime()

	for i := range p.Curves {
		c := &p.Curves[i]
		switch {
		case !c.Metric.IsRate():
			c.Curve.Add(s.inUnits(float64(s.now)), r.ValueOrNaN(c.Metric.Name))
		case s.now > p.previous && !s.tally.warmingUp:
			// A node that has just started sends a burst of packets, so it counts as live for the whole interval.
			livedByCurrent := float64(s.liveSenders(c.Metric)) * float64(s.now-p.previous)
			lived := max(p.lived[i], livedByCurrent)

			total, unit := s.countOf(c.Metric, r)
			c.AddRate(s.inUnits(float64(p.previous)), total, lived/float64(unit))
		}
	}
	p.beginInterval(s.now)
}

// beginInterval lets the next interval of the rates begin at a time.
func (p *sampler) beginInterval(at int64) {
	p.previous = at
	p.livedUntil = at
	clear(p.lived)
}

// countLiveTime brings p.lived up to date. In continuous time, it must be called before each fault. In rounds, faults
// precede all traffic of their round, so only the nodes that are live at its end count.
func (p *sampler) countLiveTime() {
	s := p.sim
	for i, c := range p.Curves {
		if c.Metric.IsRate() {
			lived := float64(s.liveSenders(c.Metric)) * float64(s.now-p.livedUntil)
			p.lived[i] += float64(lived) // the conversion prevents a fused multiply-add
		}
	}
	p.livedUntil = s.now
}

// endWarmup lets the rates begin now, because the tally has dropped its earlier counts. A round counts as a whole.
func (p *sampler) endWarmup() {
	if !p.sim.cfg.Rounds.Synchronous {
		p.beginInterval(p.sim.now)
	}
}

// finish ends the curves, and adds them to the result r. latest has the metrics as they are now.
func (p *sampler) finish(r, latest *measure.Result) {
	if len(p.Curves) > 0 {
		p.record(latest)
		p.Finish(r, latest.Time, p.sim.isAtRest())
	}
}

// isAtRest reports whether the nodes would send nothing more if the run went on.
func (s *simulation) isAtRest() bool {
	hasEvents := s.queue.len > 0
	if s.cfg.Rounds.Synchronous {
		hasEvents = hasEvents || len(s.rounds.nextTimers) > 0 || s.rounds.nextRound.len > 0
	}
	return !hasEvents && !s.worksInCycles()
}
