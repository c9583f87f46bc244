package gossip

import "slices"

// rings chooses a few peers from all members. Each ring orders the members by another hash of their ids, and
// a node links with the next one on either side. So nodes with equal lists choose each other, and one ring
// alone connects all of them.
//
// A node passes over a member to which it gets no link. So the rings close long before the dead are declared.
type rings struct {
	living      *memberList
	nearest     []ringNeighbor // two for each ring
	peers       view           // those of nearest that have chosen this node, too
	unreachable []NodeID
}

type ringNeighbor struct {
	id       NodeID // 0 if the node is alone
	distance uint64
	asked    bool // in this period
}

func (r *rings) wants(id NodeID) bool {
	return slices.ContainsFunc(r.nearest, func(near ringNeighbor) bool { return near.id == id })
}

func (r *rings) lacks(near ringNeighbor) bool { return near.id != 0 && !r.peers.has(near.id) }

func (r *rings) complete() bool { return !slices.ContainsFunc(r.nearest, r.lacks) }

// consider takes a member wherever it is nearer than the one so far.
func (r *rings) consider(n *Node, id NodeID) {
	for i := 0; i < len(r.nearest); i += 2 {
		ahead := Scramble(uint64(i)<<32|uint64(id)) - Scramble(uint64(i)<<32|uint64(n.id))
		for side, distance := range [...]uint64{ahead, -ahead} {
			near := &r.nearest[i+side]
			if (near.id == 0 || distance < near.distance) && r.isUsable(id) {
				*near = ringNeighbor{id: id, distance: distance}
			}
		}
	}
}

func (r *rings) isUsable(id NodeID) bool {
	return r.living.lives(id) && !slices.Contains(r.unreachable, id)
}

// rebuild finds the nearest members anew, where they cannot be used.
func (r *rings) rebuild(n *Node) {
	for i, near := range r.nearest {
		if !r.isUsable(near.id) {
			r.nearest[i] = ringNeighbor{}
		}
	}
	if hasGap := r.wants(0); hasGap {
		for position := range r.living.size() {
			r.consider(n, r.living.idAt(position))
		}
	}
	r.relink(n)
}

// update is called when a member has changed.
func (r *rings) update(n *Node, id NodeID) {
	if !r.living.lives(id) {
		r.unreachable = without(r.unreachable, id)
	}
	r.consider(n, id)
	r.rebuild(n)
}

// relink makes the peers follow the rings.
func (r *rings) relink(n *Node) {
	for _, peer := range slices.Backward(r.peers) {
		if !r.wants(peer.ID) {
			r.peers.unlink(n, peer.ID)
			n.signal(Disconnect, peer.ID)
		}
	}
	for i, near := range r.nearest {
		if r.lacks(near) && !near.asked {
			r.nearest[i].asked = true
			n.signal(Neighbor, near.id)
		}
	}
}

// retry asks again those that have refused or were not reached.
func (r *rings) retry(n *Node) {
	for i := range r.nearest {
		r.nearest[i].asked = false
	}
	r.relink(n)
	for _, id := range r.unreachable {
		n.signal(Neighbor, id)
	}
}

func (r *rings) linkFailed(n *Node, id NodeID) {
	if r.wants(id) {
		r.unreachable = append(r.unreachable, id)
		r.peers.unlink(n, id)
		r.rebuild(n)
	}
}

func (r *rings) receive(n *Node, from NodeID, kind PacketKind) {
	if kind != Neighbor && kind != Accept && kind != Disconnect {
		return
	}
	r.unreachable = without(r.unreachable, from)
	r.consider(n, from)
	switch {
	case kind == Disconnect:
		r.peers.unlink(n, from)
	case !r.wants(from):
		n.signal(Disconnect, from)
	case kind == Neighbor:
		n.signal(Accept, from) // before all that the protocol sends
		r.peers.link(n, from)
	case !r.peers.has(from):
		r.peers.link(n, from)
	}
	r.relink(n)
}
