package record

import (
	"slices"

	"gossip/internal/core/wire"
)

// Adopt copies the peers and topics that nodes report, or have saved, into the record. reports has the status of some
// nodes, by ID. What is pending at a node keeps its recorded value.
//
// The record has an edge at both of its ends or at neither. An edge is added if both ends report it, and removed if one
// end lacks it. With a membership, the recorded peers are first contacts, and stay as they are.
func (r *Network) Adopt(reports map[int]*wire.Status) {
	for i, node := range r.Nodes {
		if report := reports[node.ID]; report != nil {
			r.writeTopics(i, node.TopicsAfterPending(report.Topics))
		}
		if !r.HasMembership() {
			r.writePeers(node.ID, r.adoptedPeers(node, reports))
		}
	}
}

// adoptedPeers returns the peers of one node by the rules of Adopt.
func (r *Network) adoptedPeers(node Node, reports map[int]*wire.Status) (peers []wire.Peer) {
	for _, recorded := range r.plainPeers(node) {
		own, isOwnKnown := r.reportedPeer(reports, node.ID, recorded.ID)
		other, isOtherKnown := r.reportedPeer(reports, recorded.ID, node.ID)

		isRemoved := (isOwnKnown && own == nil) || (isOtherKnown && other == nil)
		isMutual := own != nil && other != nil // the next loop adds such a peer, with its current weight
		if !isRemoved && !isMutual {
			peers = append(peers, recorded)
		}
	}

	if reports[node.ID] == nil {
		return peers
	}
	for _, own := range reports[node.ID].Peers {
		other, _ := r.reportedPeer(reports, own.ID, node.ID)
		if other == nil || node.Pending.HasPeer(own.ID) {
			continue
		}

		weight := max(own.Weight, other.Weight) // an edge has one weight, even if a client has set two
		peers = append(peers, wire.Peer{ID: own.ID, Weight: weight, Direction: own.Direction})
	}
	return peers
}

// reportedPeer returns a peer as the node id reports it, or nil if the node lacks that peer. isKnown is false if the
// node has no report, or if a change of that peer is pending.
func (r *Network) reportedPeer(reports map[int]*wire.Status, id, peerID int) (_ *wire.Peer, isKnown bool) {
	report := reports[id]
	if report == nil || r.PendingOf(id).HasPeer(peerID) {
		return nil, false
	}

	i, found := slices.BinarySearchFunc(report.Peers, peerID, func(p wire.PeerStatus, id int) int { return p.ID - id })
	if !found {
		return nil, true
	}
	return &report.Peers[i].Peer, true
}
