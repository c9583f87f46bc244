package sim

import (
	"math"
	"slices"
	"time"
)

// sampler records metrics over time, for Result.Series. It takes each sample between two events, instead of having
// events of its own, so it neither changes nor prolongs the run.
type sampler struct {
	sim    *simulation
	curves []sampledCurve

	tick     Tick
	isSparse bool  // only the cycles of IsMeasuredCycle are sampled
	next     int64 // the time of the next sample, in ns; never if nothing is sampled
	previous int64 // the time of the previous sample, in ns
}

// sampledCurve is the curve of a metric while it is recorded.
type sampledCurve struct {
	metric  Metric
	measure part
	curve   Curve
	total   float64 // for a rate, its total at the previous sample
}

func (p *sampler) prepare(s *simulation) {
	cfg := &s.cfg
	*p = sampler{sim: s, next: never}

	metrics := cfg.Request.RowMetrics(PerTime)
	testError, _ := LookupMetric("test_error")
	if s.learning.on && !slices.Contains(metrics, testError) { // the results of learning always have this curve
		p.isSparse = len(metrics) == 0
		metrics = append(metrics, testError)
	}
	if len(metrics) == 0 {
		return
	}

	for _, m := range metrics {
		p.curves = append(p.curves, sampledCurve{metric: m, measure: partOf(m)})
	}
	p.tick = cfg.Request.Tick(cfg.Protocol, cfg.Network, cfg.Rounds.Synchronous)
	p.next = 0
	if cfg.Rounds.Synchronous {
		p.previous = -s.rounds.length // round 0 has its own traffic, like any other round
	}
}

// sampleIfDue takes a sample at the end of a round, if one is due.
func (p *sampler) sampleIfDue() {
	if p.sim.now >= p.next {
		p.sample()
	}
}

// sample records the metrics at the time p.next. All events up to that time must be over, and no later ones.
func (p *sampler) sample() {
	s := p.sim
	now, random := s.now, *s.nodeRandom
	s.now = p.next

	var r Result
	for _, c := range p.curves {
		if _, isSet := r.Value(c.metric.Name); !isSet { // the part of an earlier metric may have set it
			c.measure(s, &r)
		}
	}
	p.record(&r)

	s.now = now
	*s.nodeRandom = random // a user's protocol may draw random numbers to measure a node
	p.advance()
}

// advance moves p.next to the time of the next sample.
func (p *sampler) advance() {
	if !p.isSparse {
		p.next = int64(p.tick.After(time.Duration(p.next)))
		return
	}

	cycle := int(p.next/int64(p.tick)) + 1
	for !IsMeasuredCycle(cycle) {
		cycle++
	}
	p.next = int64(cycle) * int64(p.tick)
}

// record adds the current values to the curves. r has the metrics as they are now.
func (p *sampler) record(r *Result) {
	s := p.sim
	for i := range p.curves {
		c := &p.curves[i]
		switch {
		case !c.metric.IsRate():
			c.curve.Add(s.inUnits(float64(s.now)), r.valueOrNaN(c.metric.Name))
		case s.now > p.previous:
			c.curve.Add(s.inUnits(float64(p.previous)), p.takeRate(c, r))
		}
	}
	p.previous = s.now
}

// takeRate returns the rate of a metric since the previous sample, and notes its total for the next sample.
func (p *sampler) takeRate(c *sampledCurve, r *Result) float64 {
	s := p.sim
	if s.tally.warmingUp {
		return math.NaN()
	}

	elapsed := time.Duration(s.now - p.previous)
	total, divisor := s.countOf(c.metric, r, elapsed)
	increase := total - c.total
	c.total = total

	if divisor == 0 { // no node is live
		return math.NaN()
	}
	return increase / divisor
}

// finish ends the curves, and adds them to the result. r has the metrics at the end of the run.
func (p *sampler) finish(r *Result) {
	if len(p.curves) == 0 {
		return
	}
	s := p.sim
	p.record(r)

	// Nodes that have nothing left to do would have sent nothing after the end. Of other nodes we cannot tell.
	laterRate := math.NaN()
	if s.isAtRest() {
		laterRate = 0
	}

	for _, c := range p.curves {
		if c.metric.IsRate() {
			c.curve.Finish(r.Time, laterRate)
		} else {
			c.curve.Finish(r.Time, r.valueOrNaN(c.metric.Name))
		}
		r.SetCurve(c.metric.Name, c.curve)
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
