package swim

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// rings chooses a few peers from all members. Each ring orders the members by a different hash of their IDs, and a node
// links with the next member on either side. So nodes with equal lists choose each other, and one ring alone connects
// all of them.
//
// A node skips a member that is silent (see reach.go), or to which it cannot open a link. So the rings close long
// before a crashed member is declared dead. If node A skips B and asks C for a link, C may still consider B its
// neighbor, and refuse. A therefore marks its request as urgent, and C accepts an urgent request anyway.
type rings struct {
	members *memberList
	reach   *reach

	// nearest has the two neighbors on each ring, at the index 2*ring + side. Side 0 is toward the higher positions.
	nearest []ringNeighbor

	bridges     []bridge
	peers       view.List[view.NoData]
	watches     []watch    // one for each peer
	unreachable orderedSet // the members to which a link has failed
}

type ringNeighbor struct {
	id       gossip.NodeID // 0 if the node is alone
	asked    bool          // a Neighbor request was sent in this period
	isUrgent bool          // the request of the previous period did not lead to a link
	distance uint64        // the difference between the ring positions of the neighbor and the node
}

// ringPosition returns the position of a member on a ring, which is a hash of the ring's number and the member's ID.
// The factor 2 has no meaning, but all nodes must use the same formula.
func ringPosition(ring int, id gossip.NodeID) uint64 {
	key := (uint64(2*ring) << 32) | uint64(id)
	return gossip.Scramble(key)
}

// ringDistances returns how far a member is from a node on each side: toward the higher positions, and toward the
// lower positions.
func ringDistances(ring int, self, id gossip.NodeID) [2]uint64 {
	ahead := ringPosition(ring, id) - ringPosition(ring, self)
	return [...]uint64{ahead, -ahead} // unsigned arithmetic wraps around, like the ring
}

func (r *rings) isNearest(id gossip.NodeID) bool {
	return slices.ContainsFunc(r.nearest, func(near ringNeighbor) bool { return near.id == id })
}

// wants reports whether the node needs a link to a member, as a ring neighbor or as a bridge.
func (r *rings) wants(id gossip.NodeID) bool {
	if r.isNearest(id) {
		return true
	}
	i := r.findBridge(id)
	return i >= 0 && r.bridges[i].isNeeded && r.isUsable(id)
}

// lacks reports whether the link to a ring neighbor is missing.
func (r *rings) lacks(near ringNeighbor) bool { return near.id != 0 && !r.peers.Has(near.id) }

func (r *rings) isComplete() bool { return !slices.ContainsFunc(r.nearest, r.lacks) }

// consider makes a member the neighbor on each side of each ring where it is nearer than the current neighbor.
func (r *rings) consider(e gossip.MemberEnv, id gossip.NodeID) {
	ringCount := len(r.nearest) / 2
	for ring := range ringCount {
		for side, distance := range ringDistances(ring, e.ID(), id) {
			near := &r.nearest[2*ring+side]
			isNearer := near.id == 0 || distance < near.distance
			if isNearer && r.isUsable(id) {
				*near = ringNeighbor{id: id, distance: distance}
			}
		}
	}
}

// isUsable reports whether a member can be a peer.
func (r *rings) isUsable(id gossip.NodeID) bool {
	return r.members.lives(id) && !r.unreachable.has(id) && !r.reach.isSilent(id)
}

// join chooses the first ring neighbors, and requests their links. If the node has no roster, the neighbors are still
// unset when rebuild is called, and rebuild chooses them.
func (r *rings) join(e gossip.MemberEnv) {
	if r.members.roster != nil {
		for i := range r.nearest {
			r.nearest[i] = r.nextInRoster(i, e.ID())
		}
	}
	r.rebuild(e)
}

// rebuild replaces the ring neighbors that are not usable, and updates the links.
func (r *rings) rebuild(e gossip.MemberEnv) {
	hasGap := false
	for i, near := range r.nearest {
		if !r.isUsable(near.id) {
			r.nearest[i] = r.nextInRoster(i, near.id)
			hasGap = true
		}
	}

	// A member outside the roster may be nearer than the replacements.
	if hasGap {
		list := r.members
		for position := list.rosterCount(); position < list.size(); position++ {
			r.consider(e, list.idAt(position))
		}
	}
	r.relink(e)
}

// nextInRoster returns the nearest usable contact in the roster for nearest[i], or the zero value if there is none.
//
// previous is the neighbor to be replaced. The search starts after previous, or at the node itself if previous is not
// in the roster. It can skip the contacts that are nearer than previous, because none of them is usable: consider is
// called for each member that becomes usable, and would have made such a contact the neighbor. Likewise, if previous is
// 0, no contact at all is usable.
func (r *rings) nextInRoster(i int, previous gossip.NodeID) ringNeighbor {
	list := r.members
	if list.roster == nil || previous == 0 {
		return ringNeighbor{}
	}
	if !list.isInRoster(previous) {
		previous = list.self
	}

	ring, side := i/2, i%2
	for id := range list.roster.walk(ring, side, previous) {
		if id == list.self { // the walk has gone around the whole ring
			break
		}
		if r.isUsable(id) {
			return ringNeighbor{id: id, distance: ringDistances(ring, list.self, id)[side]}
		}
	}
	return ringNeighbor{}
}

// update adjusts the rings after the state of a member has changed.
func (r *rings) update(e gossip.MemberEnv, id gossip.NodeID) {
	if !r.members.lives(id) {
		r.unreachable.remove(id)
	}
	r.consider(e, id)
	r.rebuild(e)
}

// relink drops the links that neither end needs, and requests the missing ones. A peer that still needs a
// dropped link requests it again.
func (r *rings) relink(e gossip.MemberEnv) {
	for i, w := range slices.Backward(r.watches) { // backward, because unlink removes the watch
		switch {
		case r.wants(w.id):
			r.watches[i].isInbound = false
		case w.isInbound && r.isUsable(w.id):
		// The link stays, because the peer has asked for it.
		default:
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

// ask requests the link to a ring neighbor. The request is urgent if an earlier one has failed, or if the node may have
// skipped a silent member.
func (r *rings) ask(e gossip.MemberEnv, near ringNeighbor) {
	r.reach.check(e, near.id)
	if near.isUrgent || len(r.reach.silent) > 0 {
		e.SendMembers(near.id, view.Neighbor, gossip.MemberPacket{Number: view.Urgent})
	} else {
		e.Signal(near.id, view.Neighbor)
	}
}

// retry repeats the link requests that were refused or did not arrive, and those to unreachable members. It is called
// once in each period.
func (r *rings) retry(e gossip.MemberEnv) {
	for i, near := range r.nearest {
		r.nearest[i].isUrgent = near.asked && r.lacks(near)
		r.nearest[i].asked = false
	}
	for i := range r.bridges {
		r.bridges[i].asked = false
	}

	r.relink(e)
	for _, id := range r.unreachable.ids {
		e.Signal(id, view.Neighbor)
	}
	r.checkQuietPeers(e)
}

// link adds a peer, or renews its link. At this point the node does not know yet whether its packets reach the peer.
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
		r.unreachable.add(id)
		r.rebuild(e)
	}
}

// receive handles a Neighbor, an Accept or a Disconnect.
func (r *rings) receive(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	r.unreachable.remove(from)
	r.consider(e, from)

	switch {
	case kind == view.Disconnect:
		r.noteRefusal(e, from)
		r.unlink(e, from)
	case kind == view.Neighbor && r.accepts(from, p.Number):
		e.Signal(from, view.Accept) // the Accept must precede the packets that the protocol sends on the link
		r.link(e, from)
	case kind == view.Accept && r.peers.Has(from):
		// The link exists already.
	case kind == view.Accept && r.wants(from):
		r.link(e, from)
		r.noteHeard(e, from)
	default: // the node refuses a request, or does not want the link that was accepted
		r.unlink(e, from)
		e.Signal(from, view.Disconnect)
	}

	r.relink(e)
}

// accepts reports whether the node accepts a Neighbor request with the given priority.
func (r *rings) accepts(from gossip.NodeID, priority uint32) bool {
	return r.wants(from) || (priority == view.Urgent && r.isUsable(from))
}
