package report

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"gossip/internal/base/problem"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// prepareCoverageChart checks that the coverage over time can be plotted, and makes all runs record it.
func prepareCoverageChart(d *experiment.Design) error {
	if slices.ContainsFunc(d.Points, scenario.Point.Aggregates) {
		return problem.Usagef("cannot plot coverage over time: aggregation protocols spread no messages").
			WithHint(sweepHint(d))
	}
	if d.AllLearn() {
		hint := "omit --chart to plot the test error"
		if !prefersLearningCurves(d) {
			hint = sweepHint(d)
		}
		return problem.Usagef("cannot plot delivery times: protocols that learn spread no messages").WithHint(hint)
	}
	if d.AnyPoint(scenario.Point.Learns) {
		return problem.Usagef("cannot plot coverage and test errors together").
			WithHint("run the protocols that learn in a simulation of their own")
	}
	if !d.AnyPoint(scenario.Point.Publishes) {
		return problem.Usagef("cannot plot coverage over time: the runs have no messages").
			WithHint(sweepHint(d))
	}

	for _, p := range d.Points {
		p.Setup.Request.Delays = true // even if this figure is refused below, because a merge of shards may ask for it
	}
	return coverageOverTime.checkMetric(d)
}

// lacksCurves reports whether some point has a coverage, although none of its runs has recorded the coverage over time.
func (r *Report) lacksCurves() bool {
	hasCurve := func(run experiment.Run) bool { return run.Series[sim.DelayCurve] != nil }
	for _, p := range r.Points {
		if p.Metrics["coverage"] != nil && !slices.ContainsFunc(p.Runs, hasCurve) {
			return true
		}
	}
	return false
}

// coverageChart plots the fraction of the nodes that have a message against the time since its publication. This is
// also the distribution function of the delivery times, and --chart cdf labels it as such.
func (r *Report) coverageChart(f Figure) render.Chart {
	m := scenario.MetricNamed("coverage")
	c := render.Chart{
		Title:    "Coverage over time",
		Subtitle: r.subtitle(),
		Shares:   true,
		Keys:     r.curveKeys(""),
		X:        r.timeAxis("time"),
		Y:        newAxis(m.Name, m.Axis, true),
	}
	if r.design.Scenario.Chart == CoverageChart { // --chart cdf
		c.Title = "Distribution of delivery times (CDF)"
		c.X = r.timeAxis("delivery time")
		c.Y = newAxis(m.Name, "nodes reached", true)
	}

	end := 0.0 // the end of the longest curve
	for _, p := range r.Points {
		if p.Metrics[m.Name] == nil {
			continue // no node accepted the message
		}
		var curves [][]sim.Point
		for _, run := range p.Runs {
			curves = append(curves, run.Series[sim.DelayCurve])
		}
		times, means := meanCurve(curves, r.design.Scenario.IsSynchronous())

		s := r.newCurve(f, p)
		for i, t := range times {
			addMean(&s, t, &means[i], true)
		}
		r.markIfCutShort(&s, p, "t_last") // the curve is complete if the last delivery is
		c.Series = append(c.Series, s)
		end = max(end, times[len(times)-1])
	}

	for i := range c.Series {
		if c.Series[i].CutShort == nil {
			extendCurve(&c.Series[i], end) // the coverage does not change after a run has come to its end
		}
	}
	r.finishCurves(&c, f, m)
	return c
}

// extendCurve repeats the last value of a curve at x = end, if the curve ends before that.
func extendCurve(s *render.Series, end float64) {
	if last := len(s.X) - 1; s.X[last] < end {
		s.X = append(s.X, end)
		s.Y = append(s.Y, s.Y[last])
		s.Low = append(s.Low, s.Low[last])
		s.High = append(s.High, s.High[last])
	}
}

// curveSteps is the number of steps of a mean curve over continuous time.
const curveSteps = 200

// meanCurve returns the mean of step curves, in which each value holds until the next point. It skips empty curves.
func meanCurve(curves [][]sim.Point, rounds bool) (times []float64, means []Stat) {
	curves = slices.DeleteFunc(slices.Clone(curves), func(c []sim.Point) bool { return len(c) == 0 })
	times = sampleTimes(slices.Concat(curves...), rounds)

	for _, t := range times {
		values := make([]float64, len(curves))
		for k, c := range curves {
			// The value at t is that of the last point up to t, or 0 before the first point.
			next := sort.Search(len(c), func(i int) bool { return c[i].Time > t })
			if next > 0 {
				values[k] = c[next-1].Value
			}
		}
		means = append(means, StatOf(values))
	}
	return times, means
}

// sampleTimes returns the times at which to sample the curves that have these points. With rounds, it returns every
// round. Otherwise it returns evenly spaced times, and the quantiles of the points' times: even steps alone would miss
// the shape of a curve whose last deliveries are late.
func sampleTimes(points []sim.Point, rounds bool) (times []float64) {
	slices.SortFunc(points, func(a, b sim.Point) int { return cmp.Compare(a.Time, b.Time) })
	end := points[len(points)-1].Time
	if rounds {
		lastRound := int(math.Ceil(end))
		for round := range lastRound + 1 {
			times = append(times, float64(round))
		}
		return times
	}

	const perSecond = 1e9 // for rounding to whole nanoseconds, which is the precision of the points' times
	for i := range curveSteps + 1 {
		even := math.Round(perSecond*end*float64(i)/curveSteps) / perSecond
		quantile := points[i*(len(points)-1)/curveSteps].Time
		times = append(times, even, quantile)
	}
	slices.Sort(times)
	return slices.Compact(times)
}
