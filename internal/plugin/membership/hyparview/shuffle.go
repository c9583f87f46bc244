package hyparview

import (
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// shuffle sends a Shuffle that offers the node itself and some members of both views. The caller sets the fields of p
// other than List.
func (h *hyParView) shuffle(e gossip.MemberEnv, to gossip.NodeID, p gossip.MemberPacket) {
	p.List = make([]gossip.Descriptor, 1, h.cfg.shuffleLength())
	p.List[0].ID = e.ID()
	p.List = appendDrawn(e, p.List, h, h.cfg.shuffleActive, 0)
	p.List = appendDrawn(e, p.List, &h.passive, h.cfg.shufflePassive, 0)
	h.offered = p.List
	e.SendMembers(to, view.Shuffle, p)
}

// shuffleDirectly sends a Shuffle without a random walk, as a datagram. The receiver itself replies.
func (h *hyParView) shuffleDirectly(e gossip.MemberEnv, to gossip.NodeID) {
	h.shuffle(e, to, gossip.MemberPacket{Datagram: true})
}

// appendDrawn appends descriptors of the members that Env.DrawSome returns.
func appendDrawn(e gossip.MemberEnv, list []gossip.Descriptor, from gossip.Peers, count int,
	except gossip.NodeID) []gossip.Descriptor {
	var space [16]gossip.NodeID
	drawn := e.DrawSomeInto(space[:], from, count, except)

	firstNew := len(list)
	list = append(list, make([]gossip.Descriptor, len(drawn))...)
	for i, id := range drawn {
		list[firstNew+i].ID = id
	}
	return list
}

// walk forwards a ForwardJoin or a Shuffle to a random peer, or handles the packet if its random walk ends here.
func (h *hyParView) walk(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) {
	if len(p.List) == 0 {
		return
	}

	origin := p.List[0].ID
	hops := min(p.Number, h.cfg.activeWalk)
	var space [2]gossip.NodeID                           // DrawSomeInto needs room for one more than it returns
	next := e.DrawSomeInto(space[:], &h.active, 1, from) // a peer other than the sender, if there is one

	// At one step of its walk, a ForwardJoin leaves the new node in the passive view.
	if kind == ForwardJoin && hops == h.cfg.passiveWalk {
		h.addPassive(e, from, p.List, nil)
	}

	if hops > 0 && len(next) > 0 {
		e.SendMembers(next[0], kind, gossip.MemberPacket{List: p.List, Number: hops - 1})
		return
	}

	// The walk ends here.
	switch {
	case kind == ForwardJoin:
		h.ask(e, origin, view.Urgent)
	case kind == view.Shuffle && origin != e.ID():
		// The reply has up to as many members as the offer. Its Number is 0 if this node has joined, because the node
		// then has no quick cycles left.
		reply := appendDrawn(e, nil, &h.passive, len(p.List), origin)
		e.SendMembers(origin, view.Shuffled,
			gossip.MemberPacket{List: reply, Number: uint32(h.QuickCycles), Datagram: true})
		h.addPassive(e, origin, p.List, reply)
	}
}

// addPassive adds the unknown members of a list to the passive view. The argument by is the node that has named them,
// and sent lists the members that this node has sent in the same shuffle. If the view is full, addPassive makes room by
// dropping the members in sent first, and then random members.
func (h *hyParView) addPassive(e gossip.MemberEnv, by gossip.NodeID, list, sent []gossip.Descriptor) {
	var known view.Filter
	h.active.AddTo(&known)
	h.passive.AddTo(&known)
	h.Lost.AddTo(&known)

	for _, d := range list {
		isKnown := known.MayHave(d.ID) && h.knows(d.ID)
		if isKnown || d.ID == e.ID() {
			continue
		}
		if !h.Verify(e, by, d.ID) {
			continue
		}

		for len(h.passive) == h.cfg.passiveSize && len(sent) > 0 {
			h.passive.Remove(sent[0].ID)
			sent = sent[1:]
		}
		if len(h.passive) == h.cfg.passiveSize {
			h.passive.Remove(e.DrawOne(&h.passive))
		}

		h.passive.Add(e, by, d.ID)
		known.Add(d.ID)
	}
}
