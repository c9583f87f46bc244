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

// Measure implements protocol.Measurer. A node with subscriptions reports the mean over the meshes of its topics. A
// node without subscriptions reports the mesh for messages without a topic.
func (r *router) Measure(e protocol.Oracle, metric string) float64 {
	hasTopics := len(e.Topics()) > 0
	meshes, members, byzantine := 0, 0, 0
	for _, m := range r.meshes {
		isReported := m.isJoined && (m.topic != "" || !hasTopics)
		if !isReported {
			continue
		}

		meshes++
		members += len(m.peers)
		for _, peer := range m.peers {
			if e.IsByzantine(peer) {
				byzantine++
			}
		}
	}

	_, messages := e.Stored()
	switch metric { // 0/0 is NaN, which means that there is no value
	case meshMetric:
		return float64(members) / float64(meshes)
	case byzantinePeersMetric:
		return float64(byzantine) / float64(meshes)
	case announcedMetric:
		return float64(r.announced) / float64(messages)
	case requestedMetric:
		return float64(r.requested) / float64(messages)
	}
	return math.NaN()
}
