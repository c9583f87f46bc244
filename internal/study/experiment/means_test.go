package experiment

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
	"gossip/internal/test/property"
	"gossip/internal/test/testenv"
)

// TestMeansFitTheirRows checks each metric that has rows per node or per message, on random settings and faults.
func TestMeansFitTheirRows(t *testing.T) {
	t.Parallel()
	for _, info := range testenv.Sample(6, catalog.Protocols()) {
		t.Run(info.Name, property.MakeCheck(func(t *rapid.T) {
			cfg := drawRun(t, info, "--metrics", "all")

			declared := slices.Concat(info.Metrics, cfg.Protocol.Membership().Metrics)
			ratios := slices.DeleteFunc(declared, func(m gossip.Metric) bool { return m.Ratio[0] == "" })
			isRatioOfMeans := func(m measure.Metric) bool { return m.IsAmong(ratios) }
			metrics := slices.DeleteFunc(slices.Clone(cfg.Request.Metrics), isRatioOfMeans)
			for _, m := range metrics {
				if m.IsNodeValue() {
					least, largest := scenario.MetricNamed(m.Name+"_min"), scenario.MetricNamed(m.Name+"_max")
					cfg.Request.Metrics = append(cfg.Request.Metrics, least, largest)
				}
			}

			for _, cfg.Request.Per = range []measure.Per{measure.PerNode, measure.PerMessage} {
				result, err := sim.Run(t.Context(), cfg)
				require.NoError(t, err)
				for _, m := range metrics {
					checkMean(t, m, cfg.Request.Per, &result)
				}
			}
		}))
	}
}

func checkMean(t *rapid.T, m measure.Metric, per measure.Per, r *measure.Result) {
	mean, hasMean := r.Value(m.Name)
	if !hasMean || !m.HasRows(per) {
		return
	}

	tolerance := rounding * max(math.Abs(mean), 1)
	if m.IsNodeValue() {
		require.LessOrEqual(t, r.ValueOrNaN(m.Name+"_min"), mean+tolerance, m.Name)
		require.GreaterOrEqual(t, r.ValueOrNaN(m.Name+"_max"), mean-tolerance, m.Name)
	}

	sum, rows := 0.0, r.Rows[m.Name]
	for _, cell := range rows {
		sum += cell.Value
	}
	hasSeveralMessages := r.ValueOrNaN("accepted") > 1
	switch {
	case m.OverTime == measure.Total:
		require.InDelta(t, mean, sum, tolerance, "%s is the sum of its rows", m.Name)
	case hasSeveralMessages && (m.IsPooled || (m.IsOfDeliveries() && per == measure.PerNode)):
		// The rows stand for different numbers of deliveries.
	default:
		require.InDelta(t, mean, sum/float64(len(rows)), tolerance, "%s per %s", m.Name, per)
	}
}
