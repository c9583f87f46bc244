package sim

import (
	"iter"

	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
)

// This file reads the values of simulated nodes. The values that concern messages are in finish_spread.go, and the
// degrees are among the metrics of the graph.

// valuesOf yields the ID and the value of each live honest node that has a value, and that the metrics count.
func (s *simulation) valuesOf(read func(i int) (value float64, exists bool)) iter.Seq2[int, float64] {
	return func(yield func(int, float64) bool) {
		for i := range s.nodes {
			if !s.isLiveHonest(i) || !s.audience.isAmong(uint32(i)) {
				continue
			}
			value, exists := read(i)
			if exists && !yield(i+1, value) {
				return
			}
		}
	}
}

// setLoadMetrics sets the metrics of what single nodes have sent and received.
func (s *simulation) setLoadMetrics(r *measure.Result) {
	t, q := &s.tally, s.cfg.Request
	r.Set("max_load", float64(t.maxLoad()))
	r.SetNodeValue(q, "load", s.valuesOf(func(i int) (float64, bool) { return float64(t.load(i)), true }))
	r.SetNodeValue(q, "sent_bytes", s.valuesOf(func(i int) (float64, bool) {
		return float64(t.details.sentBytes[i]), s.countsAllBytes()
	}))
}

// setMeasurements sets the metrics that the protocol and the membership define.
func (s *simulation) setMeasurements(r *measure.Result) {
	if s.cfg.MeasuresRows() {
		r.SetMeasurements(s.cfg.Request, s.measurements)
		s.cfg.DropUnmeasured(r)
	}
}

// viewAccuracy returns the view_accuracy of the node with index i.
func (s *simulation) viewAccuracy(i int) (accuracy float64, exists bool) {
	isLive := func(id gossip.NodeID) bool { return !s.faults.down(uint32(id - 1)) }
	node := &s.nodes[i]

	var view measure.View
	if !s.cfg.Protocol.Membership().FullView {
		peers := node.Peers()
		for k := range peers.Len() {
			view.Add(isLive(peers.At(k)))
		}
		return view.PartialAccuracy()
	}

	for m := range node.Members() {
		if !m.State.Gone() && int(m.ID) != i+1 {
			view.Add(isLive(m.ID))
		}
	}
	return view.FullAccuracy(s.faults.live), true
}

// measurements yields the ID and the measurements of each live node that the metrics count.
func (s *simulation) measurements(yield func(int, map[string]float64) bool) {
	for i := range s.nodes {
		if !s.isLiveHonest(i) || !s.audience.measures(uint32(i)) {
			continue
		}
		if !yield(i+1, s.nodes[i].Measurements()) {
			return
		}
	}
}
