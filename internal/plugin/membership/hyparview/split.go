package hyparview

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// This file finds and repairs a split overlay.
//
// Each connected part of the overlay elects a root (see view.Election), using the heartbeats that peers send each other
// anyway.
//
// Periodically, a node probes a member that is not its peer. If that member has a different root, the two nodes are in
// different parts, and they open a link. In a connected overlay all nodes have the same root, so probes change no view.
//
// Such a link is called a bridge. A bridge may displace another link and so split off another part, but no request
// displaces a bridge. So the set of bridges only grows, and the repair ends, even if few pairs of nodes can reach
// each other.

const (
	// maxExtraBridges is the number of bridges by which an active view may exceed its size.
	maxExtraBridges = 64

	// probesIfLacking is the number of members of the reserve that a node probes at once if it lacks peers.
	probesIfLacking = 4

	// settledCycles is view.ElectionRules.Settled.
	settledCycles = 2

	// maxAnnouncements bounds the changes of the root that a node announces between two heartbeats.
	maxAnnouncements = 8
)

// sendHeartbeats sends a heartbeat to all peers other than except, which may be 0. A heartbeat is an Accept packet
// that lists the node's root.
func (h *hyParView) sendHeartbeats(e gossip.MemberEnv, except gossip.NodeID) {
	// The three parts of the packet point to each other, and share one allocation.
	heartbeat := new(struct {
		control gossip.Control
		members gossip.MemberPacket
		list    [1]gossip.Descriptor
	})
	heartbeat.control.Members = &heartbeat.members
	heartbeat.members.List = heartbeat.list[:]
	heartbeat.list[0] = h.root.Current()

	e.SendToPeers(gossip.Packet{Kind: view.Accept, Control: &heartbeat.control}, except)
}

// receiveHeartbeat handles the root that a peer reports. If the node's root changes, the node tells its other peers at
// once, so that the nodes of a part agree on their root long before settledCycles have passed. This matters after a
// bridge has joined two parts: their nodes have the same root before they could ask for a second bridge.
func (h *hyParView) receiveHeartbeat(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	if len(list) != 1 || !h.active.Has(from) {
		return
	}

	hasNewRoot := h.root.Hear(e, list[0])
	if hasNewRoot && h.announcements < maxAnnouncements {
		h.announcements++
		h.sendHeartbeats(e, from)
	}
}

// probe asks a member whether that member has a different root. A node that lacks peers is more likely to be cut off,
// so it asks several members. probe returns the first of these members, or 0.
func (h *hyParView) probe(e gossip.MemberEnv) gossip.NodeID {
	if !h.root.IsSettled() {
		return 0
	}

	members := []gossip.NodeID{h.NextToProbe(e, h.IsPeer)}
	if h.lacksPeers() {
		for range probesIfLacking - 1 {
			members = append(members, h.NextToProbe(e, h.IsPeer))
		}
		members = append(members, e.DrawSome(&h.passive, 1, 0)...)
	}

	for i, id := range members {
		isRepeated := slices.Contains(members[:i], id)
		if !isRepeated {
			h.root.Probe(e, id)
		}
	}
	return members[0]
}

// receiveAck adds the sender of an Ack to the passive view, and asks it for a bridge if it has a different root.
func (h *hyParView) receiveAck(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	h.addPassive(e, from, view.Descriptors(from), nil)
	if !h.root.DiffersFrom(list) || h.active.Has(from) || h.asked.Has(from) {
		return
	}
	if view.TakeTurn(e, &h.nextBridge, h.cfg.reconnect) {
		h.ask(e, from, bridging)
	}
}
