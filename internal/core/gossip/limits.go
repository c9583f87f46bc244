package gossip

import (
	"errors"
	"maps"
	"math"
	"slices"
	"time"
)

// Limits bound what a node keeps, whether it comes from a client or from a peer. A field that is 0 sets no limit.
type Limits struct {
	Text   int           // the largest text that a peer may send, in bytes
	Store  int64         // the limit for Store.Bytes; the shared state may take the same amount in addition
	Retain time.Duration // the age at which messages are forgotten; it must be the same at all nodes
	Nodes  int           // the size of the network, for MaxPath and Founders; it must be the same at all nodes
	Grace  time.Duration // see ArenaConfig.Grace
}

// ErrFull is the error for a published text or a write for which there is no room.
var ErrFull = errors.New("no room for the message")

// admission decides which messages a node stores: it holds the Limits, and the state that they need.
type admission struct {
	Limits
	horizon int64 // messages from before this time (Unix ns) are forgotten
	full    bool  // see Store.Full
	missed  bool  // there was no room for a message from a peer
	passed  passedKeys
	spares  map[Key]Packet // see Node.KeepSpare
}

// MaxClockLead is how far a time from another node may be ahead of the local clock, in the cases where that time
// matters. Without this limit, a message from the far future would never be forgotten.
const MaxClockLead = time.Minute

// MaxPath returns the largest number of nodes that the path of a relay can have. With RelaysDuplicates, a copy can
// visit each node up to twice its relay limit. Drivers refuse longer paths before they allocate them.
func (n *Node) MaxPath(relays uint8) int {
	arena := n.arena
	if arena.admission.Nodes == 0 {
		return math.MaxInt
	}
	return max(arena.cfg.MaxNodes, 2*int(relays)*arena.admission.Nodes)
}

// screen reports whether an incoming copy of a message may go on to the protocol. It returns false, and deals with
// the copy itself, if
//
//   - the text conflicts with a stored message;
//   - the node does not subscribe to the topic;
//   - the message is too old, or too far in the future;
//   - the store has no room for the message.
//
// For a copy that goes on, screen drops the spare of the message, and may replace the path with a shorter one.
func (n *Node) screen(from NodeID, p *Packet) bool {
	m := p.Message
	if p.Path.Len() >= n.MaxPath(p.Relays) { // peers would refuse a longer path, and so never get the message
		p.Path = n.Paths().New(slices.Compact([]NodeID{m.Origin, from}))
	}

	i, known := n.store.Find(m.Key)
	conflicts := known && !n.store.record(i).Message.sameAs(m)
	switch {
	case conflicts && !n.Protocol().info.KeepsFirstText:
		n.resolveConflict(from, i, m)
		return false
	case m.Topic != "" && !n.takes(p, known):
		n.decline(from, p)
		return false
	case known:
		return true
	case !n.store.retains(m.Key):
		return false
	}

	// The message is new, so it needs room.
	if sparePath, kept := n.store.releaseSpare(m); kept {
		if !n.store.tryRoom(m.size()) { // the spare has reserved room only for its own path
			p.Path = sparePath
			n.Paths().discard()
		}
		return true
	}
	if n.store.tryRoom(m.size()) {
		return true
	}
	n.passOn(from, p)
	return false
}

// passOn relays a message for which the store has no room, but only on its first arrival. The relay goes to all
// peers, whatever the protocol is, because they cannot ask this node for the message later.
func (n *Node) passOn(from NodeID, p *Packet) {
	limits := &n.arena.admission
	limits.missed = true
	if limits.passed.has(p.Message.Key) || n.store.isAhead(p.Message.Key) {
		return
	}

	limits.passed.add(p.Message.Key)
	path := n.Paths().Append(p.Path, n.id)
	n.sendToPeers(Packet{Kind: Relay, Message: p.Message, Path: path, Relays: p.Relays}, from)
}

// Full reports whether the last new message found no room, and no message was forgotten since. A store that is at
// least half empty does not count as full, because then that one text was just too large.
func (s *Store) Full() bool { return s.arena.admission.full }

// tryRoom reports whether there is room for a new message, and notes the result for Full.
func (s *Store) tryRoom(size int64) bool {
	limits := &s.arena.admission
	fits := limits.Store == 0 || s.Bytes()+recordBytes+size+s.arrivalSize() <= limits.Store
	limits.full = !fits && s.Bytes() > limits.Store/2
	return fits
}

// hasRoomForPath reports whether to keep the path of a duplicate. The last quarter of the store is reserved for new
// messages.
func (s *Store) hasRoomForPath() bool {
	limit := s.arena.admission.Store
	return limit == 0 || s.Bytes()+s.arrivalSize() <= limit-limit/4
}

// arrivalSize returns the most that the arrival of the current packet can add to Bytes.
func (s *Store) arrivalSize() int64 { return arrivalBytes + s.arena.paths.bytes + pathBytes }

// retains reports whether the time of a key is within the range that the store keeps.
func (s *Store) retains(key Key) bool {
	limits := &s.arena.admission
	return limits.Retain == 0 || (key.Time >= limits.horizon && !s.isAhead(key))
}

// isAhead reports whether the time of a key is too far in the future.
func (s *Store) isAhead(key Key) bool { return key.Time > int64(s.arena.now+MaxClockLead) }

// declines reports whether it is useless to ask for a message: the node would neither keep it nor pass it on.
func (s *Store) declines(key Key) bool {
	return !s.retains(key) || (s.Full() && s.arena.admission.passed.has(key))
}

// forgetOld forgets the messages that are too old. If that frees memory, it fetches the messages for which there was
// no room. It runs at multiples of a fixed period, so that all nodes forget the same messages at the same moment.
func (n *Node) forgetOld() {
	limits := &n.arena.admission
	if limits.Retain == 0 {
		return
	}

	period := min(limits.Retain/10, time.Second)
	tick := n.now().Truncate(period)
	new(Alarm).Set(n.inner(), timerForget, tick+period)

	limits.horizon = int64(tick - limits.Retain)
	bytesBefore := n.store.Bytes()
	n.store.forgetBefore(limits.horizon)
	if n.store.Bytes() == bytesBefore {
		return
	}

	n.behavior.Forgot(n.env())
	if limits.missed && n.isReliable() {
		for k := range n.peers.Len() {
			n.ensureSessions().pullFrom(n, n.peers.At(k))
		}
	}
	limits.full, limits.missed = false, false
}

// forgetBefore removes the messages and spares from before a time (Unix ns).
func (s *Store) forgetBefore(horizon int64) {
	keys := s.sortedKeys()
	more := s.more
	expired := keys.rank(Bound{Time: horizon})
	for _, e := range keys[:expired] {
		r := s.record(e.position)
		if e.position > 0 {
			more.repeatBytes -= r.repeatBytes()
		}
		more.countTopic(r.Message.Topic, -1)
		more.dropViews()
		s.charge(e.position, -r.bytes)
		*r = Record{}
		if more.index != nil {
			more.index.dropOldest(e.Origin)
		}
	}
	more.sorted = keys[expired:]
	more.forgotten += expired

	// Free the gaps at the start of the store.
	for more.start < s.end && !s.Has(more.start) {
		more.start++
	}
	more.rest.DropBefore(more.start - 1)
	s.arena.lastLookup = lastLookup{}

	for key, spare := range s.arena.admission.spares {
		if key.Time < horizon {
			s.releaseSpare(spare.Message)
		}
	}
}

// passedKeys is the set of messages that a node passed on without keeping them. It lists only the latest keys.
// All older keys count as passed, so that no message can circle among full nodes.
type passedKeys struct {
	upTo  int64        // all keys up to this time (Unix ns) count as passed
	later map[Key]bool // the passed keys after upTo
}

// maxPassed bounds passedKeys.later. When it is reached, the older half of the keys is merged into upTo.
const maxPassed = 1 << 14

func (p *passedKeys) has(key Key) bool { return key.Time <= p.upTo || p.later[key] }

func (p *passedKeys) add(key Key) {
	if p.later == nil {
		p.later = make(map[Key]bool)
	}
	p.later[key] = true

	if len(p.later) == maxPassed {
		sorted := slices.SortedFunc(maps.Keys(p.later), compareKeys)
		p.upTo = sorted[maxPassed/2].Time
		maps.DeleteFunc(p.later, func(key Key, _ bool) bool { return key.Time <= p.upTo })
	}
}
