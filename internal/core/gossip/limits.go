package gossip

import (
	"errors"
	"maps"
	"math"
	"slices"
	"time"
)

// Limits bound what a node keeps, wherever it comes from. A field that is 0 bounds nothing.
type Limits struct {
	Text   int           // bytes of a text from a peer
	Store  int64         // see Store.Bytes; the shared state may take as much again
	Retain time.Duration // the age at which messages are forgotten; the same at all nodes
	Nodes  int           // the size of the network, for MaxPath and Founders; the same at all nodes
	Grace  time.Duration // see ArenaConfig.Grace
}

// ErrFull is the error for a published text or a write for which there is no room.
var ErrFull = errors.New("no room for the message")

// admission decides which messages a node stores: it holds the Limits, and the state that they need.
type admission struct {
	Limits
	horizon int64 // messages from before this time are forgotten
	full    bool  // see Store.Full
	missed  bool  // a peer's message found no room
	passed  passedKeys
	spares  map[Key]Packet // see Node.KeepSpare
}

// MaxClockLead is how far a time from another node may be ahead of the clock where that time matters: a
// message from the far future would never be forgotten.
const MaxClockLead = time.Minute

// MaxPath returns the most nodes that the path of a relay can have. With RelaysDuplicates a copy can pass
// each node twice as often as its relay limit says. Drivers refuse longer paths before they allocate them.
func (n *Node) MaxPath(relays uint8) int {
	arena := n.arena
	if arena.admission.Nodes == 0 {
		return math.MaxInt
	}
	return max(arena.cfg.MaxNodes, 2*int(relays)*arena.admission.Nodes)
}

// screen handles the messages that protocols do not see: those with another text for a stored key, those of
// the wrong age or of another topic, and those for which there is no room. It returns true for all others; it
// drops their spares, and may shorten their paths.
func (n *Node) screen(from NodeID, p *Packet) bool {
	m := p.Message
	if p.Path.Len() >= n.MaxPath(p.Relays) { // our peers would refuse it, and so never get the message
		p.Path = n.Paths().New(slices.Compact([]NodeID{m.Origin, from}))
	}
	i, known := n.store.Find(m.Key)
	switch {
	case known && !n.store.record(i).Message.sameAs(m) && !n.Protocol().info.KeepsFirstText:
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

// passOn relays a message for which there is no room, once. It goes to all peers whatever the protocol is:
// they cannot ask for it later.
func (n *Node) passOn(from NodeID, p *Packet) {
	l := &n.arena.admission
	l.missed = true
	if l.passed.has(p.Message.Key) || n.store.isAhead(p.Message.Key) {
		return
	}
	l.passed.add(p.Message.Key)
	path := n.Paths().Append(p.Path, n.id)
	n.sendToPeers(Packet{Kind: Relay, Message: p.Message, Path: path, Relays: p.Relays}, from)
}

// Full reports whether the last new message found no room, and none was forgotten since. A store that is half
// empty is not full: only that text was too large.
func (s *Store) Full() bool { return s.arena.admission.full }

// tryRoom reports whether there is room for a new message, and notes the result for Full.
func (s *Store) tryRoom(size int64) bool {
	l := &s.arena.admission
	fits := l.Store == 0 || s.Bytes()+recordBytes+size+s.arrivalSize() <= l.Store
	l.full = !fits && s.Bytes() > l.Store/2
	return fits
}

// hasRoomForPath reports whether to keep the path of a duplicate. The last quarter of the store is for
// messages.
func (s *Store) hasRoomForPath() bool {
	limit := s.arena.admission.Store
	return limit == 0 || s.Bytes()+s.arrivalSize() <= limit-limit/4
}

// arrivalSize returns the most that the arrival of the current packet can add to Bytes.
func (s *Store) arrivalSize() int64 { return arrivalBytes + s.arena.paths.bytes + pathBytes }

// retains reports whether the store keeps messages of this age.
func (s *Store) retains(key Key) bool {
	l := &s.arena.admission
	return l.Retain == 0 || key.Time >= l.horizon && !s.isAhead(key)
}

func (s *Store) isAhead(key Key) bool { return key.Time > int64(s.arena.now+MaxClockLead) }

// declines reports whether it is useless to ask for a message: the node would neither keep it nor pass it on.
func (s *Store) declines(key Key) bool {
	return !s.retains(key) || s.Full() && s.arena.admission.passed.has(key)
}

// forgetOld forgets the messages that are too old, and fetches those for which there was no room. It runs at
// round times, so that all nodes forget the same messages at the same moment.
func (n *Node) forgetOld() {
	l := &n.arena.admission
	if l.Retain == 0 {
		return
	}
	period := min(l.Retain/10, time.Second)
	tick := n.now().Truncate(period)
	new(Alarm).Set(n.inner(), timerForget, tick+period)
	l.horizon = int64(tick - l.Retain)
	before := n.store.Bytes()
	n.store.forgetBefore(l.horizon)
	if n.store.Bytes() == before {
		return
	}
	n.behavior.Forgot(n.env())
	if l.missed && n.isReliable() {
		for k := range n.peers.Len() {
			n.ensureSessions().pullFrom(n, n.peers.At(k))
		}
	}
	l.full, l.missed = false, false
}

// forgetBefore removes the messages and spares from before a time (Unix ns).
func (s *Store) forgetBefore(horizon int64) {
	keys := s.sortedKeys()
	old, more := keys.rank(Bound{Time: horizon}), s.more
	for _, e := range keys[:old] {
		if e.position > 0 {
			more.repeatBytes -= s.record(e.position).repeatBytes()
		}
		more.countTopic(s.record(e.position).Message.Topic, -1)
		more.dropViews()
		s.charge(e.position, -s.record(e.position).bytes)
		*s.record(e.position) = Record{}
		if more.index != nil {
			more.index.dropOldest(e.Origin)
		}
	}
	more.sorted, more.forgotten = keys[old:], more.forgotten+old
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

// passedKeys are the keys of the messages that a node passed on and did not keep. It lists only the latest.
// All older ones count as passed, so that no message can circle among full nodes.
type passedKeys struct {
	upTo  int64 // Unix ns
	later map[Key]bool
}

const maxPassed = 1 << 14

func (p *passedKeys) has(key Key) bool { return key.Time <= p.upTo || p.later[key] }

func (p *passedKeys) add(key Key) {
	if p.later == nil {
		p.later = make(map[Key]bool)
	}
	p.later[key] = true
	if len(p.later) == maxPassed {
		p.upTo = slices.SortedFunc(maps.Keys(p.later), compareKeys)[maxPassed/2].Time
		maps.DeleteFunc(p.later, func(key Key, _ bool) bool { return key.Time <= p.upTo })
	}
}
