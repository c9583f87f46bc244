package peergraph

import (
	"context"
	"iter"
	"math"
	"slices"
	"sync"

	"gossip/internal/base/idset"
	"gossip/internal/base/parallel"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/topology"
)

// SetMetrics sets the metrics of the graph at the end of a run. It fails only if the context ends.
func (g *Graph) SetMetrics(ctx context.Context, r *measure.Result, cfg runspec.Config) error {
	wanted := cfg.FinalGraphMetrics()
	measured, err := g.Measure(ctx, wanted, cfg.Among)
	if err != nil {
		return err
	}
	r.CopyMetrics(wanted, measured)

	rows := measure.Request{Metrics: cfg.Request.RowMetrics(measure.PerNode), Per: measure.PerNode}
	r.SetNodeValue(rows, "degree", g.values(g.degrees, cfg.IsAmong))
	r.SetNodeValue(rows, "in_degree", g.values(g.inDegrees, cfg.IsAmong))
	return nil
}

// Measure returns a result that has at least the wanted metrics, and computes no costly metric that is not wanted.
// among is Config.Among, which limits only the value degree. Measure fails only if the context ends.
func (g *Graph) Measure(ctx context.Context, wanted []measure.Metric, among []int) (*measure.Result, error) {
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return parallel.Interruptible(ctx, func() (*measure.Result, error) {
		r, q := new(measure.Result), measure.Request{Metrics: wanted}
		if len(g.ids) > 0 {
			g.setDegreeMetrics(r, q, among)
			g.setShapeMetrics(r, q)
		}
		return r, nil
	})
}

// values yields the ID and the value of each node that is included. It calls compute only if somebody iterates.
func (g *Graph) values(compute func() []int, includes func(id int) bool) iter.Seq2[int, float64] {
	return func(yield func(int, float64) bool) {
		for v, value := range compute() {
			if includes(g.ids[v]) && !yield(g.ids[v], float64(value)) {
				return
			}
		}
	}
}

func (g *Graph) setDegreeMetrics(r *measure.Result, q measure.Request, among []int) {
	isAmong := func(id int) bool { return among == nil || idset.InList(among, id) }
	all := func(int) bool { return true }
	r.SetNodeValue(q, "degree", g.values(g.degrees, isAmong))
	r.SetNodeValue(q, "in_degree", g.values(g.inDegrees, all))
	if q.Has("in_degree_sd") {
		r.Set("in_degree_sd", deviationOfCounts(g.inDegrees()))
	}
	r.Set("dead_links", float64(g.deadLinks))
}

// deviationOfCounts returns a standard deviation. Its sums are exact, so the order of the numbers does not matter.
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
func (g *Graph) setShapeMetrics(r *measure.Result, q measure.Request) {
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
		count, largest := g.Components()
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
func (g *Graph) setMetricsOfComplete(r *measure.Result, q measure.Request) {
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

func (g *Graph) setComponents(r *measure.Result, count, largest int) {
	r.Set("components", float64(count))
	r.Set("largest_component", float64(largest)/float64(len(g.ids)))
}
