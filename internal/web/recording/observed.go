package recording

import (
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// observedMetric is a metric of a user's observer at the end of a simulation.
type observedMetric struct {
	Name  string   `json:"name"`
	Label string   `json:"label"`
	Doc   string   `json:"doc"`
	Unit  string   `json:"unit"`  // see measure.Metric
	Value *float64 `json:"value"` // nil if there is none, as in a run that was cut
}

// observedMetrics returns the metrics of observers that a run was asked for.
func observedMetrics(q measure.Request, result *measure.Result) (all []observedMetric) {
	for _, m := range q.Metrics {
		if !m.IsObserved() {
			continue
		}

		shown := observedMetric{
			Name:  m.Name,
			Label: text.Capitalized(text.Words(m.Name)),
			Doc:   text.Capitalized(m.Doc),
			Unit:  m.Unit,
		}
		if value, hasValue := result.Value(m.Name); hasValue {
			shown.Value = &value
		}
		all = append(all, shown)
	}
	return all
}
