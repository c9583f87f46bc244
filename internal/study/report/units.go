package report

import (
	"math"
	"slices"
	"strings"

	"gossip/internal/model/measure"
)

// A scale says how a table shows the values of a metric: large values in a multiple of their unit, short times in a
// part of a second, fractions in percent, and estimates with more digits.
type scale struct {
	factor float64
	name   string // such as "MB", "million" or "ms"; "" for the plain unit of the metric

	isSymbol bool   // the name is a whole unit, and short enough to follow each value
	suffix   string // the text that follows each value; "" if a heading has the unit

	isPrecise  bool // a mean without an interval has preciseDigits
	isCompared bool // a mean with an interval has them too, because the reader compares it with another metric
}

// The names of the scales of a fraction, and of a difference between fractions.
const percent, percentagePoints = "%", "pp"

// preciseDigits is the number of significant digits that shows how close an estimate is to the true value.
const preciseDigits = 6

// scalesOf lists the scales for a unit, ascending.
func scalesOf(unit string) []scale {
	switch unit {
	case "bytes":
		return []scale{
			{factor: 1e3, name: "KB"}, {factor: 1e6, name: "MB"}, {factor: 1e9, name: "GB"}, {factor: 1e12, name: "TB"},
		}
	case "packets", "batches", "copies", "events", "steps", "links":
		return []scale{{factor: 1e6, name: "million"}, {factor: 1e9, name: "billion"}}
	}
	return nil
}

// scaleOf returns the scale for the means of a metric at the points.
func (r *Report) scaleOf(m measure.Metric) scale {
	var means []float64
	for _, p := range r.Points {
		if s := p.Metrics[m.Name]; s != nil {
			means = append(means, s.Mean)
		}
	}
	return r.scaleFor(m, means)
}

// scaleAmong returns the scale of a metric in a table with other metrics. Related times share their unit.
func (r *Report) scaleAmong(m measure.Metric, shown []measure.Metric) scale {
	if m.Unit != "time" {
		return r.scaleOf(m)
	}

	var means []float64
	for _, other := range shown {
		isRelated := other.Unit == m.Unit && other.Family == m.Family
		for _, p := range r.Points {
			if s := p.Metrics[other.Name]; s != nil && isRelated {
				means = append(means, s.Mean)
			}
		}
	}
	return r.scaleFor(m, means)
}

// scaleFor returns the scale for some values of a metric. For bytes and counts, that is the largest scale that all
// values above 0 reach, or that some value exceeds a hundredfold.
func (r *Report) scaleFor(m measure.Metric, values []float64) scale {
	if in := symbolScale(r.unitOf(m.Unit), values); in.isSymbol {
		return in
	}
	if m.IsPrecise {
		return scale{factor: 1, isPrecise: true, isCompared: !m.IsStatistic()}
	}

	chosen := scale{factor: 1}
	for _, candidate := range scalesOf(m.Unit) {
		isReached := slices.ContainsFunc(values, func(x float64) bool { return x >= candidate.factor })
		hasSmaller := slices.ContainsFunc(values, func(x float64) bool { return x > 0 && x < candidate.factor })
		isFarExceeded := slices.ContainsFunc(values, func(x float64) bool { return x >= 100*candidate.factor })
		if (isReached && !hasSmaller) || isFarExceeded {
			chosen = candidate
		}
	}
	return chosen
}

// symbolScale returns the scale for some fractions or seconds. For another unit, the scale changes nothing.
func symbolScale(unit string, values []float64) scale {
	switch unit {
	case "fraction":
		return scale{factor: 0.01, name: percent, isSymbol: true}
	case "s":
		return timeScale(values)
	}
	return scale{factor: 1}
}

// timeScale returns the largest unit that the longest of some times reaches. It keeps milliseconds up to 10 s if the
// shortest time would otherwise begin with 0.0.
func timeScale(seconds []float64) scale {
	shortest, longest := math.Inf(1), 0.0
	for _, x := range seconds {
		if x != 0 {
			shortest, longest = min(shortest, math.Abs(x)), max(longest, math.Abs(x))
		}
	}

	switch {
	case longest == 0, longest >= 10, longest >= 1 && shortest >= 0.1:
		return scale{factor: 1, name: "s", isSymbol: true}
	case longest >= 1e-3:
		return scale{factor: 1e-3, name: "ms", isSymbol: true}
	}
	return scale{factor: 1e-6, name: "µs", isSymbol: true}
}

func isFraction(m measure.Metric) bool { return m.Unit == "fraction" }

// withSymbol returns a scale that writes the unit of a time or a percentage after each value.
func (c scale) withSymbol() scale {
	switch {
	case c.name == percent:
		c.suffix = percent
	case c.isSymbol:
		c.suffix = " " + c.name
	}
	return c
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

// hasUsersUnit reports whether a user has declared the metric with a unit that is not a word of its name. The names of
// built-in metrics imply their units, and "time" is not a unit to show.
func hasUsersUnit(m measure.Metric) bool {
	isImplied := slices.Contains(strings.Split(m.Name, "_"), m.Unit)
	return measure.IsUsersMetric(m.Base()) && m.Unit != "" && m.Unit != "time" && !isImplied
}

// isRateUnit reports whether a unit is per second or per hour.
func isRateUnit(unit string) bool {
	return strings.HasSuffix(unit, "/s") || strings.HasSuffix(unit, "/h")
}

// scaledUnit returns the unit of the values of a metric in a table, such as "MB" or "million packets". It returns
// "" for a plain number.
func (r *Report) scaledUnit(m measure.Metric) string {
	switch name := r.scaleOf(m).name; {
	case m.Unit == "ratio", m.Unit == "value":
		return ""
	case m.Unit == "1/node/h": // the 1 would read as a part of the value
		return "per node-hour"
	case name == "":
		return r.unitOf(m.Unit)
	case m.Unit == "bytes":
		return name
	default:
		return name + " " + m.Unit
	}
}
