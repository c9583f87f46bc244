package node

import (
	"bufio"
	"cmp"
	"context"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// members returns the other nodes that this node knows, ascending by ID. Without a membership (d.overlay is nil), these
// are the static peers, and a peer without a link counts as suspect.
func (d *driver) members() (members []gossip.Member) {
	if d.overlay != nil {
		byID := func(a, b gossip.Member) int { return cmp.Compare(a.ID, b.ID) }
		return slices.SortedFunc(d.core.Members(), byID)
	}

	for _, p := range d.peers {
		m := gossip.Member{ID: p.id, Since: p.since}
		if p.link == nil {
			m.State, m.Cause = gossip.Suspect, gossip.LinkLost
		}
		members = append(members, m)
	}
	return members
}

func (d *driver) addrOf(member gossip.NodeID) string {
	if d.overlay != nil {
		return d.overlay.directory.addr(member)
	}
	return d.peer(member).Addr
}

// isPeer reports whether the protocol sends to a node.
func (d *driver) isPeer(id gossip.NodeID) bool {
	if d.overlay != nil {
		return d.core.IsPeer(id)
	}
	return d.peer(id) != nil
}

func handleMembers(_ context.Context, n *Node, _ []byte, out *bufio.Writer) error {
	all := []wire.Member{{
		ID:      n.cfg.ID,
		Addr:    n.cfg.Addr,
		State:   gossip.Alive.String(),
		Cause:   "itself",
		SinceNS: n.started.UnixNano(),
	}}
	n.do(func(d *driver) {
		all[0].NodeTags = d.describeTags(d.cfg.ID) // all[0] is this node
		for _, m := range d.members() {
			all = append(all, d.describeMember(m))
		}
	})

	slices.SortFunc(all, func(a, b wire.Member) int { return a.ID - b.ID })
	return reply(out, wire.MembersReply{Node: n.cfg.ID, Members: all})
}

// describeMember returns the entry for another node in the reply to /MEMBERS.
func (d *driver) describeMember(m gossip.Member) wire.Member {
	member := wire.Member{
		ID:          int(m.ID),
		Addr:        d.addrOf(m.ID),
		State:       m.State.String(),
		SinceNS:     int64(m.Since),
		By:          int(m.By),
		Cause:       m.Cause.String(),
		Peer:        d.isPeer(m.ID),
		Age:         d.core.Age(m, d.clock.now),
		Incarnation: m.Incarnation,
	}
	if phi, hasPhi := d.core.Phi(m.ID, d.clock.now); hasPhi {
		member.Phi = &phi
	}
	if !m.State.Gone() {
		member.NodeTags = d.describeTags(member.ID)
	}
	return member
}

// describeMembers fills in the peers and the members in the status of a node with a membership. Every peer counts as
// linked, since the first packet to it would open a link.
func (d *driver) describeMembers(status *wire.Status) {
	// The lists are empty instead of nil, so that they encode as [].
	idsByState := [...][]int{gossip.Alive: {}, gossip.Suspect: {}, gossip.Dead: {}, gossip.Left: {}}
	status.Peers = []wire.PeerStatus{}
	for _, m := range d.members() {
		idsByState[m.State] = append(idsByState[m.State], int(m.ID))
		if d.isPeer(m.ID) {
			p := wire.Peer{ID: int(m.ID), Addr: d.addrOf(m.ID), Conditions: d.overlay.conditions[m.ID]}
			status.Peers = append(status.Peers, wire.PeerStatus{Peer: p, Link: wire.LinkUp})
		}
	}

	status.Membership = d.cfg.Protocol.Membership().Name
	status.Members = &wire.MemberSummary{
		Alive:   len(idsByState[gossip.Alive]),
		Suspect: idsByState[gossip.Suspect],
		Dead:    idsByState[gossip.Dead],
		Left:    idsByState[gossip.Left],
	}
}

// noteMember tells the log and the watchers that the state of a member has changed.
func (d *driver) noteMember(a *gossip.Action) {
	e := wire.Event{Event: wire.MemberEvent, Peer: int(a.Peer), Member: a.State.String(), Cause: a.Cause.String()}
	if a.Cause == gossip.Told {
		m, _ := d.core.Member(a.Peer)
		e.From = int(cmp.Or(m.By, a.Peer))
	}

	d.cfg.Log.Info("member is "+e.Member, "member", e.Peer, "cause", e.Cause, "by", e.From)
	d.report(e, func(q wire.WatchRequest) bool { return q.Members })
}
