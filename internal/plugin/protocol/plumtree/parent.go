package plumtree

import (
	"gossip/protocol"
)

// parent is the peer that brought the root's newest message first. It got this message earlier, or has a newer one.
// So the links to the parents have no cycle, and connect all nodes to the root.
//
// If many messages of the root spread at once, their duplicates can cut a cycle in several places, and late
// duplicates can cut the link that has repaired this. The tree then has a gap. So while there are several origins,
// a node keeps the link to its parent eager at both ends.
type parent struct {
	peer   protocol.NodeID // 0 at the root
	newest protocol.Key
}

// isAhead reports whether a newer message of the same origin has arrived before this one.
func (p parent) isAhead(key protocol.Key) bool {
	return key.Origin == p.newest.Origin && key.Time < p.newest.Time
}

// keepsEager reports whether the link to a peer must not be pruned.
func (t *plumtree) keepsEager(e protocol.Env, peer protocol.NodeID) bool {
	return peer == t.parent.peer && t.election.isContested(e.Now())
}

// chooseParent adds the link to the tree that brought the first copy of a message of the root.
func (t *plumtree) chooseParent(e protocol.Env, peer protocol.NodeID, key protocol.Key) {
	if t.election.isContested(e.Now()) {
		if t.parent.isAhead(key) {
			return
		}
		if hasMoved := key.Origin == t.parent.newest.Origin && peer != t.parent.peer; hasMoved || t.isLazy(peer) {
			e.Send(peer, protocol.Packet{Kind: Graft}) // it can be lazy at the peer, which only a timeout would undo
		}
	}
	t.parent = parent{peer, key}
	t.setEager(e, peer)
}
