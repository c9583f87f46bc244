package sim

import "slices"

// setGraphMetrics sets the metrics of the graph of the live nodes and their peers. They are always measured if a
// membership builds an overlay, and otherwise only on request.
func (s *simulation) setGraphMetrics(r *Result) {
	isRequested := slices.ContainsFunc(s.cfg.Request.Metrics, Metric.isOfGraph)
	if s.faults.live == 0 || !(isRequested || s.cfg.Protocol.HasOverlay()) {
		return
	}
	s.overlay().SetMetrics(r, s.cfg.Faults[:s.faults.applied])
}
