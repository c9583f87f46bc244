package phi

import (
	"slices"
	"sort"
	"time"

	"gossip/internal/core/gossip"
)

// memberList is what a node knows of itself and of all other nodes, ascending by ID. A simulation has n² entries, and
// each exchange reads all of two nodes. So each part of the entries has a slice of its own.
type memberList struct {
	versionList     // other nodes and packets share its IDs, so that slice never changes
	consecutive int // the first IDs are 1 to this; usually all are
	statuses    []status
	histories   []history
}

// status is what each new heartbeat of a member needs.
type status struct {
	heardAt time.Duration // when its heartbeat last rose
	meanGap time.Duration // between these times, see config.addArrival
	gaps    uint32        // that the mean covers

	state gossip.MemberState // never Suspect
	cause gossip.Cause

	hasRisen  bool // it is dead, but its heartbeat has risen since then
	isAwaited bool // the node waits for its answer to finish joining, see join.go
}

// history is what is seldom needed of a member.
type history struct {
	since time.Duration
	by    gossip.NodeID
}

// member is an entry of the list. It is valid until ensure inserts another one.
type member struct {
	id gossip.NodeID
	*version
	*status
	*history
}

func (m member) isKnown() bool { return *m.version != 0 }

func (m member) exported() gossip.Member {
	return gossip.Member{
		ID: m.id, Incarnation: m.generation(), Since: m.since, By: m.by, State: m.state, Cause: m.cause,
	}
}

func (l *memberList) at(i int) member {
	return member{l.ids[i], &l.versions[i], &l.statuses[i], &l.histories[i]}
}

// index returns the position that a member has in the list, or would have.
func (l *memberList) index(id gossip.NodeID) (i int, found bool) {
	if i = int(id) - 1; uint(i) < uint(l.consecutive) {
		return i, true
	}
	return slices.BinarySearch(l.ids, id)
}

func (l *memberList) find(id gossip.NodeID) (_ member, found bool) {
	if i, found := l.index(id); found {
		return l.at(i), true
	}
	return member{}, false
}

// ensure returns a member. If the list lacks it, it inserts one of which nothing is known yet.
func (p *phi) ensure(id gossip.NodeID) member {
	l := &p.list
	i, found := l.index(id)
	if !found {
		p.setIDs(slices.Insert(slices.Clip(l.ids), i, id))
		l.versions, l.histories = slices.Insert(l.versions, i, 0), slices.Insert(l.histories, i, history{})
		l.statuses = slices.Insert(l.statuses, i, status{state: gossip.Dead})
		setListed(&p.dead, id, true)
	}
	return l.at(i)
}

// setIDs replaces the IDs of the list. Simulated nodes with equal IDs share one slice, which lets align skip its work.
func (p *phi) setIDs(ids []gossip.NodeID) {
	if !slices.Equal(ids, p.cfg.lastIDs) {
		p.cfg.lastIDs = ids
	}
	p.list.ids = p.cfg.lastIDs
	p.list.consecutive = sort.Search(len(ids), func(i int) bool { return int(ids[i]) != i+1 })
}

// own returns the entry of the node itself.
func (p *phi) own() member { return p.ensure(p.self) }

// setState changes the state of another member, and tells the driver. by is the node that has caused the change,
// or 0 if this node has detected it.
func (p *phi) setState(e gossip.MemberEnv, m member, state gossip.MemberState, by gossip.NodeID) {
	m.state, m.since, m.by, m.cause, m.hasRisen = state, e.Now(), by, gossip.Told, false
	if by == 0 {
		m.cause = gossip.NoHeartbeat
	}
	setListed(&p.live, m.id, state == gossip.Alive)
	setListed(&p.dead, m.id, state == gossip.Dead)
	p.watch(m)
	e.Notify(m.exported())
}

// setListed adds an ID to an ascending list, or removes it.
func setListed(list *gossip.PeerList, id gossip.NodeID, isListed bool) {
	switch i, wasListed := slices.BinarySearch(*list, id); {
	case wasListed && !isListed:
		*list = slices.Delete(*list, i, i+1)
	case !wasListed && isListed:
		*list = slices.Insert(*list, i, id)
	}
}

// Len implements gossip.Peers.
func (p *phi) Len() int { return len(p.live) }

// At implements gossip.Peers.
func (p *phi) At(i int) gossip.NodeID { return p.live[i] }

func (p *phi) IsPeer(id gossip.NodeID) bool {
	m, found := p.findOther(id)
	return found && m.state == gossip.Alive
}

// findOther returns a known member other than the node itself.
func (p *phi) findOther(id gossip.NodeID) (_ member, found bool) {
	m, found := p.list.find(id)
	return m, found && m.isKnown() && id != p.self
}

func (p *phi) Member(id gossip.NodeID) (gossip.Member, bool) {
	if m, found := p.findOther(id); found {
		return m.exported(), true
	}
	return gossip.Member{}, false
}

func (p *phi) Members(yield func(gossip.Member) bool) {
	for i := range p.list.ids {
		if m := p.list.at(i); m.isKnown() && m.id != p.self && !yield(m.exported()) {
			return
		}
	}
}
