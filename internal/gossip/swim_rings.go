package gossip

import "slices"

// rings chooses a few peers from all members. Each ring orders the members by another hash of their ids, and
// a node links with the next one on either side. So nodes with equal lists choose each other, and one ring
// alone connects all of them.
//
// A node skips a member to which it gets no link, or that is silent. So the rings close long before the
// dead are declared. The next member may have a nearer neighbor; it accepts an urgent request all the same.
type rings struct {
	living      *memberList
	reach       *reach
	nearest     []ringNeighbor // two for each ring
	bridges     []bridge
	peers       view
	watches     []watch  // one for each peer
	unreachable []NodeID // the link to them has failed
}

type ringNeighbor struct {
	id       NodeID // 0 if the node is alone
	asked    bool   // in this period
	isUrgent bool   // it was asked in vain in an earlier period
	distance uint64
}

func ringPosition(ring int, id NodeID) uint64 { return Scramble(uint64(2*ring)<<32 | uint64(id)) }

func (r *rings) isNearest(id NodeID) bool {
	return slices.ContainsFunc(r.nearest, func(near ringNeighbor) bool { return near.id == id })
}

func (r *rings) wants(id NodeID) bool {
	i := r.findBridge(id)
	return r.isNearest(id) || i >= 0 && r.bridges[i].isNeeded && r.isUsable(id)
}

func (r *rings) lacks(near ringNeighbor) bool { return near.id != 0 && !r.peers.has(near.id) }

func (r *rings) complete() bool { return !slices.ContainsFunc(r.nearest, r.lacks) }

// consider takes a member wherever it is nearer than the one so far.
func (r *rings) consider(n *Node, id NodeID) {
	for ring := range len(r.nearest) / 2 {
		ahead := ringPosition(ring, id) - ringPosition(ring, n.id)
		for side, distance := range [...]uint64{ahead, -ahead} {
			near := &r.nearest[2*ring+side]
			if (near.id == 0 || distance < near.distance) && r.isUsable(id) {
				*near = ringNeighbor{id: id, distance: distance}
			}
		}
	}
}

func (r *rings) isUsable(id NodeID) bool {
	return r.living.lives(id) && !slices.Contains(r.unreachable, id) && !r.reach.isSilent(id)
}

// rebuild finds the nearest members anew, where they cannot be used.
func (r *rings) rebuild(n *Node) {
	for i, near := range r.nearest {
		if !r.isUsable(near.id) {
			r.nearest[i] = ringNeighbor{}
		}
	}
	if hasGap := r.isNearest(0); hasGap {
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

// relink makes the peers follow the rings. A peer that still wants a link that the node drops asks again.
func (r *rings) relink(n *Node) {
	for i, w := range slices.Backward(r.watches) {
		switch {
		case r.wants(w.id):
			r.watches[i].isInbound = false
		case !w.isInbound || !r.isUsable(w.id):
			r.unlink(n, w.id)
			n.signal(Disconnect, w.id)
		}
	}
	for i, near := range r.nearest {
		if r.lacks(near) && !near.asked {
			r.nearest[i].asked = true
			r.ask(n, near)
		}
	}
	r.askForBridges(n)
}

func (r *rings) ask(n *Node, near ringNeighbor) {
	r.reach.check(n, near.id)
	if near.isUrgent || len(r.reach.silent) > 0 {
		n.sendMembers(Neighbor, near.id, MemberPacket{Number: urgent})
	} else {
		n.signal(Neighbor, near.id)
	}
}

// retry asks again those that have refused or were not reached.
func (r *rings) retry(n *Node) {
	for i, near := range r.nearest {
		r.nearest[i].isUrgent, r.nearest[i].asked = near.asked && r.lacks(near), false
	}
	for i := range r.bridges {
		r.bridges[i].asked = false
	}
	r.relink(n)
	for _, id := range r.unreachable {
		n.signal(Neighbor, id)
	}
	r.checkQuietPeers(n)
}

// link adds a peer, or renews its link. It is not known yet that packets reach the peer.
func (r *rings) link(n *Node, id NodeID) {
	if !r.peers.has(id) {
		r.watches = append(r.watches, watch{id: id, isInbound: !r.wants(id), sentAt: n.now()})
	}
	r.peers.link(n, id)
}

func (r *rings) unlink(n *Node, id NodeID) {
	r.watches = slices.DeleteFunc(r.watches, func(w watch) bool { return w.id == id })
	r.peers.unlink(n, id)
}

func (r *rings) linkFailed(n *Node, id NodeID) {
	r.unlink(n, id)
	if r.wants(id) {
		r.unreachable = append(r.unreachable, id)
		r.rebuild(n)
	}
}

// receive handles a Neighbor, an Accept or a Disconnect.
func (r *rings) receive(n *Node, from NodeID, kind PacketKind, p *MemberPacket) {
	r.unreachable = without(r.unreachable, from)
	r.consider(n, from)
	switch {
	case kind == Disconnect:
		r.noteRefusal(n, from)
		r.unlink(n, from)
	case kind == Neighbor && (r.wants(from) || p.Number == urgent && r.isUsable(from)):
		n.signal(Accept, from) // before all that the protocol sends
		r.link(n, from)
	case kind == Accept && r.peers.has(from):
	case kind == Accept && r.wants(from):
		r.link(n, from)
		r.noteHeard(n, from)
	default:
		r.unlink(n, from)
		n.signal(Disconnect, from)
	}
	r.relink(n)
}
