package gossip

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"gossip/internal/core/crdt"
	"gossip/protocol"
)

// sharedState spreads the shared state, beside any protocol and over any membership. Package crdt merges it.
//
//   - A node that has news sends its peers an Offer, which is only a hash. In each cycle it sends one to a
//     random peer, which makes up for all that got lost.
//   - A peer with another hash sends a Pull with its digest, and gets a Delta; again, until it has all parts.
//   - Then it sends an Offer back, so that the first node gets what it lacks, too.
//
// A node pulls from one peer at a time, so it gets each entry once. A node without state offers nothing.
type sharedState struct {
	replica    *crdt.Replica
	pulls      []*pull     // at most one for each peer, in the order of their offers
	transfers  []*transfer // at most one for each peer, oldest first
	cycleTimer protocol.Cycle
	retry      Alarm
	offeredAt  time.Duration // when the node last offered news; 0 if a peer has spoken since
	hasNews    bool          // that the next cycle has to offer, see manyPeers
	pacedUntil time.Duration // until then, news waits for the next cycle
	confirmed  uint64        // a peer has the writes of this node up to this version
	hasPulled  bool          // some pull was completed
	handedOn   bool          // since the Leave, a peer was found to have all that this node has
}

// StatePacket is the content of an Offer, a Pull, a Delta, and a StateChanged action.
type StatePacket struct {
	Number     uint32      `json:"number,omitempty"` // the same in a Pull and its first Delta
	Next       uint32      `json:"next,omitempty"`   // Delta: the Number of a part that follows unasked
	Hash       crdt.Hash   `json:"hash,omitzero"`    // Offer, Delta: of the sender's replica
	Window     int         `json:"window,omitempty"` // Pull: see firstWindow, which 0 stands for
	Digest     []crdt.Seen `json:"digest,omitempty"` // Pull; Offer: only what the sender has of the receiver
	From       crdt.Owner  `json:"from,omitzero"`    // Delta
	crdt.Delta             // in a Pull, More says that it continues a delta
	Changed    []string    `json:"-"` // StateChanged: the keys

	// Volatile is set by the driver of a durable node that cannot write its journal. Such an Offer or Delta
	// confirms nothing.
	Volatile bool `json:"volatile,omitempty"`

	// Only the driver sets and reads these.
	Incomplete bool `json:"incomplete,omitempty"` // Offer, Delta: the sender may lack older writes
	CutOff     bool `json:"cut_off,omitempty"`    // Delta: and there is a node that it cannot reach
}

const (
	// DefaultGrace is how long a node remembers a deletion. It is our choice: longer than most experiments.
	DefaultGrace = time.Hour
	// DefaultBudget bounds a Delta, in bytes. The largest entry fits into it.
	DefaultBudget = 96 << 10

	// News goes to all peers, since a leaf has no other source; to more than manyPeers at most once in a
	// cycle. It goes to fewOffers random peers if each would take a new link, or if the graph is large and
	// dense. That misses one node of 400, until a cycle finds it.
	manyPeers = 1024
	fewOffers = 6
)

// stateInterval is our choice: quick enough for people who watch, and next to no load while nothing changes.
const stateInterval = 200 * time.Millisecond

var stateCycle = protocol.Cycles{Interval: stateInterval, MaxInterval: 2 * time.Second, Timer: timerStateCycle}.New(nil)

var errNoWrite = errors.New("write event has no write operation")

// State returns the shared state. It may be read between two Steps, and is nil until an event concerns it.
func (n *Node) State() *crdt.Replica {
	if s := n.sharedState(); s != nil {
		return s.replica
	}
	return nil
}

// HasState reports whether the node has seen any write.
func (n *Node) HasState() bool { return n.State() != nil && n.State().Hash() != crdt.Hash{} }

// HasFetchedState reports whether the node has got the state of some peer, and of all that FetchState has
// named unless they are overdue.
func (n *Node) HasFetchedState() bool {
	s := n.sharedState()
	isAwaited := func(t *pull) bool { return t.isFetch && !t.isOverdue() && !t.isBlocked() }
	return s != nil && s.hasPulled && !slices.ContainsFunc(s.pulls, isAwaited)
}

// StateOverflows reports whether the node lacks the state of a peer because it has no room for it.
func (n *Node) StateOverflows() bool {
	s := n.sharedState()
	return s != nil && slices.ContainsFunc(s.pulls, func(t *pull) bool { return t.refused != nil })
}

// PulledBytes returns the size of the parts of deltas that wait for their last one.
func (n *Node) PulledBytes() (size int64) {
	if s := n.sharedState(); s != nil {
		for _, t := range s.pulls {
			size += t.gotBytes
		}
	}
	return size
}

// StateFull reports whether the shared state has reached its limit, so that clients can only delete.
func (n *Node) StateFull() bool {
	limit := n.arena.admission.Store
	return limit > 0 && n.State() != nil && n.State().Bytes() >= limit
}

// maxStateBytes bounds the shared state, whatever peers send, and also the parts of deltas that wait for their
// last one. The states of two full nodes fit into it.
func (n *Node) maxStateBytes() int64 {
	const slack = 1 << 20 // each has passed its limit by its last write
	if limit := n.arena.admission.Store; limit > 0 && limit < math.MaxInt64/4 {
		return 2*limit + slack
	}
	return math.MaxInt64
}

// IsPulling reports whether the node is getting the state of a peer, or plans to.
func (n *Node) IsPulling(peer NodeID) bool {
	s := n.sharedState()
	return s != nil && s.pullFrom(peer) != nil && !s.pullFrom(peer).isBlocked()
}

// Confirmed reports whether a peer is known to have the writes of this node up to a version.
func (n *Node) Confirmed(version uint64) bool { return n.sharedState().confirmed >= version }

// RestoreState merges the delta of a StateChanged or StateExpired action that an earlier process of this node
// had. It is for the time before Start.
func (n *Node) RestoreState(now time.Duration, d crdt.Delta) {
	n.arena.now = now
	n.ensureSharedState().replica.Merge(d)
}

// sharedState returns nil until an event concerns the shared state.
func (n *Node) sharedState() *sharedState {
	if n.extras == nil {
		return nil
	}
	return n.extras.state
}

func (n *Node) ensureSharedState() *sharedState {
	if n.sharedState() == nil {
		self := crdt.Owner{Node: uint32(n.id), Born: int64(n.now())}
		n.ensureExtras().state = &sharedState{replica: crdt.New(self), cycleTimer: stateCycle}
	}
	return n.extras.state
}

func (s *sharedState) write(n *Node, w *crdt.Write) error {
	if w == nil {
		return errNoWrite
	}
	d, err := s.replica.Prepare(int64(n.now()), *w)
	if err != nil {
		return err
	}
	if n.StateFull() && !s.mayDelete(n, *w, d) {
		return ErrFull
	}
	s.merge(n, 0, d)
	return nil
}

// mayDelete reports whether a full node takes a write. It can always delete what it holds, although the
// tombstones may be larger. Other deletions only add tombstones, so they have a limit.
func (s *sharedState) mayDelete(n *Node, w crdt.Write, d crdt.Delta) bool {
	limit := n.arena.admission.Store
	return (w.Op == crdt.Delete || w.Op == crdt.RemoveElement) &&
		(s.replica.Holds(w) || s.replica.Fits(d, limit+limit/2+2*crdt.MaxValue))
}

// merge merges a complete delta, and passes the news on.
func (s *sharedState) merge(n *Node, from NodeID, d crdt.Delta) {
	before := s.replica.Hash()
	changed := s.replica.Merge(d)
	if own := s.replica.FollowUp(int64(n.now()), d, changed); len(own.Entries) > 0 {
		changed = append(changed, s.replica.Merge(own)...)
		slices.Sort(changed)
		changed, d.Entries = slices.Compact(changed), slices.Concat(d.Entries, own.Entries)
	}
	if s.replica.Hash() != before {
		news := &StatePacket{Delta: d, Changed: changed}
		n.addAction(StateChanged, from).Packet.Control = &Control{State: news}
		s.offerNews(n, from)
		s.limitSnapshots(n)
	}
}

func (s *sharedState) offerNews(n *Node, except NodeID) {
	s.cycleTimer.Hurry(n.inner())
	if s.offeredAt == n.now() {
		return // one offer is enough for a batch of writes
	}
	s.offeredAt = n.now()
	cfg, hasMany := &n.arena.cfg, n.peers.Len() > manyPeers
	switch {
	case !cfg.Protocol.StandingLinks() || hasMany && cfg.Dense:
		for _, peer := range n.inner().DrawSome(n.peers, fewOffers, except) {
			s.offer(n, peer)
		}
	case hasMany && n.now() < s.pacedUntil:
		s.hasNews = true
	default:
		s.offerToAll(n, except)
	}
}

func (s *sharedState) offerToAll(n *Node, except NodeID) {
	s.hasNews, s.pacedUntil = false, n.now()+stateInterval
	for k := range n.peers.Len() {
		if peer := n.peers.At(k); peer != except {
			s.offer(n, peer)
		}
	}
}

func (s *sharedState) offer(n *Node, peer NodeID) {
	if hash := s.replica.Hash(); hash != (crdt.Hash{}) {
		n.sendState(Offer, peer, StatePacket{Hash: hash, Digest: s.replica.DigestOf(uint32(peer))})
	}
}

func (n *Node) sendState(kind *PacketKind, peer NodeID, p StatePacket) {
	n.send(peer, Packet{Kind: kind, Control: &Control{State: &p}})
}

func (s *sharedState) receive(n *Node, from NodeID, kind *PacketKind, p *StatePacket) {
	s.offeredAt = 0
	switch kind {
	case Offer:
		s.noteHolder(n, p)
		s.endTransfer(from, true)
		if len(s.pulls) >= manyPeers && s.pullFrom(from) == nil {
			return // the peer offers again in a later cycle
		}
		t := s.ensurePull(from)
		t.offered, t.heardAt = p.Hash, n.now()
	case Pull:
		s.answer(n, from, p)
	case Delta:
		if t := s.pullFrom(from); t != nil && !t.isWaiting() && t.number == p.Number {
			s.takePart(n, t, p)
		}
	}
	s.runPulls(n)
}

func (s *sharedState) fetch(n *Node, peer NodeID) {
	s.ensurePull(peer).isFetch = true
	s.runPulls(n)
}

// leave compares the state with that of the peers, which makes them pull what they lack.
func (s *sharedState) leave(n *Node) {
	for k := range n.peers.Len() {
		s.fetch(n, n.peers.At(k))
	}
}

// noteHolder notes what an Offer, or the last part of a Delta, says that a peer holds of this node's state.
func (s *sharedState) noteHolder(n *Node, p *StatePacket) {
	if p.Volatile {
		return
	}
	for _, row := range p.Digest {
		if row.Owner == s.replica.Self().Owner && row.After == 0 {
			s.confirmed = max(s.confirmed, row.Version)
		}
	}
	s.handedOn = s.handedOn || n.leaveRequested() && p.Hash.Versions == s.replica.Hash().Versions
}

// stateHandedOn is HandedOn for the shared state.
func (n *Node) stateHandedOn() bool { return !n.HasState() || n.sharedState().handedOn }

func (s *sharedState) linkChanged(n *Node, kind EventKind, peer NodeID) {
	t := s.pullFrom(peer)
	switch {
	case t != nil && kind == LinkDown:
		s.endPull(t)
	case t != nil && !t.isWaiting():
		s.repeat(n, t) // the last request, or its answer, may have been dropped
	}
	if kind == LinkDown {
		s.endTransfer(peer, false)
	} else {
		s.offer(n, peer)
	}
	s.runPulls(n)
}

func (s *sharedState) timerFired(n *Node, timer Timer) {
	if s.retry.Due(n.inner()) {
		s.runPulls(n)
	}
	if s.cycleTimer.Due(n.inner(), timer) {
		s.expire(n)
		if s.hasNews {
			s.offerToAll(n, 0)
		} else if n.peers.Len() > 0 {
			s.offer(n, n.inner().DrawOne(n.peers))
		}
		s.cycleTimer.Next(n.inner(), true)
	}
}

// maxSilence is after how long a peer that does not continue a transfer, or offers nothing, counts as gone.
const maxSilence = 2 * maxSessionTimeout

// expire forgets old tombstones, and the snapshots and the refusals for peers that are gone.
func (s *sharedState) expire(n *Node) {
	if d := s.replica.Forget(int64(n.now() - cmp.Or(n.arena.cfg.Grace, DefaultGrace))); d.Seen != nil {
		n.addAction(StateExpired, 0).Packet.Control = &Control{State: &StatePacket{Delta: d}}
	}
	since := n.now() - maxSilence
	s.transfers = slices.DeleteFunc(s.transfers, func(t *transfer) bool { return t.usedAt < since })
	s.pulls = slices.DeleteFunc(s.pulls, func(t *pull) bool { return t.refused != nil && t.heardAt < since })
}
