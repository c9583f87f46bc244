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

// checkCoverage prepares the figure of the coverage over time: all runs record it.
func checkCoverage(d *experiment.Design) error {
	if d.Scenario.Metric != "" {
		shown := "coverage over time"
		if d.AllLearn() {
			shown = "the test error by cycle"
		}
		return problem.Usagef("--metric needs a sweep over a numeric value; without one, the plot shows %s", shown).
			WithHint("omit --metric, or sweep over a number: -n 100,1000,10000")
	}
	sweepHint := "sweep over a number to plot another metric against it: -n 100,1000"
	if slices.ContainsFunc(d.Swept, scenario.Axis.IsNumeric) {
		sweepHint = "omit --chart to plot another metric"
	}
	if slices.ContainsFunc(d.Points, scenario.Point.Aggregates) {
		return problem.Usagef("cannot plot coverage over time: aggregation protocols spread no messages").
			WithHint(sweepHint)
	}
	if d.AllLearn() {
		return problem.Usagef("cannot plot delivery times: protocols that learn spread no messages").
			WithHint("omit --chart to plot the test error")
	}
	if d.AnyPoint(scenario.Point.Learns) {
		return problem.Usagef("cannot plot coverage and test errors together").
			WithHint("run the protocols that learn in a simulation of their own")
	}
	if !d.AnyPoint(scenario.Point.Publishes) {
		return problem.Usagef("cannot plot coverage over time: the runs have no messages").
			WithHint(sweepHint + "; or add --messages 1")
	}
	for _, p := range d.Points {
		p.Setup.Curve = true
	}
	return nil
}

// lacksCurves reports whether a run has a coverage, but has not recorded it over time.
func (r *Report) lacksCurves() bool {
	return slices.ContainsFunc(r.Points, func(p Summary) bool {
		return p.Metrics["coverage"] != nil &&
			!slices.ContainsFunc(p.Runs, func(run experiment.Run) bool { return run.Curve != nil })
	})
}

// coverageChart shows the fraction of the nodes that have a message by the time since its publication. That is the
// distribution function of the delivery times, and --chart cdf calls it so.
func (r *Report) coverageChart(f Figure) render.Chart {
	m := scenario.MetricNamed("coverage")
	c := render.Chart{
		Title: "Coverage over time", Subtitle: r.caption(), Shares: true,
		Keys: r.curveKeys(""), X: r.timeAxis("time"), Y: newAxis(m.Name, m.Axis, true),
	}
	if r.design.Scenario.Chart == CoverageChart {
		c.Title, c.X = "Distribution of delivery times (CDF)", r.timeAxis("delivery time")
		c.Y = newAxis(m.Name, "nodes reached", true)
	}
	end := 0.0 // of the last run
	for _, p := range r.Points {
		if p.Metrics[m.Name] == nil {
			continue // nobody accepted the message
		}
		var curves [][]sim.Point
		for _, run := range p.Runs {
			curves = append(curves, run.Curve)
		}
		s := r.newCurve(f, p)
		times, means := meanCurve(curves, r.design.Scenario.IsSynchronous())
		for i, t := range times {
			addMean(&s, t, &means[i], true)
		}
		c.Series, end = append(c.Series, s), max(end, times[len(times)-1])
	}
	for i := range c.Series {
		s := &c.Series[i] // when its runs end, the coverage stays as it is
		if last := len(s.X) - 1; s.X[last] < end {
			s.X, s.Y = append(s.X, end), append(s.Y, s.Y[last])
			s.Low, s.High = append(s.Low, s.Low[last]), append(s.High, s.High[last])
		}
	}
	r.finishCurves(&c, f, m)
	return c
}

// curveSteps is the number of steps of a mean curve over continuous time.
const curveSteps = 200

// meanCurve returns the mean of step curves: each value holds until the next one. It skips runs without a
// curve.
func meanCurve(curves [][]sim.Point, rounds bool) (times []float64, means []Stat) {
	curves = slices.DeleteFunc(slices.Clone(curves), func(c []sim.Point) bool { return len(c) == 0 })
	times = sampleTimes(slices.Concat(curves...), rounds)
	for _, t := range times {
		values := make([]float64, len(curves))
		for k, c := range curves {
			if next := sort.Search(len(c), func(i int) bool { return c[i].Time > t }); next > 0 {
				values[k] = c[next-1].Value
			}
		}
		means = append(means, StatOf(values))
	}
	return times, means
}

// sampleTimes returns each round, or else even steps and the quantiles of the times of some points. Even steps alone
// would miss the shape of a curve whose last deliveries are late.
func sampleTimes(points []sim.Point, rounds bool) (times []float64) {
	slices.SortFunc(points, func(a, b sim.Point) int { return cmp.Compare(a.Time, b.Time) })
	end := points[len(points)-1].Time
	if rounds {
		for round := range int(math.Ceil(end)) + 1 {
			times = append(times, float64(round))
		}
		return times
	}
	const perSecond = 1e9 // times are whole nanoseconds
	for i := range curveSteps + 1 {
		times = append(times, math.Round(perSecond*end*float64(i)/curveSteps)/perSecond,
			points[i*(len(points)-1)/curveSteps].Time)
	}
	slices.Sort(times)
	return slices.Compact(times)
}
