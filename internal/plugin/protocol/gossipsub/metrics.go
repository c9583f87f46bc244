package gossipsub

import (
	"math"

	"gossip/internal/core/gossip"
)

const (
	meshMetric           = "gossipsub_mesh"
	byzantinePeersMetric = "gossipsub_byzantine_peers"
	byzantineMetric      = "gossipsub_byzantine_fraction"
	announcedMetric      = "gossipsub_announced"
	requestedMetric      = "gossipsub_requested"
)

// Measure implements gossip.Measurer. A node with topics reports the mean of their meshes, and any other the
// mesh of the messages without a topic.
func (r *router) Measure(e *gossip.Env, metric string) float64 {
	meshes, places, byzantine := 0, 0, 0
	for _, m := range r.meshes {
		if !m.isJoined || m.topic == "" && len(e.Topics()) > 0 {
			continue
		}
		meshes, places = meshes+1, places+len(m.peers)
		for _, peer := range m.peers {
			if e.IsByzantine(peer) {
				byzantine++
			}
		}
	}
	switch metric { // 0/0 is NaN, which means that there is no value
	case meshMetric:
		return float64(places) / float64(meshes)
	case byzantinePeersMetric:
		return float64(byzantine) / float64(meshes)
	case byzantineMetric:
		return float64(byzantine) / float64(places)
	case announcedMetric:
		return float64(r.announced) / float64(e.Store().End())
	case requestedMetric:
		return float64(r.requested) / float64(e.Store().End())
	}
	return math.NaN()
}
