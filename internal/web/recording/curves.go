package recording

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// curve is a metric over time, as gossip simulate --per time measures it. Each value holds until the next time.
type curve struct {
	Name string `json:"name"`
	Unit string `json:"unit"` // see measure.Metric

	// Chart is the name of the metric in whose chart the curve belongs. A value of nodes shares its chart with its
	// statistics, such as its minimum.
	Chart string `json:"chart"`
	Title string `json:"title"` // the title of that chart

	At    []int64    `json:"at"`
	Value []*float64 `json:"value"` // nil while the metric has no value
}

// chartedMetrics returns the metrics that the page charts for the first run of a design: the spread of the estimates
// and the true value of an aggregation, and the metrics that the flags name. If these name none, it takes the metrics
// that a user's program has declared.
func chartedMetrics(design *experiment.Design) (charted []measure.Metric) {
	point := design.Points[0]
	var wanted []measure.Metric
	if point.Aggregates() {
		for _, name := range []string{"estimate_min", "estimate_max", "true_value"} {
			m, _ := measure.LookupMetric(name)
			wanted = append(wanted, m)
		}
	}

	named := namedMetrics(design)
	wanted = append(wanted, named...)
	for _, m := range measure.Metrics() {
		if len(named) == 0 && isDeclaredForRun(m, design) {
			wanted = append(wanted, m)
		}
	}

	for _, m := range wanted {
		if point.CanHave(m) && m.HasRows(measure.PerTime) && !slices.Contains(charted, m) {
			charted = append(charted, m)
		}
	}
	return charted
}

// namedMetrics returns the metrics of --metrics and --metric.
func namedMetrics(design *experiment.Design) []measure.Metric {
	named := slices.Clone(design.Scenario.Metrics)
	if m, isKnown := measure.LookupMetric(design.Scenario.Metric); isKnown {
		named = append(named, m)
	}
	return named
}

// isDeclaredForRun reports whether a user has declared a metric, in an observer, or in the protocol or the membership
// of the first run.
func isDeclaredForRun(m measure.Metric, design *experiment.Design) bool {
	protocol := design.Points[0].Setup.Protocol
	isOfRun := m.IsObserved() || m.IsAmong(protocol.Info().Metrics) || m.IsAmong(protocol.Membership().Metrics)
	return isOfRun && measure.IsUsersMetric(m.Name)
}

// unchartedNote names the metrics of the flags that describe a whole run, or returns "" if there are none.
func unchartedNote(design *experiment.Design) string {
	var names []string
	for _, m := range namedMetrics(design) {
		if !m.HasRows(measure.PerTime) {
			names = append(names, m.Name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("there is no chart of %s, because only a whole run has a value", text.And(names))
}

// seriesUntil repeats the first run of a design until a time, and returns its series. A recording that is cut needs
// that, because its run was canceled and has no result.
func seriesUntil(ctx context.Context, design *experiment.Design, end time.Duration) (measure.Series, error) {
	cfg, err := design.Points[0].Setup.Config(design.Scenario.Seed.Value)
	if err != nil {
		return nil, err
	}

	cfg.Until = end
	result, err := sim.Run(ctx, cfg)
	return result.Series, err
}

// addCurves adds the curves of some metrics. It leaves out a metric that never has a value.
func (r *Recording) addCurves(metrics []measure.Metric, series measure.Series) {
	timeUnit, unitLength := "s", float64(time.Second.Microseconds()) // of the times of the series
	if r.Round > 0 {
		timeUnit, unitLength = "round", float64(r.Round)
	}

	for _, m := range metrics {
		added := curve{Name: m.Name, Unit: m.Unit, Chart: cmp.Or(m.ReferenceOf, m.Base())}
		if m.IsTotal() {
			added.Unit += "/" + timeUnit
		}
		added.Title = text.Capitalized(text.Words(added.Chart))

		for _, point := range series[m.Name] {
			added.At = append(added.At, int64(math.Round(point.Time*unitLength)))
			added.Value = append(added.Value, finiteOrNil(point.Value))
		}
		if slices.ContainsFunc(added.Value, func(value *float64) bool { return value != nil }) {
			r.Curves = append(r.Curves, added)
		}
	}
}
