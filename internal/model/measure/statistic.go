package measure

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/model/spread"
)

// A statistic is a way to sum up a value of nodes: "min", "max", "sd", a percentage from "1" to "100", or "" for the
// mean. The name of a value, followed by an underscore and a statistic, is a metric.
type statistic string

// statisticMetric returns the metric for a name such as estimate_min or t_95.
func statisticMetric(name string) (_ Metric, found bool) {
	cut := strings.LastIndexByte(name, '_')
	suffix := statistic(name[cut+1:])
	if cut < 0 || !suffix.isValid() {
		return Metric{}, false
	}
	value, found := listedMetric(name[:cut])
	if !found || !value.IsNodeValue() {
		return Metric{}, false
	}
	return suffix.metricOf(value), true
}

// metricOf derives the row of a statistic from that of a value of nodes.
func (s statistic) metricOf(value Metric) Metric {
	m := value
	m.base, m.statistic = value.Name, s
	m.Name = value.Name + "_" + string(s)
	m.Axis = s.words() + " of " + value.Axis
	m.Definition = fmt.Sprintf("the %s of %s over the nodes", s.words(), value.Name)
	m.Doc = m.Definition
	if value.Label != "" {
		m.Label = s.words() + " of " + value.Label
	}

	m.Measured = OnRequest
	m.rows &= ofDeliveries // a single message has statistics only of its deliveries
	if value.IsRate() {    // the busiest node of one interval is not the busiest node of the next
		m.OverTime = NoCurve
	}
	if value.Real == FromDeliveries {
		m.Real = AtEnd
	}

	m.Scale = LogInSweeps
	if s == "sd" && value.IsPrecise { // the nodes converge on one value
		m.Scale = Decaying
		m.IsPrecise = false
	}

	if m.IsPercentile() && m.IsOfDeliveries() { // the percentile also counts the nodes that still wait
		m.Family = Milestones
		m.Final = families[Milestones].final
		m.WhyMissing = families[Milestones].whyMissing
	}
	return m
}

// IsPercentile reports whether the metric is a percentile of the value of Base.
func (m Metric) IsPercentile() bool {
	_, isPercentile := m.statistic.percent()
	return isPercentile
}

// isValid reports whether the text names a statistic other than the mean.
func (s statistic) isValid() bool {
	_, isPercentile := s.percent()
	return isPercentile || s == "min" || s == "max" || s == "sd"
}

// words describes a statistic other than the mean.
func (s statistic) words() string {
	switch s {
	case "min":
		return "minimum"
	case "max":
		return "maximum"
	case "sd":
		return "standard deviation"
	}

	percent, _ := s.percent()
	ending := "th"
	if last := percent % 10; last >= 1 && last <= 3 && percent/10 != 1 {
		ending = []string{"st", "nd", "rd"}[last-1]
	}
	return string(s) + ending + " percentile"
}

// percent returns the percentage of a percentile.
func (s statistic) percent() (_ int, isPercentile bool) {
	if s == "" || s[0] < '1' || s[0] > '9' { // Atoi accepts "+5" and "05", and is slow to fail
		return 0, false
	}
	percent, err := strconv.Atoi(string(s))
	return percent, err == nil && percent <= 100
}

// of computes the statistic, and may reorder the values. The result is NaN if there is none.
//
// A percentile is the smallest value that this percentage of the nodes does not exceed. nodes is their number. It is
// larger than len(values) if some nodes have no value because they are still waiting for a message.
func (s statistic) of(values []float64, nodes int) float64 {
	if len(values) == 0 {
		return math.NaN()
	}

	switch s {
	case "":
		return meanOf(values)
	case "min":
		return slices.Min(values)
	case "max":
		return slices.Max(values)
	case "sd":
		return deviationOf(values)
	}

	percent, _ := s.percent()
	rank := spread.Rank(percent, nodes)
	if rank > len(values) {
		return math.NaN()
	}
	slices.Sort(values)
	return values[rank-1]
}

func meanOf(values []float64) float64 {
	sum := 0.0
	for _, value := range values {
		sum += value
	}
	return sum / float64(len(values))
}

// deviationOf returns the standard deviation of a whole population.
func deviationOf(values []float64) float64 {
	mean := meanOf(values)
	squares := 0.0
	for _, value := range values {
		squares += float64((value - mean) * (value - mean)) // the conversion prevents a fused multiply-add
	}
	return math.Sqrt(squares / float64(len(values)))
}
