package report

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/scenario"
)

// A scale says how a table shows the values of a metric: large values in a multiple of their unit, and estimates with
// more digits.
type scale struct {
	factor float64
	name   string // such as "MB" or "million"; "" if the factor is 1

	isPrecise  bool // a mean without an interval has preciseDigits
	isCompared bool // a mean with an interval has them too, because the reader compares it with another metric
}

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
	return scaleFor(m, means)
}

// scaleFor returns the scale for some values of a metric. That is the largest scale that all values above 0 reach, or
// that some value exceeds a hundredfold.
func scaleFor(m measure.Metric, values []float64) scale {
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

	if *s.CI95 >= 10 && !c.isCompared { // with such a wide interval, decimal places are meaningless
		s.Mean = cmp.Or(math.Round(s.Mean), 0) // cmp.Or turns -0 into 0
		s.CI95 = new(math.Round(*s.CI95))
	}
	return s
}

// meanText writes the mean of a metric at a point in the scale, with its interval.
func (c scale) meanText(p Summary, metric string) string {
	s := p.Metrics[metric]

	// The interval of a reference is about the input, and would take the space of a result.
	if s != nil && isReference(scenario.MetricNamed(metric)) {
		s = s.withoutInterval()
	}
	return c.statText(s)
}

// statText converts a mean to the scale, and writes it with its interval. s may be nil.
func (c scale) statText(s *Stat) string {
	if s == nil {
		return statText(nil)
	}

	converted := c.convert(*s)
	mean, ci := c.meanAndInterval(converted)
	return joinInterval(mean, ci, &converted)
}

// meanAndInterval formats a mean that was converted to the scale, and half the width of its confidence interval.
func (c scale) meanAndInterval(s Stat) (mean, ci string) {
	mean, ci = meanText(s)
	hasInterval := s.CI95 != nil && *s.CI95 > 0
	if !hasInterval || c.isCompared {
		mean = c.valueText(s.Mean)
	}
	return mean, ci
}

// valueText writes a number that was converted to the scale, and that has no interval.
func (c scale) valueText(x float64) string {
	if c.isPrecise {
		return withDigits(x, preciseDigits)
	}
	return text.FourDigits(x)
}

// withDigits writes a number with some significant digits, but at least 4. Like text.FourDigits, it writes the whole
// integer if that has more.
func withDigits(x float64, digits int) string {
	if digits <= 4 || math.Abs(x) >= math.Pow10(digits-1) {
		return text.FourDigits(x)
	}

	plain := strconv.FormatFloat(x, 'g', digits, 64)
	rounded, _ := strconv.ParseFloat(plain, 64) // 999.9999999 is rounded to 1,000, which needs its comma
	if math.Abs(rounded) < 1000 {
		return plain
	}
	_, decimals, _ := strings.Cut(plain, ".")
	return text.Fixed(x, len(decimals))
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

// scaledUnit returns the unit of the values of a metric in a table, such as "MB" or "million packets".
func (r *Report) scaledUnit(m measure.Metric) string {
	switch name := r.scaleOf(m).name; {
	case name == "":
		return r.unitOf(m.Unit)
	case m.Unit == "bytes":
		return name
	default:
		return name + " " + m.Unit
	}
}
