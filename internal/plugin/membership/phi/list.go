package phi

import (
	"slices"
	"sort"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/ring"
)

// member is what a node knows of itself or of another node. A simulation has n² of them.
type member struct {
	Version
	arrivals
	tokens *tokens // nil in the founderGeneration
	since  time.Duration
	by     gossip.NodeID
	state  gossip.MemberState // never Suspect
	cause  gossip.Cause

	hasRisen  bool // it is dead, but its heartbeat has risen since then
	isAwaited bool // the node waits for its answer to finish joining, see join.go
}

// tokens is the positions of a member on the ring, ascending. They never change, so simulated nodes share them.
type tokens []uint64

// The generations that no process has. That of a process is the Unix time of its start, in seconds.
const (
	// unknownGeneration is that of a contact of a late node, until the node hears of it.
	unknownGeneration = 0
	// founderGeneration is the one that the nodes which start a network assume for each other.
	founderGeneration = 1
)

func (m *member) isKnown() bool { return m.Generation != unknownGeneration }

func (m *member) exported() gossip.Member {
	return gossip.Member{
		ID: m.ID, Incarnation: m.Generation, Since: m.since, By: m.by, State: m.state, Cause: m.cause,
	}
}

// index returns the position that a member has in the list, or would have.
func (p *phi) index(id gossip.NodeID) (_ int, found bool) {
	if i := int(id) - 1; i >= 0 && i < len(p.members) && p.members[i].ID == id {
		return i, true // the list usually has all IDs
	}
	i := sort.Search(len(p.members), func(i int) bool { return p.members[i].ID >= id })
	return i, i < len(p.members) && p.members[i].ID == id
}

// find returns an entry of the list, or nil. The pointer is valid until the next call of add.
func (p *phi) find(id gossip.NodeID) *member {
	if i, found := p.index(id); found {
		return &p.members[i]
	}
	return nil
}

// add inserts a member of which nothing is known yet.
func (p *phi) add(id gossip.NodeID) *member {
	i, _ := p.index(id)
	p.members = slices.Insert(p.members, i, member{Version: Version{ID: id}, state: gossip.Dead})
	return &p.members[i]
}

// setState changes the state of another member, and tells the driver. by is the node that has caused the change,
// or 0 if this node has detected it.
func (p *phi) setState(e gossip.MemberEnv, m *member, state gossip.MemberState, by gossip.NodeID) {
	m.state, m.since, m.by, m.cause, m.hasRisen = state, e.Now(), by, gossip.Told, false
	if by == 0 {
		m.cause = gossip.NoHeartbeat
	}
	switch i, wasLive := slices.BinarySearch(p.live, m.ID); {
	case wasLive && state != gossip.Alive:
		p.live = slices.Delete(p.live, i, i+1)
	case !wasLive && state == gossip.Alive:
		p.live = slices.Insert(p.live, i, m.ID)
	}
	e.Notify(m.exported())
}

// Len implements gossip.Peers.
func (p *phi) Len() int { return len(p.live) }

// At implements gossip.Peers.
func (p *phi) At(i int) gossip.NodeID { return p.live[i] }

func (p *phi) IsPeer(id gossip.NodeID) bool {
	m := p.findOther(id)
	return m != nil && m.state == gossip.Alive
}

// findOther returns a known member other than the node itself, or nil.
func (p *phi) findOther(id gossip.NodeID) *member {
	if m := p.find(id); m != nil && m.isKnown() && id != p.self {
		return m
	}
	return nil
}

func (p *phi) Member(id gossip.NodeID) (gossip.Member, bool) {
	if m := p.findOther(id); m != nil {
		return m.exported(), true
	}
	return gossip.Member{}, false
}

func (p *phi) Members(yield func(gossip.Member) bool) {
	for i := range p.members {
		if m := &p.members[i]; m.isKnown() && m.ID != p.self && !yield(m.exported()) {
			return
		}
	}
}

// Tokens implements gossip.TokenKeeper.
func (p *phi) Tokens(id gossip.NodeID) []uint64 {
	if m := p.find(id); m != nil && m.state != gossip.Left {
		return *p.tokensOf(m)
	}
	return nil
}

// tokensOf returns the tokens of a member. The nodes of a network have the same parameters, so they can compute
// the tokens of a contact that they have not heard yet.
func (p *phi) tokensOf(m *member) *tokens {
	if m.tokens == nil {
		m.tokens = new(tokens(ring.Tokens(p.cfg.tokenSeed, m.ID, p.cfg.tokens)))
	}
	return m.tokens
}
