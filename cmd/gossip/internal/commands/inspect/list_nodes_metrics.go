package inspect

import (
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// metricsResult has the metrics that the protocol and the membership of a running network define.
type metricsResult struct {
	Metrics map[string]float64 `json:"metrics"`

	means measure.Result // the same values as Metrics, with their units and in the order of the table
	nodes int            // the number of honest nodes that have reported metrics
}

// newMetricsResult computes the mean of each metric, as a simulation does. honest holds the metrics of each honest
// node.
func newMetricsResult(honest []map[string]float64) *metricsResult {
	r := &metricsResult{Metrics: map[string]float64{}, nodes: len(honest)}
	r.means.SetMeasurements(measure.Request{}, slices.All(honest))
	for m, value := range r.means.Values {
		r.Metrics[m.Name] = value
	}
	return r
}

func (r *metricsResult) writeMetrics(p text.Page) error {
	if len(r.Metrics) == 0 {
		p.Printf("\nNo honest node reports metrics of its protocol or membership.\n")
		return nil
	}

	p.Printf("\nMeans over %s:\n", text.Amount(r.nodes, "honest node"))
	var t text.Table
	t.Row("METRIC", "VALUE", "UNIT")
	for m, value := range r.means.Values {
		t.Row(m.Name, text.Rounded(value), m.Unit)
	}
	return t.Write(p)
}
