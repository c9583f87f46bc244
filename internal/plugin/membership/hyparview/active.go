package hyparview

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// This file has the steps by which members enter and leave the active view.

// receiveNeighbor accepts or refuses a request to become a peer. If the sender is joining the network, the node also
// announces the sender to its other peers.
func (h *hyParView) receiveNeighbor(e gossip.MemberEnv, from gossip.NodeID, priority uint32) {
	if !h.makeRoom(e, from, priority) {
		e.Signal(from, view.Disconnect)
		return
	}

	e.Signal(from, view.Accept) // the Accept must precede the packets that the protocol sends on the link
	h.promote(e, from, priority)
	if priority != joining {
		return
	}

	for _, peer := range h.active {
		if peer.ID != from {
			e.SendMembers(peer.ID, ForwardJoin,
				gossip.MemberPacket{List: view.Descriptors(from), Number: h.cfg.activeWalk})
		}
	}
}

func (h *hyParView) receiveAccept(e gossip.MemberEnv, from gossip.NodeID) {
	if h.active.Has(from) {
		return // the Accept is a heartbeat
	}

	request, wasAsked := h.asked.Find(from)
	if !wasAsked {
		e.Signal(from, view.Disconnect)
		return
	}

	priority := request.Data.priority
	if h.makeRoom(e, from, priority) {
		h.promote(e, from, priority)
	} else {
		h.asked.Remove(from)
		e.Signal(from, view.Disconnect)
	}
}

func (h *hyParView) receiveDisconnect(e gossip.MemberEnv, from gossip.NodeID) {
	h.asked.Remove(from)
	if wasPeer := h.demote(e, from); wasPeer {
		h.evictions++
	}
}

// makeRoom tries to make room for a member in the active view, and reports whether the member can enter. If the view is
// full and the priority is above IfRoom, it drops a random peer, but never the other end of a bridge; see split.go.
func (h *hyParView) makeRoom(e gossip.MemberEnv, id gossip.NodeID, priority uint32) bool {
	if len(h.active) < h.cfg.activeSize || h.active.Has(id) {
		return true
	}
	if priority == view.IfRoom {
		return false
	}

	droppable := slices.DeleteFunc(slices.Clone(h.active), func(m view.Entry[peerState]) bool {
		return slices.Contains(h.bridges, m.ID)
	})
	if len(droppable) == 0 {
		// All links are bridges. Only another bridge may make the view exceed its size.
		return priority == bridging && len(h.active) < h.cfg.activeSize+maxExtraBridges
	}

	dropped := e.DrawOne(&droppable)
	h.demote(e, dropped)
	e.Signal(dropped, view.Disconnect)
	return true
}

// promote makes a member a peer. The priority is that of the Neighbor request that has led to the link.
func (h *hyParView) promote(e gossip.MemberEnv, id gossip.NodeID, priority uint32) {
	h.asked.Remove(id)
	h.passive.Remove(id)
	h.active.Link(e, id)
	if priority == bridging && !slices.Contains(h.bridges, id) {
		h.bridges = append(h.bridges, id)
	}
}

// demote moves a member from the active view to the passive one, and reports whether it was a peer.
func (h *hyParView) demote(e gossip.MemberEnv, id gossip.NodeID) bool {
	wasPeer := h.unlink(e, id)
	if wasPeer {
		h.addPassive(e, id, view.Descriptors(id), nil)
		h.triesLeft = maxTries // a new search for peers begins
	}
	return wasPeer
}

// unlink removes a member from the active view, and reports whether it was a peer.
func (h *hyParView) unlink(e gossip.MemberEnv, id gossip.NodeID) bool {
	h.bridges = slices.DeleteFunc(h.bridges, func(peer gossip.NodeID) bool { return peer == id })
	return h.active.Unlink(e, id)
}

// LinkFailed declares a member dead and looks for a replacement. It ignores a node that this node neither knows nor has
// asked to become a peer: the link to such a node has served only for a probe or a reply.
func (h *hyParView) LinkFailed(e gossip.MemberEnv, id gossip.NodeID) {
	if h.knows(id) || h.asked.Has(id) {
		h.drop(e, id, gossip.Dead, gossip.LinkLost)
		h.fill(e)
	}
}

// drop moves a member that is gone to the lost members, and resets the limits of the search for peers.
func (h *hyParView) drop(e gossip.MemberEnv, id gossip.NodeID, state gossip.MemberState, cause gossip.Cause) {
	h.NoteLost(e, id, state, cause)
	h.asked.Remove(id)
	h.passive.Remove(id)
	if wasPeer := h.unlink(e, id); wasPeer {
		i := h.Lost.Index(id)
		h.Lost[i].Data.WasPeer = true
	}

	h.triesLeft = maxTries
	h.urgentSent = 0
}
