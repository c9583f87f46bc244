package plumtree

import (
	"gossip/protocol"
)

// parent is the peer that delivered the first copy of the root's newest message. A parent is always ahead of its child:
// it received that message earlier, or has a newer message by now. So the links to the parents form no cycle, and
// connect all nodes to the root.
//
// While there are several origins, a node keeps the link to its parent eager at both ends. This prevents two kinds of
// gaps in the tree. If many messages of the root spread at once, their duplicates can prune several links of one cycle.
// And late duplicates can prune a link that was just grafted as a repair.
type parent struct {
	peer   protocol.NodeID // 0 at the root
	newest protocol.Key    // the root's newest message
}

// isAhead reports whether the node already has a newer message than key from the same origin.
func (p parent) isAhead(key protocol.Key) bool {
	return key.Origin == p.newest.Origin && key.Time < p.newest.Time
}

// keepsEager reports whether the link to a peer must not be pruned.
func (t *plumtree) keepsEager(e protocol.Env, peer protocol.NodeID) bool {
	return peer == t.parent.peer && t.election.isContested(e.Now())
}

// chooseParent is called when a peer delivers the first copy of a message of the root. It makes the peer the parent,
// and adds their link to the tree. While there are several origins, it ignores a message that arrives after a
// newer one.
func (t *plumtree) chooseParent(e protocol.Env, peer protocol.NodeID, key protocol.Key) {
	if t.election.isContested(e.Now()) {
		if t.parent.isAhead(key) {
			return
		}

		// The link may be lazy at the peer's end. Without this GRAFT, only a timeout would make it eager again.
		isNewParent := key.Origin == t.parent.newest.Origin && peer != t.parent.peer
		if isNewParent || t.isLazy(peer) {
			e.Send(peer, protocol.Packet{Kind: Graft})
		}
	}

	t.parent = parent{peer: peer, newest: key}
	t.setEager(e, peer)
}
