package runspec

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
)

// MeasuresChangedTexts reports whether the result has the metrics of changed texts.
func (c Config) MeasuresChangedTexts() bool {
	isCorrupt := func(f fault.Change) bool { return f.Kind == fault.Corrupt }
	return c.CountChanged || slices.ContainsFunc(c.Faults, isCorrupt)
}

// MeasuresGraph reports whether the result has any metric of the graph.
func (c Config) MeasuresGraph() bool { return len(c.FinalGraphMetrics()) > 0 }

// RequestedGraphMetrics returns the metrics of the graph that the request has, and that the run can have.
func (c Config) RequestedGraphMetrics() (requested []measure.Metric) {
	for _, m := range c.Request.Metrics {
		if m.Family == measure.Graph && (c.Protocol.HasMembership() || !m.HasNeed(settings.Membership)) {
			requested = append(requested, m)
		}
	}
	return requested
}

// FinalGraphMetrics returns the metrics of the graph that the run has at its end.
func (c Config) FinalGraphMetrics() []measure.Metric {
	final := c.RequestedGraphMetrics()
	if c.Protocol.HasOverlay() {
		final = append(final, measure.OverlayMetrics()...)
	}
	return final
}

// MeasuresLiars reports whether the result has the metrics of liars.
func (c Config) MeasuresLiars() bool { return c.CountLiars || len(c.Faults.Lies()) > 0 }

// MeasuresRows reports whether the result has a metric that the protocol or the membership defines. "Rows" means the
// rows of the catalog, where protocols and memberships declare their metrics.
func (c Config) MeasuresRows() bool {
	return slices.ContainsFunc(c.Protocol.Metrics(), func(m gossip.Metric) bool {
		return !m.OfLiars || c.MeasuresLiars()
	})
}

// DropUnmeasured removes the metrics of liars from a result, unless the run measures them.
func (c Config) DropUnmeasured(r *measure.Result) {
	if !c.MeasuresLiars() {
		r.DropLiarMetrics()
	}
}

// HasUrgent reports whether the run has urgent messages, or is measured as if it had.
func (c Config) HasUrgent() bool {
	return c.SplitTimes || slices.ContainsFunc(c.Messages, func(m Message) bool { return m.IsUrgent })
}

// NewSampling returns the sampling of a run that has not begun.
func (c Config) NewSampling() (s measure.Sampling) {
	metrics := c.Request.RowMetrics(measure.PerTime)
	if c.Protocol.Info().Learns() { // the results of learning always have the curve of test_error
		s.IsSparse = len(metrics) == 0
		testError, _ := measure.LookupMetric("test_error")
		if !slices.Contains(metrics, testError) {
			metrics = append(metrics, testError)
		}
	}
	if len(metrics) == 0 {
		return s
	}

	for _, m := range metrics {
		s.Curves = append(s.Curves, measure.SampledCurve{Metric: m})
	}
	s.Tick = c.Request.Tick(c.Protocol, c.Network, c.Rounds.Synchronous)
	return s
}
