package sim

import (
	"context"
	"iter"
	"math"
	"slices"
	"sync"

	"gossip/internal/base/parallel"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// overlayMetrics names the metrics that a run has without a request if its membership builds an overlay.
var overlayMetrics = []string{
	"in_degree", "in_degree_sd", "clustering", "components", "largest_component", "dead_links", "one_sided",
}

// MeasuresGraph reports whether the result has any metric of the graph.
func (c Config) MeasuresGraph() bool { return len(c.finalGraphMetrics()) > 0 }

// requestedGraphMetrics returns the metrics of the graph that the request has, and that the run can have.
func (c Config) requestedGraphMetrics() (requested []Metric) {
	for _, m := range c.Request.Metrics {
		if m.IsOfGraph() && (c.Protocol.HasMembership() || !m.HasNeed(settings.Membership)) {
			requested = append(requested, m)
		}
	}
	return requested
}

// finalGraphMetrics returns the metrics of the graph that the run has at its end.
func (c Config) finalGraphMetrics() []Metric {
	final := c.requestedGraphMetrics()
	if c.Protocol.HasOverlay() {
		for _, name := range overlayMetrics {
			m, _ := LookupMetric(name)
			final = append(final, m)
		}
	}
	return final
}

// SetMetrics sets the metrics of the graph at the end of a run. It fails only if the context ends.
func (g *PeerGraph) SetMetrics(ctx context.Context, r *Result, cfg Config) error {
	wanted := cfg.finalGraphMetrics()
	measured, err := g.measure(ctx, wanted, cfg.Among)
	if err != nil {
		return err
	}
	r.copyMetrics(wanted, measured)

	rows := Request{Metrics: cfg.Request.RowMetrics(PerNode), Per: PerNode}
	r.SetNodeValue(rows, "degree", g.values(g.degrees, cfg.IsAmong))
	r.SetNodeValue(rows, "in_degree", g.values(g.inDegrees, cfg.IsAmong))
	return nil
}

// copyMetrics sets some metrics to the values that they have in another result.
func (r *Result) copyMetrics(wanted []Metric, from *Result) {
	for _, m := range wanted {
		r.Set(m.Name, from.valueOrNaN(m.Name))
	}
}

// measure returns a result that has at least the wanted metrics, and computes no costly metric that is not wanted.
// among is Config.Among, which limits only the value degree. measure fails only if the context ends.
func (g *PeerGraph) measure(ctx context.Context, wanted []Metric, among []int) (*Result, error) {
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return parallel.Interruptible(ctx, func() (*Result, error) {
		r, q := new(Result), Request{Metrics: wanted}
		if len(g.ids) > 0 {
			g.setDegreeMetrics(r, q, among)
			g.setShapeMetrics(r, q)
		}
		return r, nil
	})
}

// values yields the ID and the value of each node that is included. It calls compute only if somebody iterates.
func (g *PeerGraph) values(compute func() []int, includes func(id int) bool) iter.Seq2[int, float64] {
	return func(yield func(int, float64) bool) {
		for v, value := range compute() {
			if includes(g.ids[v]) && !yield(g.ids[v], float64(value)) {
				return
			}
		}
	}
}

func (g *PeerGraph) setDegreeMetrics(r *Result, q Request, among []int) {
	isAmong := func(id int) bool { return among == nil || isListed(among, id) }
	all := func(int) bool { return true }
	r.SetNodeValue(q, "degree", g.values(g.degrees, isAmong))
	r.SetNodeValue(q, "in_degree", g.values(g.inDegrees, all))
	if q.Has("in_degree_sd") {
		r.Set("in_degree_sd", deviationOfCounts(g.inDegrees()))
	}
	r.Set("dead_links", float64(g.deadLinks))
}

// deviationOfCounts is deviationOf for whole numbers. Its sums are exact, so the order of the numbers does not matter.
func deviationOfCounts(counts []int) float64 {
	offset := slices.Min(counts) // keeps the sums small enough for a float64 to hold them exactly
	var sum, squares float64
	for _, count := range counts {
		excess := float64(count - offset)
		sum += excess
		squares += float64(excess * excess) // the conversions prevent a fused multiply-add
	}

	n := float64(len(counts))
	scaledVariance := float64(squares*n) - float64(sum*sum) // the variance times the square of n
	return math.Sqrt(scaledVariance) / n
}

// setShapeMetrics sets the metrics of the undirected graph.
func (g *PeerGraph) setShapeMetrics(r *Result, q Request) {
	if g.isComplete() {
		g.setMetricsOfComplete(r, q)
		return
	}

	undirected := sync.OnceValue(g.undirected)
	if q.Has("clustering") {
		r.Set("clustering", topology.Clustering(undirected()))
	}
	if q.Has("one_sided") { // an edge stands for two links, unless it is one-sided
		r.Set("one_sided", float64(2*undirected().EdgeCount()-len(g.peers)))
	}

	if q.Has("components") || q.Has("largest_component") {
		count, largest := g.components()
		g.setComponents(r, count, largest)
	}

	if len(g.barriers) > 0 {
		undirected = func() *topology.Graph { return g.working().undirected() }
	}
	if q.Has("path_length") {
		r.Set("path_length", pathLength(undirected()))
	}
}

// setMetricsOfComplete is setShapeMetrics for a complete graph.
func (g *PeerGraph) setMetricsOfComplete(r *Result, q Request) {
	r.Set("one_sided", 0)
	if len(g.ids) >= 3 {
		r.Set("clustering", 1)
	} else { // no node has a pair of peers
		r.Set("clustering", 0)
	}

	if q.Has("components") || q.Has("largest_component") || q.Has("path_length") {
		count, largest, meanDistance := g.barriers.componentsOfComplete(g.ids)
		g.setComponents(r, count, largest)
		r.Set("path_length", meanDistance)
	}
}

func (g *PeerGraph) setComponents(r *Result, count, largest int) {
	r.Set("components", float64(count))
	r.Set("largest_component", float64(largest)/float64(len(g.ids)))
}
