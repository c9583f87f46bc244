package gossip

import "slices"

// How members enter and leave the active view of HyParView.

func (h *hyParView) receiveNeighbor(n *Node, from NodeID, priority uint32) {
	if !h.makeRoom(n, from, priority) {
		n.signal(Disconnect, from)
		return
	}
	n.signal(Accept, from) // before all that the protocol sends
	h.promote(n, from, priority)
	for _, peer := range h.active {
		if priority == joining && peer.ID != from {
			n.sendMembers(ForwardJoin, peer.ID,
				MemberPacket{List: descriptors(from), Number: h.cfg.activeWalk})
		}
	}
}

func (h *hyParView) receiveAccept(n *Node, from NodeID) {
	switch request, wasAsked := findMember(from, h.asked); {
	case h.active.has(from):
	case wasAsked && h.makeRoom(n, from, request.Number):
		h.promote(n, from, request.Number)
	default:
		h.asked.remove(from)
		n.signal(Disconnect, from)
	}
}

func (h *hyParView) receiveDisconnect(n *Node, from NodeID) {
	h.asked.remove(from)
	if h.demote(n, from) {
		h.evictions++
	}
}

// makeRoom reports whether a member can be a peer. If that is urgent, a random other one has to go, but not
// the other end of a bridge.
func (h *hyParView) makeRoom(n *Node, id NodeID, priority uint32) bool {
	if len(h.active) < h.cfg.active || h.active.has(id) {
		return true
	}
	if priority == ifRoom {
		return false
	}
	others := slices.DeleteFunc(slices.Clone(h.active), func(m Member) bool {
		return slices.Contains(h.bridges, m.ID)
	})
	if len(others) == 0 {
		return priority == bridging && len(h.active) < h.cfg.active+maxExtraBridges
	}
	other := drawOne(n, &others)
	h.demote(n, other)
	n.signal(Disconnect, other)
	return true
}

func (h *hyParView) promote(n *Node, id NodeID, priority uint32) {
	h.asked.remove(id)
	h.passive.remove(id)
	h.active.link(n, id)
	if priority == bridging && !slices.Contains(h.bridges, id) {
		h.bridges = append(h.bridges, id)
	}
}

// demote moves a member from the active view to the passive one, and reports whether it was a peer.
func (h *hyParView) demote(n *Node, id NodeID) bool {
	wasPeer := h.unlink(n, id)
	if wasPeer {
		h.addPassive(n, id, descriptors(id), nil)
		h.tries = maxRefusals
	}
	return wasPeer
}

func (h *hyParView) unlink(n *Node, id NodeID) bool {
	h.bridges = slices.DeleteFunc(h.bridges, func(peer NodeID) bool { return peer == id })
	return h.active.unlink(n, id)
}

// linkFailed ignores a node that was only probed or answered: it is in no view.
func (h *hyParView) linkFailed(n *Node, id NodeID) {
	if _, known := h.member(id); known || h.asked.has(id) {
		h.drop(n, id, Dead, LinkLost)
		h.fill(n)
	}
}

func (h *hyParView) drop(n *Node, id NodeID, state MemberState, cause Cause) {
	h.noteLost(n, id, state, cause)
	h.asked.remove(id)
	h.passive.remove(id)
	if h.unlink(n, id) {
		h.lost[h.lost.index(id)].Number = formerPeer
	}
	h.tries, h.forced = maxRefusals, 0
}
