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

// sharedState spreads the shared state, alongside any protocol and over any membership. Package crdt merges it.
//
//   - A node that has news sends its peers an Offer, which holds only a hash. In each cycle it also sends an Offer
//     to a random peer, which makes up for lost packets.
//   - A peer whose own hash differs sends a Pull with its digest, and gets a Delta. It repeats this until it has all
//     parts of the delta.
//   - Then that peer sends an Offer back, so that the first node also gets what it lacks.
//
// A node pulls from one peer at a time, so it gets each entry only once. A node without state offers nothing.
type sharedState struct {
	replica   *crdt.Replica
	pulls     []*pull     // the incoming deltas, at most one per peer, in the order of the offers
	transfers []*transfer // the outgoing deltas, at most one per peer, oldest first

	cycleTimer protocol.Cycle
	retry      Alarm // fires when the answer to a Pull is overdue

	// offeredAt is when the node last offered news. The node offers news only once at the same instant. An arriving
	// StatePacket resets offeredAt to 0, which allows another Offer at that instant.
	offeredAt time.Duration

	hasPostponedOffers bool          // the next cycle has to send an Offer to all peers, see manyPeers
	pacedUntil         time.Duration // before this time, a node with many peers postpones its offers to the next cycle

	confirmed uint64 // some peer has this node's writes up to this version
	hasPulled bool   // some pull was completed
	handedOn  bool   // a peer has confirmed since the Leave that it has all of this node's state
}

// StatePacket is the content of an Offer, a Pull, a Delta, and a StateChanged action. The comment of a field names
// the kinds that use it.
type StatePacket struct {
	// Number (Pull, Delta) matches an answer to its request. A Delta has the Number of the Pull that it answers, or the
	// Next of the Delta before it.
	Number uint32 `json:"number,omitempty"`

	// Next (Delta) is the Number of the next part if that part follows without another Pull, and otherwise 0.
	Next uint32 `json:"next,omitempty"`

	// Hash (Offer, Delta) is the hash of the sender's replica.
	Hash crdt.Hash `json:"hash,omitzero"`

	// Window (Pull) is the size of the answer, as a multiple of ArenaConfig.Budget; 0 means firstWindow.
	Window int `json:"window,omitempty"`

	// Digest (Pull, Offer) is the sender's digest. An Offer has only the rows about the receiver's own writes.
	Digest []crdt.Seen `json:"digest,omitempty"`

	// From (Delta) identifies the sender's process. It changes when the sender restarts.
	From crdt.Owner `json:"from,omitzero"`

	// Delta (Delta, StateChanged) holds the entries. A Pull uses only its field More, which asks to continue an
	// unfinished delta.
	crdt.Delta

	// Changed (StateChanged) lists the keys that have changed.
	Changed []string `json:"-"`

	// Volatile (Offer, Delta) is set by the driver of a durable node that cannot write its journal. Such a packet does
	// not confirm that its sender holds the receiver's writes, see noteHolder.
	Volatile bool `json:"volatile,omitempty"`

	// Only the driver sets and reads the following fields.
	Incomplete bool `json:"incomplete,omitempty"` // Offer, Delta: the sender may lack older writes
	CutOff     bool `json:"cut_off,omitempty"`    // Delta: the sender is Incomplete, and cannot get some node's state
}

const (
	// DefaultGrace is how long a node remembers a deletion. It is our choice: longer than most experiments.
	DefaultGrace = time.Hour
	// DefaultBudget is the size limit of one Delta packet, in bytes. The largest entry fits into it.
	DefaultBudget = 96 << 10

	// A node normally offers news to all its peers, since a peer may have no other link. With more than manyPeers
	// peers, it does so at most once per cycle.
	//
	// A node offers news to only fewOffers random peers if each Offer would need a new link, or if the node has more
	// than manyPeers peers in a dense graph. The offers then miss about one node in 400. That node gets the news
	// from the Offer of a later cycle.
	manyPeers = 1024
	fewOffers = 6

	// maxPulls is the number of planned and running pulls at which a node ignores the offers of further peers.
	maxPulls = manyPeers
)

// stateInterval is the shortest time between two cycles. It is our choice: quick enough for people who watch, and next
// to no load while nothing changes.
const stateInterval = 200 * time.Millisecond

// stateCycle is the initial value of sharedState.cycleTimer. It has no parameters that users can set.
var stateCycle = protocol.Cycles{
	Interval:    stateInterval,
	MaxInterval: 2 * time.Second,
	Timer:       timerStateCycle,
}.New(nil)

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

// HasFetchedState reports whether the node has pulled the state of at least one peer, and of every peer that a
// FetchState event has named. A named peer is left out if its answer is overdue, or if its state does not fit.
func (n *Node) HasFetchedState() bool {
	s := n.sharedState()
	isAwaited := func(pl *pull) bool { return pl.isFetch && !pl.isOverdue() && !pl.isBlocked() }
	return s != nil && s.hasPulled && !slices.ContainsFunc(s.pulls, isAwaited)
}

// StateOverflows reports whether the node lacks the state of a peer because it has no room for it.
func (n *Node) StateOverflows() bool {
	s := n.sharedState()
	return s != nil && slices.ContainsFunc(s.pulls, func(pl *pull) bool { return pl.refused != nil })
}

// PulledBytes returns the total size of the parts that the node has received for its unfinished pulls.
func (n *Node) PulledBytes() (size int64) {
	if s := n.sharedState(); s != nil {
		for _, pl := range s.pulls {
			size += pl.gotBytes
		}
	}
	return size
}

// StateFull reports whether the shared state has reached its limit, so that clients can only delete.
func (n *Node) StateFull() bool {
	limit := n.arena.admission.Store
	return limit > 0 && n.State() != nil && n.State().Bytes() >= limit
}

// maxStateBytes bounds the shared state, whatever peers send. The same bound applies separately to PulledBytes. It is
// large enough to merge the states of two full nodes.
func (n *Node) maxStateBytes() int64 {
	const slack = 1 << 20 // each full node may have exceeded the limit with its last write

	limit := n.arena.admission.Store
	if limit <= 0 || limit >= math.MaxInt64/4 { // there is no limit, or it is so large that sums could overflow
		return math.MaxInt64
	}
	return 2*limit + slack
}

// IsPulling reports whether the node is getting the state of a peer, or plans to.
func (n *Node) IsPulling(peer NodeID) bool {
	s := n.sharedState()
	return s != nil && s.findPull(peer) != nil && !s.findPull(peer).isBlocked()
}

// Confirmed reports whether a peer is known to have the writes of this node up to a version.
func (n *Node) Confirmed(version uint64) bool { return n.sharedState().confirmed >= version }

// RestoreState merges the delta of a StateChanged or StateExpired action from an earlier process of this node. It
// must be called before Start.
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

// write handles a Write event.
func (s *sharedState) write(n *Node, w *crdt.Write) error {
	if w == nil {
		return errNoWrite
	}

	d, err := s.replica.Prepare(int64(n.now()), *w)
	if err != nil {
		return err
	}
	if n.StateFull() && !s.acceptsWhenFull(n, *w, d) {
		return ErrFull
	}

	s.merge(n, noNode, d)
	return nil
}

// acceptsWhenFull reports whether a full node accepts a write, which it does only for deletions. The node can always
// delete a value that it holds, even if the tombstone is larger than the value. Deleting a value that it does not hold
// only adds a tombstone, and is refused once the state is about one and a half times the limit.
func (s *sharedState) acceptsWhenFull(n *Node, w crdt.Write, d crdt.Delta) bool {
	if w.Op != crdt.Delete && w.Op != crdt.RemoveElement {
		return false
	}

	limit := n.arena.admission.Store
	tombstoneLimit := limit + limit/2 + 2*crdt.MaxValue
	return s.replica.Holds(w) || s.replica.Fits(d, tombstoneLimit)
}

// merge merges a complete delta, and passes the news on. from is the peer that has sent the delta, or noNode for a
// client's write.
func (s *sharedState) merge(n *Node, from NodeID, d crdt.Delta) {
	before := s.replica.Hash()
	changed := s.replica.Merge(d)

	// The merge may require this node to write entries of its own.
	followUp := s.replica.FollowUp(int64(n.now()), d, changed)
	if len(followUp.Entries) > 0 {
		alsoChanged := s.replica.Merge(followUp)
		changed = append(changed, alsoChanged...)
		slices.Sort(changed)
		changed = slices.Compact(changed)
		d.Entries = slices.Concat(d.Entries, followUp.Entries)
	}

	if s.replica.Hash() != before {
		news := &StatePacket{Delta: d, Changed: changed}
		n.addAction(StateChanged, from).Packet.Control = &Control{State: news}
		s.offerNews(n, from)
		s.limitSnapshots(n)
	}
}

// offerNews tells peers that the state has changed. It skips the peer whose ID is except. The comment of manyPeers
// says which other peers get an Offer.
func (s *sharedState) offerNews(n *Node, except NodeID) {
	s.cycleTimer.Hurry(n.inner())
	if s.offeredAt == n.now() {
		return // one offer is enough for a batch of writes
	}
	s.offeredAt = n.now()

	cfg := &n.arena.cfg
	hasMany := n.peers.Len() > manyPeers
	switch {
	case !cfg.Protocol.StandingLinks(), hasMany && cfg.Dense:
		for _, peer := range n.inner().DrawSome(n.peers, fewOffers, except) {
			s.offer(n, peer)
		}
	case hasMany && n.now() < s.pacedUntil:
		s.hasPostponedOffers = true
	default:
		s.offerToAll(n, except)
	}
}

func (s *sharedState) offerToAll(n *Node, except NodeID) {
	s.hasPostponedOffers = false
	s.pacedUntil = n.now() + stateInterval

	for k := range n.peers.Len() {
		if peer := n.peers.At(k); peer != except {
			s.offer(n, peer)
		}
	}
}

// offer sends an Offer to a peer, unless the state is empty.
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
		s.endSentTransfer(from)
		if len(s.pulls) >= maxPulls && s.findPull(from) == nil {
			return // the peer offers again in a later cycle
		}
		pl := s.ensurePull(from)
		pl.offered = p.Hash
		pl.heardAt = n.now()
	case Pull:
		s.answer(n, from, p)
	case Delta:
		pl := s.findPull(from)
		isExpected := pl != nil && !pl.isQueued() && pl.number == p.Number
		if isExpected {
			s.addPart(n, pl, p)
		}
	}

	s.runPulls(n)
}

// fetch handles a FetchState event: it plans a pull from a peer without waiting for an Offer.
func (s *sharedState) fetch(n *Node, peer NodeID) {
	s.ensurePull(peer).isFetch = true
	s.runPulls(n)
}

// leave fetches the state of every peer. Each fetch ends with an Offer if the states differ, which makes the peer pull
// what it lacks.
func (s *sharedState) leave(n *Node) {
	for k := range n.peers.Len() {
		s.fetch(n, n.peers.At(k))
	}
}

// noteHolder records how much of this node's state a peer holds, according to its Offer or the last part of its Delta.
func (s *sharedState) noteHolder(n *Node, p *StatePacket) {
	if p.Volatile {
		return
	}

	for _, row := range p.Digest {
		// Only a row that starts at version 0 shows that the peer has all of this node's writes up to row.Version.
		if row.Owner == s.replica.Self().Owner && row.After == 0 {
			s.confirmed = max(s.confirmed, row.Version)
		}
	}

	if n.leaveRequested() && p.Hash.Versions == s.replica.Hash().Versions {
		s.handedOn = true
	}
}

// stateHandedOn is the part of HandedOn that concerns the shared state.
func (n *Node) stateHandedOn() bool { return !n.HasState() || n.sharedState().handedOn }

// linkChanged handles a LinkUp, LinkDown or LinkDrained event.
func (s *sharedState) linkChanged(n *Node, kind EventKind, peer NodeID) {
	pl := s.findPull(peer)
	if kind == LinkDown {
		if pl != nil {
			s.endPull(pl)
		}
		s.endTransfer(peer)
	} else {
		if pl != nil && !pl.isQueued() {
			s.repeat(n, pl) // the last request, or its answer, may have been dropped
		}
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
		if s.hasPostponedOffers {
			s.offerToAll(n, noNode)
		} else if n.peers.Len() > 0 {
			s.offer(n, n.inner().DrawOne(n.peers))
		}

		const idle = true // the interval keeps growing until offerNews resets it
		s.cycleTimer.Next(n.inner(), idle)
	}
}

// maxSilence is the time after which a peer counts as gone if it neither continues a transfer nor sends an Offer.
const maxSilence = 2 * maxSessionTimeout

// expire forgets old tombstones. It also drops the snapshots and refusals that it keeps for peers that are gone.
func (s *sharedState) expire(n *Node) {
	grace := cmp.Or(n.arena.cfg.Grace, DefaultGrace)
	expired := s.replica.Forget(int64(n.now() - grace))
	if expired.Seen != nil { // some tombstone has expired
		n.addAction(StateExpired, 0).Packet.Control = &Control{State: &StatePacket{Delta: expired}}
	}

	cutoff := n.now() - maxSilence
	s.transfers = slices.DeleteFunc(s.transfers, func(tr *transfer) bool { return tr.usedAt < cutoff })
	s.pulls = slices.DeleteFunc(s.pulls, func(pl *pull) bool { return pl.refused != nil && pl.heardAt < cutoff })
}
