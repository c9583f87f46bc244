package sim

import (
	"context"

	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/model/measure/peergraph"
)

// graphMeter reads the graph of the peers of a simulation, and keeps the last sample of its metrics.
type graphMeter struct {
	sim *simulation
	ctx context.Context // the context of the run; one measurement can take many seconds

	sample  *measure.Result  // the metrics of the last sample; nil before the first
	sampled *peergraph.Graph // the graph of that sample
	applied int              // faults.applied at that sample
}

func (m *graphMeter) prepare(ctx context.Context, s *simulation) { *m = graphMeter{sim: s, ctx: ctx} }

// setGraphMetrics sets the metrics of the graph at the end of the run.
func (s *simulation) setGraphMetrics(r *measure.Result) {
	switch {
	case !s.cfg.MeasuresGraph():
	case s.graph.sample != nil && !s.cfg.Protocol.HasOverlay(): // the samples have all metrics that the end needs
		s.sampleGraphMetrics(r)
	default:
		_ = s.graph.read().SetMetrics(s.graph.ctx, r, s.cfg) // the run checks its context
	}
}

// sampleGraphMetrics sets the requested metrics of the graph. It computes them only if the graph has changed since the
// last sample.
func (s *simulation) sampleGraphMetrics(r *measure.Result) {
	m := &s.graph
	wanted := s.cfg.RequestedGraphMetrics()
	hasSameFaults := m.sample != nil && m.applied == s.faults.applied
	if hasSameFaults && !s.members.on { // only faults change the graph of static peers
		r.CopyMetrics(wanted, m.sample)
		return
	}

	g := m.read()
	if !hasSameFaults || !g.HasSameLinks(m.sampled) {
		sample, err := g.Measure(m.ctx, wanted, s.cfg.Among)
		if err != nil {
			return // the run checks its context
		}
		m.sample, m.sampled = sample, g
		m.applied = s.faults.applied
	}
	r.CopyMetrics(wanted, m.sample)
}

// read returns the current graph. It returns a graph without nodes, which has no metrics, instead of one that exceeds
// MaxUnequalViews.
func (m *graphMeter) read() *peergraph.Graph {
	s := m.sim
	applied := s.cfg.Faults[:s.faults.applied]
	live := make([]int, 0, s.faults.live)
	for i := range s.n {
		if !s.faults.down(uint32(i)) {
			live = append(live, i+1)
		}
	}

	if !s.members.on && s.peers.isComplete {
		return peergraph.Complete(live, 0, applied) // static peers have no metric dead_links
	}
	if s.members.on && !s.cfg.Protocol.HasOverlay() {
		if deadLinks, isComplete := m.checkFullViews(live); isComplete {
			return peergraph.Complete(live, deadLinks, applied)
		}
		if len(live) > peergraph.MaxUnequalViews {
			live = nil
		}
	}
	return peergraph.New(live, m.peerReader(), applied)
}

// peerReader returns a function that lists the IDs of a node's peers. Once the run is canceled, it lists none.
func (m *graphMeter) peerReader() func(id int) []int {
	s := m.sim
	var ids []int
	return func(id int) []int {
		ids = ids[:0]
		switch {
		case m.ctx.Err() != nil:
		case s.members.on:
			peers := s.nodes[id-1].Peers()
			for k := range peers.Len() {
				ids = append(ids, int(peers.At(k)))
			}
		default: // the topology has the same peers as the nodes, in much less memory
			neighbors := s.cfg.Graph.Neighbors(id - 1)
			for k := range neighbors.Len() {
				ids = append(ids, neighbors.At(k)+1)
			}
		}
		return ids
	}
}

// checkFullViews reports whether each live node has all others as peers. If so, it also returns the number of links to
// crashed peers. It asks the nodes only about the crashed nodes, so it need not visit all pairs.
func (m *graphMeter) checkFullViews(live []int) (deadLinks int, isComplete bool) {
	s := m.sim
	var crashed []gossip.NodeID
	for i := range uint32(s.n) {
		if s.faults.down(i) {
			crashed = append(crashed, gossip.NodeID(i+1))
		}
	}

	for _, id := range live {
		node := &s.nodes[id-1]
		livePeers := node.Peers().Len()
		for _, other := range crashed {
			if node.IsPeer(other) {
				livePeers--
				deadLinks++
			}
		}
		if livePeers < len(live)-1 || m.ctx.Err() != nil {
			return 0, false
		}
	}
	return deadLinks, true
}
