package swim

import (
	"slices"

	"gossip/internal/gossip"
	"gossip/internal/membership/view"
)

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
	peers       view.List[view.NoData]
	watches     []watch         // one for each peer
	unreachable []gossip.NodeID // the link to them has failed
}

type ringNeighbor struct {
	id       gossip.NodeID // 0 if the node is alone
	asked    bool          // in this period
	isUrgent bool          // it was asked in vain in an earlier period
	distance uint64
}

func ringPosition(ring int, id gossip.NodeID) uint64 {
	return gossip.Scramble(uint64(2*ring)<<32 | uint64(id))
}

func (r *rings) isNearest(id gossip.NodeID) bool {
	return slices.ContainsFunc(r.nearest, func(near ringNeighbor) bool { return near.id == id })
}

func (r *rings) wants(id gossip.NodeID) bool {
	i := r.findBridge(id)
	return r.isNearest(id) || i >= 0 && r.bridges[i].isNeeded && r.isUsable(id)
}

func (r *rings) lacks(near ringNeighbor) bool { return near.id != 0 && !r.peers.Has(near.id) }

func (r *rings) complete() bool { return !slices.ContainsFunc(r.nearest, r.lacks) }

// consider takes a member wherever it is nearer than the one so far.
func (r *rings) consider(e gossip.MemberEnv, id gossip.NodeID) {
	for ring := range len(r.nearest) / 2 {
		ahead := ringPosition(ring, id) - ringPosition(ring, e.ID())
		for side, distance := range [...]uint64{ahead, -ahead} {
			near := &r.nearest[2*ring+side]
			if (near.id == 0 || distance < near.distance) && r.isUsable(id) {
				*near = ringNeighbor{id: id, distance: distance}
			}
		}
	}
}

func (r *rings) isUsable(id gossip.NodeID) bool {
	return r.living.lives(id) && !slices.Contains(r.unreachable, id) && !r.reach.isSilent(id)
}

// rebuild finds the nearest members anew, where they cannot be used.
func (r *rings) rebuild(e gossip.MemberEnv) {
	for i, near := range r.nearest {
		if !r.isUsable(near.id) {
			r.nearest[i] = ringNeighbor{}
		}
	}
	if hasGap := r.isNearest(0); hasGap {
		for position := range r.living.size() {
			r.consider(e, r.living.idAt(position))
		}
	}
	r.relink(e)
}

// update is called when a member has changed.
func (r *rings) update(e gossip.MemberEnv, id gossip.NodeID) {
	if !r.living.lives(id) {
		r.unreachable = without(r.unreachable, id)
	}
	r.consider(e, id)
	r.rebuild(e)
}

// relink makes the peers follow the rings. A peer that still wants a link that the node drops asks again.
func (r *rings) relink(e gossip.MemberEnv) {
	for i, w := range slices.Backward(r.watches) {
		switch {
		case r.wants(w.id):
			r.watches[i].isInbound = false
		case !w.isInbound || !r.isUsable(w.id):
			r.unlink(e, w.id)
			e.Signal(w.id, view.Disconnect)
		}
	}
	for i, near := range r.nearest {
		if r.lacks(near) && !near.asked {
			r.nearest[i].asked = true
			r.ask(e, near)
		}
	}
	r.askForBridges(e)
}

func (r *rings) ask(e gossip.MemberEnv, near ringNeighbor) {
	r.reach.check(e, near.id)
	if near.isUrgent || len(r.reach.silent) > 0 {
		e.SendMembers(near.id, view.Neighbor, gossip.MemberPacket{Number: view.Urgent})
	} else {
		e.Signal(near.id, view.Neighbor)
	}
}

// retry asks again those that have refused or were not reached.
func (r *rings) retry(e gossip.MemberEnv) {
	for i, near := range r.nearest {
		r.nearest[i].isUrgent, r.nearest[i].asked = near.asked && r.lacks(near), false
	}
	for i := range r.bridges {
		r.bridges[i].asked = false
	}
	r.relink(e)
	for _, id := range r.unreachable {
		e.Signal(id, view.Neighbor)
	}
	r.checkQuietPeers(e)
}

// link adds a peer, or renews its link. It is not known yet that packets reach the peer.
func (r *rings) link(e gossip.MemberEnv, id gossip.NodeID) {
	if !r.peers.Has(id) {
		r.watches = append(r.watches, watch{id: id, isInbound: !r.wants(id), sentAt: e.Now()})
	}
	r.peers.Link(e, id)
}

func (r *rings) unlink(e gossip.MemberEnv, id gossip.NodeID) {
	r.watches = slices.DeleteFunc(r.watches, func(w watch) bool { return w.id == id })
	r.peers.Unlink(e, id)
}

func (r *rings) linkFailed(e gossip.MemberEnv, id gossip.NodeID) {
	r.unlink(e, id)
	if r.wants(id) {
		r.unreachable = append(r.unreachable, id)
		r.rebuild(e)
	}
}

// receive handles a Neighbor, an Accept or a Disconnect.
func (r *rings) receive(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	r.unreachable = without(r.unreachable, from)
	r.consider(e, from)
	switch {
	case kind == view.Disconnect:
		r.noteRefusal(e, from)
		r.unlink(e, from)
	case kind == view.Neighbor && (r.wants(from) || p.Number == view.Urgent && r.isUsable(from)):
		e.Signal(from, view.Accept) // before all that the protocol sends
		r.link(e, from)
	case kind == view.Accept && r.peers.Has(from):
	case kind == view.Accept && r.wants(from):
		r.link(e, from)
		r.noteHeard(e, from)
	default:
		r.unlink(e, from)
		e.Signal(from, view.Disconnect)
	}
	r.relink(e)
}
