package gossipsub

import (
	"math"

	"gossip/protocol"
)

const (
	meshMetric           = "mesh"
	byzantinePeersMetric = "byzantine_peers"
	byzantineMetric      = "byzantine_fraction"
	announcedMetric      = "announced"
	requestedMetric      = "requested"
)

// Measure implements protocol.Measurer. A node with topics reports the mean of their meshes, and any other the
// mesh of the messages without a topic.
func (r *router) Measure(e protocol.Oracle, metric string) float64 {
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
	_, messages := e.Stored()
	switch metric { // 0/0 is NaN, which means that there is no value
	case meshMetric:
		return float64(places) / float64(meshes)
	case byzantinePeersMetric:
		return float64(byzantine) / float64(meshes)
	case announcedMetric:
		return float64(r.announced) / float64(messages)
	case requestedMetric:
		return float64(r.requested) / float64(messages)
	}
	return math.NaN()
}
