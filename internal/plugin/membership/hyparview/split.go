package hyparview

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// This file finds and repairs a split overlay.
//
// Each connected part of the overlay elects the node with the lowest ID as its root, using the heartbeats that peers
// send each other anyway. A heartbeat names the sender's root and the latest beat of that root. The beat is a number
// that the root raises in each cycle, to show that it is still reachable.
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

	// settledCycles is the number of cycles for which a node's root must stay the same before the node compares its
	// root with the roots of other nodes.
	settledCycles = 2

	// maxAnnouncements bounds the changes of the root that a node announces between two heartbeats.
	maxAnnouncements = 8

	// A node remembers up to maxExpired roots that fell silent, so that it does not adopt them again from old
	// heartbeats. It keeps each root for expiredCycles + config.silence cycles, which is long enough for the last beat
	// of that root to cross any overlay.
	maxExpired    = 8
	expiredCycles = 32
)

// rootElection is what a node knows of the root of its part of the overlay.
type rootElection struct {
	// current is the root. Its Number is the root's latest beat, which is the root's clock time in cycles, and may
	// wrap around.
	current gossip.Descriptor

	silentCycles  uint32                 // the number of cycles since the last new beat
	stableCycles  uint32                 // the number of cycles since the root changed, up to settledCycles
	announcements int                    // the number of changes of the root that the node has announced in this cycle
	expired       view.List[expiredRoot] // the roots that fell silent, oldest first
}

// expiredRoot is what a node remembers about a root that fell silent.
type expiredRoot struct {
	lastBeat uint32
}

// claim makes the node its own root, with a new beat.
func (r *rootElection) claim(e gossip.MemberEnv, cfg *config) {
	beat := uint32(e.Now() / cfg.interval)
	r.adopt(gossip.Descriptor{ID: e.ID(), Number: beat})
}

// adopt stores a root with its beat, and reports whether the root is a different node than before.
func (r *rootElection) adopt(root gossip.Descriptor) (changed bool) {
	changed = root.ID != r.current.ID
	if changed {
		r.stableCycles = 0
	}
	r.current = gossip.Descriptor{ID: root.ID, Number: root.Number}
	r.silentCycles = 0
	return changed
}

// cycle renews the beat if the node is the root, and otherwise gives up a root whose beats have stopped.
func (r *rootElection) cycle(e gossip.MemberEnv, cfg *config) {
	r.stableCycles = min(r.stableCycles+1, settledCycles)
	r.silentCycles++
	r.announcements = 0

	memory := time.Duration(expiredCycles+cfg.silence) * cfg.interval
	r.expired = slices.DeleteFunc(r.expired, func(m view.Entry[expiredRoot]) bool { return e.Now()-m.Since > memory })

	switch {
	case r.current.ID == e.ID():
		r.claim(e, cfg)
	case r.silentCycles > cfg.silence:
		r.expireCurrent(e)
		r.claim(e, cfg)
	}
}

// expireCurrent adds the current root to the expired roots, and forgets the oldest of them if there are too many.
func (r *rootElection) expireCurrent(e gossip.MemberEnv) {
	r.expired.Remove(r.current.ID)
	excess := max(len(r.expired)+1-maxExpired, 0)
	r.expired = append(r.expired[excess:], view.Entry[expiredRoot]{
		ID:    r.current.ID,
		Data:  expiredRoot{lastBeat: r.current.Number},
		Since: e.Now(),
	})
}

// hear handles the root that a peer reports. The node adopts a root with a lower ID than its current root, and a later
// beat of its current root. It ignores stale reports, and reports that name the node itself. hear returns true if the
// root is now a different node.
func (r *rootElection) hear(e gossip.MemberEnv, root gossip.Descriptor) bool {
	isBetter := root.ID < r.current.ID || (root.ID == r.current.ID && isLaterBeat(root.Number, r.current.Number))
	if !isBetter || root.ID == e.ID() || r.hasExpired(root) {
		return false
	}
	return r.adopt(root)
}

// hasExpired reports whether a report of a root is stale: the node has given up that root, and the report has no later
// beat than the node knew then.
func (r *rootElection) hasExpired(root gossip.Descriptor) bool {
	m, found := r.expired.Find(root.ID)
	return found && !isLaterBeat(root.Number, m.Data.lastBeat)
}

// isLaterBeat reports whether beat a is later than beat b, allowing for wraparound.
func isLaterBeat(a, b uint32) bool { return int32(a-b) > 0 }

// differsFrom reports whether the root of another node shows a split, and not just an election that is under way. The
// list is that of a Ping or an Ack, whose only entry is the sender's root.
func (r *rootElection) differsFrom(list []gossip.Descriptor) bool {
	if len(list) != 1 || !r.isSettled() {
		return false
	}
	other := list[0]
	return other.ID != r.current.ID && !r.hasExpired(other)
}

func (r *rootElection) isSettled() bool { return r.stableCycles == settledCycles }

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
	heartbeat.list[0] = h.root.current

	e.SendToPeers(gossip.Packet{Kind: view.Accept, Control: &heartbeat.control}, except)
}

// receiveHeartbeat handles the root that a peer reports. If the node's root changes, the node tells its other peers at
// once, so that the nodes of a part agree on their root long before settledCycles have passed. This matters after a
// bridge has joined two parts: their nodes have the same root before they could ask for a second bridge.
func (h *hyParView) receiveHeartbeat(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	if len(list) != 1 || !h.active.Has(from) {
		return
	}

	hasNewRoot := h.root.hear(e, list[0])
	if hasNewRoot && h.root.announcements < maxAnnouncements {
		h.root.announcements++
		h.sendHeartbeats(e, from)
	}
}

// probe asks a member whether that member has a different root. A node that lacks peers is more likely to be cut off,
// so it asks several members. probe returns the first of these members, or 0.
func (h *hyParView) probe(e gossip.MemberEnv) gossip.NodeID {
	if !h.root.isSettled() {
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
		if id != 0 && !isRepeated {
			e.SendMembers(id, view.Ping,
				gossip.MemberPacket{List: []gossip.Descriptor{h.root.current}, Datagram: true})
		}
	}
	return members[0]
}

// answerProbe answers a Ping. If the Ping names a root, the node answers only if its own root differs. The prober is
// the one that then asks for the bridge, since only the reply shows that packets arrive in both directions.
func (h *hyParView) answerProbe(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	switch {
	case len(list) == 0: // the sender verifies that this node exists
		e.SendMembers(from, view.Ack, gossip.MemberPacket{Datagram: true})
	case h.root.differsFrom(list):
		e.SendMembers(from, view.Ack,
			gossip.MemberPacket{List: []gossip.Descriptor{h.root.current}, Datagram: true})
	}
}

// receiveAck adds the sender of an Ack to the passive view, and asks it for a bridge if it has a different root.
func (h *hyParView) receiveAck(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	h.addPassive(e, from, view.Descriptors(from), nil)
	if !h.root.differsFrom(list) || h.active.Has(from) || h.asked.Has(from) {
		return
	}
	if view.TakeTurn(e, &h.nextBridge, h.cfg.reconnect) {
		h.ask(e, from, bridging)
	}
}
