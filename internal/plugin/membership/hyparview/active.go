package hyparview

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// This file has the steps by which members enter and leave the active view.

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

	if asked, wasAsked := h.asked.Find(from); wasAsked {
		priority := asked.Data.priority
		if h.makeRoom(e, from, priority) {
			h.promote(e, from, priority)
			return
		}
	}

	h.asked.Remove(from)
	e.Signal(from, view.Disconnect)
}

func (h *hyParView) receiveDisconnect(e gossip.MemberEnv, from gossip.NodeID) {
	h.asked.Remove(from)
	if h.demote(e, from) {
		h.evictions++
	}
}

// makeRoom reports whether a member can enter the active view. If the view is full and the priority is above
// IfRoom, it drops a random peer, but never the other end of a bridge.
func (h *hyParView) makeRoom(e gossip.MemberEnv, id gossip.NodeID, priority uint32) bool {
	if len(h.active) < h.cfg.active || h.active.Has(id) {
		return true
	}
	if priority == view.IfRoom {
		return false
	}

	droppable := slices.DeleteFunc(slices.Clone(h.active), func(m view.Entry[peerState]) bool {
		return slices.Contains(h.bridges, m.ID)
	})
	if len(droppable) == 0 {
		return priority == bridging && len(h.active) < h.cfg.active+maxExtraBridges
	}

	dropped := e.DrawOne(&droppable)
	h.demote(e, dropped)
	e.Signal(dropped, view.Disconnect)
	return true
}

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
		h.tries = maxRefusals
	}
	return wasPeer
}

func (h *hyParView) unlink(e gossip.MemberEnv, id gossip.NodeID) bool {
	h.bridges = slices.DeleteFunc(h.bridges, func(peer gossip.NodeID) bool { return peer == id })
	return h.active.Unlink(e, id)
}

// LinkFailed declares a member dead and looks for a replacement. It ignores a node that is in none of the lists,
// because this node has only probed or answered such a node.
func (h *hyParView) LinkFailed(e gossip.MemberEnv, id gossip.NodeID) {
	if h.knows(id) || h.asked.Has(id) {
		h.drop(e, id, gossip.Dead, gossip.LinkLost)
		h.fill(e)
	}
}

func (h *hyParView) drop(e gossip.MemberEnv, id gossip.NodeID, state gossip.MemberState, cause gossip.Cause) {
	h.NoteLost(e, id, state, cause)
	h.asked.Remove(id)
	h.passive.Remove(id)
	if h.unlink(e, id) {
		i := h.Lost.Index(id)
		h.Lost[i].Data.WasPeer = true
	}

	h.tries = maxRefusals
	h.forced = 0
}
