package report

import (
	"cmp"
	"math"

	"gossip/internal/sim"
)

// A scale is a multiple of the unit of a metric, in which a table shows large values.
type scale struct {
	factor float64
	name   string // such as "MB" or "million"; "" if the factor is 1
}

// scalesOf lists the scales for a unit, ascending.
func scalesOf(unit string) []scale {
	switch unit {
	case "bytes":
		return []scale{{1e3, "KB"}, {1e6, "MB"}, {1e9, "GB"}, {1e12, "TB"}}
	case "packets", "batches", "copies", "events", "steps", "links":
		return []scale{{1e6, "million"}, {1e9, "billion"}}
	}
	return nil
}

// scaleOf returns the scale for the values of a metric. That is the largest scale that all means above 0 reach, or that
// some mean exceeds a hundredfold.
func (r *Report) scaleOf(m sim.Metric) scale {
	chosen := scale{factor: 1}
	for _, candidate := range scalesOf(m.Unit) {
		isReached := r.anyStat(m.Name, func(s *Stat) bool { return s.Mean >= candidate.factor })
		hasSmaller := r.anyStat(m.Name, func(s *Stat) bool { return s.Mean > 0 && s.Mean < candidate.factor })
		isFarExceeded := r.anyStat(m.Name, func(s *Stat) bool { return s.Mean >= 100*candidate.factor })
		if (isReached && !hasSmaller) || isFarExceeded {
			chosen = candidate
		}
	}
	return chosen
}

// convert returns statistics in the scale. It omits an interval that is too small to affect the four digits shown of
// the mean.
func (c scale) convert(s Stat) Stat {
	s.Mean /= c.factor
	s.Min /= c.factor
	s.Max /= c.factor
	if s.CI95 == nil {
		return s
	}

	s.SD = new(*s.SD / c.factor)
	s.CI95 = new(*s.CI95 / c.factor)
	const negligible = 1e-5 // as a fraction of the mean
	if *s.CI95 > 0 && *s.CI95 < negligible*math.Abs(s.Mean) {
		s.CI95 = nil
		return s
	}

	if *s.CI95 >= 10 { // with such a wide interval, decimal places are meaningless
		s.Mean = cmp.Or(math.Round(s.Mean), 0) // cmp.Or turns -0 into 0
		s.CI95 = new(math.Round(*s.CI95))
	}
	return s
}

// meanText writes the mean of a metric at a point in the scale, with its interval.
func (c scale) meanText(p Summary, metric string) string {
	s := p.Metrics[metric]
	if s == nil {
		return statText(nil)
	}
	return statText(new(c.convert(*s)))
}

// differenceText writes the difference between a point and its baseline in the scale, with its interval.
func (c scale) differenceText(p Summary, metric string) string {
	d := p.difference(metric)
	if d != nil {
		d.Stat = c.convert(d.Stat)
	}
	return differenceText(d)
}

// unitOf returns the unit of a metric as it is shown: times are in rounds or seconds.
func (r *Report) unitOf(unit string) string {
	switch {
	case unit != "time":
		return unit
	case r.design.Scenario.IsSynchronous():
		return "rounds"
	}
	return "s"
}

// scaledUnit returns the unit of the values of a metric in a table, such as "MB" or "million packets".
func (r *Report) scaledUnit(m sim.Metric) string {
	switch name := r.scaleOf(m).name; {
	case name == "":
		return r.unitOf(m.Unit)
	case m.Unit == "bytes":
		return name
	default:
		return name + " " + m.Unit
	}
}
