package recording

import (
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// finalMetric is a metric at the end of a simulation.
type finalMetric struct {
	Name  string   `json:"name"`
	Label string   `json:"label"`
	Doc   string   `json:"doc"`
	Unit  string   `json:"unit"`  // see measure.Metric
	Value *float64 `json:"value"` // nil if there is none, as in a run that was cut

	Text string `json:"text,omitempty"` // the value as the table of the command has it; set only by tableOf
}

func newFinalMetric(m measure.Metric, label, doc string, result *measure.Result) finalMetric {
	final := finalMetric{Name: m.Name, Label: text.Capitalized(label), Doc: text.Capitalized(doc), Unit: m.Unit}
	if value, hasValue := result.Value(m.Name); hasValue {
		final.Value = finiteOrNil(value)
	}
	return final
}

// observedMetrics returns the metrics of observers that a run was asked for.
func observedMetrics(q measure.Request, result *measure.Result) (all []finalMetric) {
	for _, m := range q.Metrics {
		if m.IsObserved() {
			all = append(all, newFinalMetric(m, text.Words(m.Name), m.Doc, result))
		}
	}
	return all
}
