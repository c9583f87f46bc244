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
	Store  int64         // the limit for Store.Bytes, and separately for the size of the shared state
	Retain time.Duration // the age at which messages are forgotten; it must be the same at all nodes
	Nodes  int           // the size of the network, for MaxPath and Founders; it must be the same at all nodes
	Grace  time.Duration // see ArenaConfig.Grace
}

// ErrFull is the error for a published text or a write for which there is no room.
var ErrFull = errors.New("no room for the message")

// admission decides which messages a node stores: it holds the Limits, and the state that they need.
type admission struct {
	Limits
	horizon int64          // messages from before this time (Unix ns) are forgotten
	full    bool           // see Store.Full
	missed  bool           // there was no room for a message from a peer, see forgetOld
	passed  passedKeys     // the messages that were relayed without being stored
	spares  map[Key]Packet // see Node.KeepSpare
}

// MaxClockLead is how far a time from another node may be ahead of the local clock. It applies wherever the node relies
// on such a time, as for Limits.Retain: without this limit, a message from the far future would never be forgotten.
const MaxClockLead = time.Minute

// MaxPath returns the largest number of nodes on the path of a packet whose relay limit is relays. A path can be longer
// than the network is large: with RelaysDuplicates, a copy can visit each node up to 2*relays times. Drivers refuse a
// path that exceeds MaxPath before they allocate it.
func (n *Node) MaxPath(relays uint8) int {
	arena := n.arena
	if arena.admission.Nodes == 0 {
		return math.MaxInt
	}

	visitsPerNode := 2 * int(relays)
	return max(arena.cfg.MaxNodes, visitsPerNode*arena.admission.Nodes)
}

// screen reports whether an incoming copy of a message may go on to the protocol. It returns false, and deals with
// the copy itself, if
//
//   - the text conflicts with a stored message;
//   - the node does not subscribe to the topic;
//   - the message is too old, or too far in the future;
//   - the store has no room for the message.
//
// For a copy that goes on, screen drops the spare of the message (see KeepSpare), and may replace the path with a
// shorter one.
func (n *Node) screen(from NodeID, p *Packet) bool {
	n.shortenFullPath(from, p)

	m := p.Message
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
	case !n.store.Retains(m.Key):
		return false
	}

	// The message is new, so it needs room.
	if sparePath, hadSpare := n.store.releaseSpare(m); hadSpare {
		// The spare has reserved room for the message with the spare's path. The path of this copy may need more room.
		// If the copy does not fit, it takes the spare's path.
		if !n.store.tryRoom(m.size()) {
			p.Path = sparePath
			n.Paths().dropUncharged()
		}
		return true
	}
	if n.store.tryRoom(m.size()) {
		return true
	}
	n.relayUnstored(from, p)
	return false
}

// shortenFullPath shortens the path of a packet to its two ends, if it has no room for this node. Peers would otherwise
// refuse what this node sends on, and never get the message.
func (n *Node) shortenFullPath(from NodeID, p *Packet) {
	if p.Path.Len() >= n.MaxPath(p.Relays) {
		ends := slices.Compact([]NodeID{p.Message.Origin, from}) // one node, if the sender is the origin
		p.Path = n.Paths().New(ends)
	}
}

// relayUnstored relays a message for which the store has no room, but only on its first arrival. The relay goes to all
// peers, whatever the protocol is, because a peer cannot ask later for a message that this node has not stored.
func (n *Node) relayUnstored(from NodeID, p *Packet) {
	limits := &n.arena.admission
	limits.missed = true
	if limits.passed.has(p.Message.Key) || n.store.isAhead(p.Message.Key) {
		return
	}

	limits.passed.add(p.Message.Key)
	path := n.Paths().Append(p.Path, n.id)
	n.sendToPeers(Packet{Kind: Relay, Message: p.Message, Path: path, Relays: p.Relays}, from)
}

// Full reports whether the last new message found no room, and no message was forgotten since. If at least half of the
// store was free, Full is false: that one message was merely too large.
func (s *Store) Full() bool { return s.arena.admission.full }

// tryRoom reports whether there is room for a new message with the given Message.size, and notes the result for Full.
// It reserves nothing.
func (s *Store) tryRoom(size int64) bool {
	limits := &s.arena.admission
	needed := recordBytes + size + s.arrivalSize()
	fits := limits.Store == 0 || s.Bytes()+needed <= limits.Store
	limits.full = !fits && s.Bytes() > limits.Store/2
	return fits
}

// hasRoomForPath reports whether to keep the path of a duplicate. The last quarter of the store is reserved for new
// messages.
func (s *Store) hasRoomForPath() bool {
	limit := s.arena.admission.Store
	return limit == 0 || s.Bytes()+s.arrivalSize() <= limit-limit/4
}

// arrivalSize returns the most that the arrival of the current packet can add to Bytes: the Arrival itself, the path
// elements that were newly allocated for the packet, and one more element for this node.
func (s *Store) arrivalSize() int64 { return arrivalBytes + s.arena.paths.bytes + pathBytes }

// Retains reports whether the time of a key is within the range that the store keeps.
func (s *Store) Retains(key Key) bool {
	limits := &s.arena.admission
	return limits.Retain == 0 || (key.Time >= limits.horizon && !s.isAhead(key))
}

// isAhead reports whether the time of a key is too far in the future.
func (s *Store) isAhead(key Key) bool { return key.Time > int64(s.arena.now+MaxClockLead) }

// declines reports whether it is useless to ask for a message: the node would neither store it nor relay it.
func (s *Store) declines(key Key) bool {
	return !s.Retains(key) || (s.Full() && s.arena.admission.passed.has(key))
}

// forgetOld forgets the messages that are too old, and sets the timer for its next run. If that frees memory, the node
// fetches from its peers the messages for which it had no room. forgetOld runs at multiples of a fixed period, so that
// all nodes forget the same messages at the same moment.
func (n *Node) forgetOld() {
	limits := &n.arena.admission
	if limits.Retain == 0 {
		return
	}

	period := min(limits.Retain/10, time.Second)
	tick := n.now().Truncate(period)
	n.inner().SetTimer(timerForget, tick+period)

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
		if e.position > 0 { // more.repeatBytes does not include the record at position 0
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
	more.rest.DropBefore(more.start - 1) // the index in rest is the position minus 1
	s.arena.lastLookup = lastLookup{}    // the cached lookup may refer to a forgotten message

	for key, spare := range s.arena.admission.spares {
		if key.Time < horizon {
			s.releaseSpare(spare.Message)
		}
	}
}

// passedKeys is the set of messages that a node has passed on without storing them, see relayUnstored. It lists only
// the latest keys. All older keys count as passed on, so that no message can circulate among full nodes.
type passedKeys struct {
	upTo  int64        // all keys up to this time (Unix ns) count as passed on
	later map[Key]bool // the keys after upTo that were passed on
}

// maxPassed bounds passedKeys.later. When the map is full, upTo moves forward to cover the older half of its keys.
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
