package phi

import (
	"slices"
	"sort"
	"time"

	"gossip/internal/core/gossip"
)

// memberList is what a node knows of itself and of all other nodes, ascending by ID. A simulation has n² entries, and
// each exchange reads the entire lists of two nodes. So the entries are split into parallel slices.
type memberList struct {
	// The slice of IDs is shared with other nodes and with packets, so it is replaced instead of changed.
	versionList

	// consecutive is the number of IDs at the start of the list that are 1, 2, 3 and so on. Usually that is all of
	// them. The position of such an ID is the ID minus 1.
	consecutive int

	statuses  []status
	histories []history
}

// status is the part of an entry that each new heartbeat of the member reads or changes.
type status struct {
	heardAt time.Duration // when the member's heartbeat last rose
	meanGap time.Duration // the mean time between two rises; see config.addArrival
	gaps    uint32        // the number of gaps that meanGap covers

	state gossip.MemberState // never Suspect
	cause gossip.Cause

	mayBeBack bool // the heartbeat of this dead member has risen, and the node has sent it an Echo
	isAwaited bool // the node needs an answer from the member to finish joining; see join.go
}

// history is the part of an entry that is seldom needed. The fields are those of gossip.Member.
type history struct {
	since time.Duration
	by    gossip.NodeID
}

// member points to the parts of one entry of the list. It is valid until ensure inserts another entry.
type member struct {
	id gossip.NodeID
	*version
	*status
	*history
}

// isKnown reports whether the node has any state of the member. A node that joins late has entries for its contacts
// before it learns their state.
func (m member) isKnown() bool { return *m.version != 0 }

func (m member) exported() gossip.Member {
	return gossip.Member{
		ID:          m.id,
		Incarnation: m.generation(),
		Since:       m.since,
		By:          m.by,
		State:       m.state,
		Cause:       m.cause,
	}
}

func (l *memberList) at(i int) member {
	return member{id: l.ids[i], version: &l.versions[i], status: &l.statuses[i], history: &l.histories[i]}
}

// index returns the position that a member has in the list, or would have.
func (l *memberList) index(id gossip.NodeID) (i int, found bool) {
	i = int(id) - 1
	if uint(i) < uint(l.consecutive) { // as a uint, the -1 of ID 0 is out of range too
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

// ensure returns the entry of a member. If the list has none, it inserts an entry for a dead, unknown member.
func (p *phi) ensure(id gossip.NodeID) member {
	l := &p.list
	i, found := l.index(id)
	if !found {
		shared := slices.Clip(l.ids) // without spare capacity, Insert makes a copy
		p.setIDs(slices.Insert(shared, i, id))
		l.versions = slices.Insert(l.versions, i, 0)
		l.histories = slices.Insert(l.histories, i, history{})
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

	isPastGap := func(i int) bool { return int(ids[i]) != i+1 }
	p.list.consecutive = sort.Search(len(ids), isPastGap)
}

// own returns the entry of the node itself.
func (p *phi) own() member { return p.ensure(p.self) }

// setState changes the state of another member, and tells the driver. by is the node that has caused the change,
// or 0 if this node has detected it.
func (p *phi) setState(e gossip.MemberEnv, m member, state gossip.MemberState, by gossip.NodeID) {
	m.state = state
	m.since = e.Now()
	m.by = by
	m.mayBeBack = false
	m.cause = gossip.Told
	if by == 0 {
		m.cause = gossip.NoHeartbeat
	}

	setListed(&p.live, m.id, state == gossip.Alive)
	setListed(&p.dead, m.id, state == gossip.Dead)
	p.updateWorst(m)
	e.Notify(m.exported())
}

// setListed adds an ID to an ascending list if isListed is true, and otherwise removes the ID.
func setListed(list *gossip.PeerList, id gossip.NodeID, isListed bool) {
	i, wasListed := slices.BinarySearch(*list, id)
	switch {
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
		m := p.list.at(i)
		if !m.isKnown() || m.id == p.self {
			continue
		}
		if !yield(m.exported()) {
			return
		}
	}
}
