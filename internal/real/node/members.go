package node

import (
	"bufio"
	"cmp"
	"context"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// members returns the other nodes that this one knows, ascending. Static peers without a link are suspect.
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
	all := []wire.Member{{ID: n.cfg.ID, Addr: n.cfg.Addr, State: gossip.Alive.String(), Cause: "itself",
		SinceNS: n.started.UnixNano()}}
	n.do(func(d *driver) {
		all[0].NodeTags = d.describeTags(d.cfg.ID)
		for _, m := range d.members() {
			member := wire.Member{
				ID: int(m.ID), Addr: d.addrOf(m.ID), State: m.State.String(), SinceNS: int64(m.Since),
				By: int(m.By), Cause: m.Cause.String(), Peer: d.isPeer(m.ID), Age: d.core.Age(m, d.clock.now),
				Incarnation: m.Incarnation,
			}
			if phi, accrues := d.core.Phi(m.ID, d.clock.now); accrues {
				member.Phi = &phi
			}
			if !m.State.Gone() {
				member.NodeTags = d.describeTags(member.ID)
			}
			all = append(all, member)
		}
	})
	slices.SortFunc(all, func(a, b wire.Member) int { return a.ID - b.ID })
	return reply(out, wire.MembersReply{Node: n.cfg.ID, Members: all})
}

// describeMembers fills in the peers and the members of a node with a membership. A peer counts as linked,
// since the first packet would open a link.
func (d *driver) describeMembers(status *wire.Status) {
	ids := [...][]int{gossip.Alive: {}, gossip.Suspect: {}, gossip.Dead: {}, gossip.Left: {}}
	status.Peers = []wire.PeerStatus{}
	for _, m := range d.members() {
		ids[m.State] = append(ids[m.State], int(m.ID))
		if d.isPeer(m.ID) {
			p := wire.Peer{ID: int(m.ID), Addr: d.addrOf(m.ID), Conditions: d.overlay.conditions[m.ID]}
			status.Peers = append(status.Peers, wire.PeerStatus{Peer: p, Link: wire.LinkUp})
		}
	}
	status.Membership = d.cfg.Protocol.Membership().Name
	status.Members = &wire.MemberSummary{Alive: len(ids[gossip.Alive]), Suspect: ids[gossip.Suspect],
		Dead: ids[gossip.Dead], Left: ids[gossip.Left]}
}

// noteMember tells the log and the watchers that the core has changed its mind about a member.
func (d *driver) noteMember(a *gossip.Action) {
	e := wire.Event{Event: wire.MemberEvent, Peer: int(a.Peer), Member: a.State.String(),
		Cause: a.Cause.String()}
	if m, _ := d.core.Member(a.Peer); a.Cause == gossip.Told {
		e.From = int(cmp.Or(m.By, a.Peer))
	}
	d.cfg.Log.Info("member is "+e.Member, "member", e.Peer, "cause", e.Cause, "by", e.From)
	d.report(e, func(q wire.WatchRequest) bool { return q.Members })
}
