package gossip

import (
	"iter"
	"time"

	"gossip/internal/core/slab"
)

// Arrival is one copy of a message that the node received.
type Arrival struct {
	Path *Path // from the origin to here
	At   time.Duration
}

// Record is what a node keeps of one message: the message and its arrivals, in order. The first arrival
// is the delivery.
type Record struct {
	Message     *Message
	Arrivals    []Arrival
	WithoutPath uint32 // number of further arrivals, whose paths are not kept
	Relays      uint8  // relay limit
	IsReplaced  bool   // the text has replaced the one that was delivered, see Replace
	firstHash   uint16 // of the text that was delivered, if IsReplaced
	bytes       int64  // see Store.Bytes
}

// Store holds the messages of one node. The position of a message is its number in the order of delivery,
// from 0. It never changes: a forgotten message leaves a gap.
type Store struct {
	arena *Arena
	first Record // not in more: most simulated nodes have one message
	end   int
	more  *records // nil while there is only one message
}

// records is what only a store with several messages needs.
type records struct {
	// Most packets are about one of the last messages, or a new one. These fields answer that in one cache line.
	lastKeys  [3]Key // that of position i is at i%3
	latest    int64  // no key has a later time
	forgotten int    // the number of gaps

	rest        slab.Chunks[Record] // all but the first; a gap is a zero Record
	bytes       int64               // of these, and of the spares
	repeatBytes int64               // the part of bytes that is due to relay limits above 1, see Record.repeatBytes
	index       *index              // nil while a scan is faster
	sorted      keySet              // the keys at the last reconciliation
	start       int                 // all positions before it are gaps
	topics      *topicIndex         // nil while no sorted key has had a topic

	_ [24]byte // padding: Go aligns 192 bytes to a cache line
}

// lastLookup remembers the last Find in the stores of an Arena. A packet is looked up twice: in Check
// and in Step.
type lastLookup struct {
	store    *Store
	key      Key
	position int
	found    bool
}

// scanLimit is the number of messages up to which a store has no index: a scan is fast enough.
const scanLimit = 8

// Estimates for the memory of a node: of a message without its text, and of an arrival without its path. A
// message takes a Record, a Message, and its part of the index and of the protocol's state.
const (
	recordBytes  = 192
	arrivalBytes = 16
)

// Len returns the number of messages.
func (s *Store) Len() int {
	if s.more == nil {
		return s.end
	}
	return s.end - s.more.forgotten
}

// End returns the position of the next message: the number of messages, with the forgotten ones.
func (s *Store) End() int { return s.end }

// Start returns the first position that can have a message.
func (s *Store) Start() int {
	if s.more == nil {
		return 0
	}
	return s.more.start
}

// Has reports whether there still is a message at a position before End.
func (s *Store) Has(i int) bool { return i >= s.Start() && s.record(i).Message != nil }

// From yields the messages from a position on, with their positions.
func (s *Store) From(position int) iter.Seq2[int, Record] {
	return func(yield func(int, Record) bool) {
		for i := max(position, s.Start()); i < s.end; i++ {
			if s.Has(i) && !yield(i, s.At(i)) {
				return
			}
		}
	}
}

// LenFrom returns the number of messages from a position on.
func (s *Store) LenFrom(position int) (messages int) {
	if s.Len() == s.end { // no gaps
		return s.end - position
	}
	for range s.From(position) {
		messages++
	}
	return messages
}

// At returns the message at a position from Start on, or a zero Record for a gap. The result never changes.
func (s *Store) At(i int) Record { return *s.record(i) }

// record returns the i-th record. The pointer is valid until the next add.
func (s *Store) record(i int) *Record {
	if i == 0 {
		return &s.first
	}
	return s.more.rest.At(i - 1)
}

func (s *Store) moreRecords() *records {
	if s.more == nil {
		s.more = new(records)
	}
	return s.more
}

// Prefetch reads the last keys, or the last arrival of the only message, so that the processor loads that. The result
// means nothing.
func (s *Store) Prefetch() int {
	if s.more != nil {
		return int(s.more.latest)
	}
	if arrivals := s.first.Arrivals; len(arrivals) > 0 {
		return int(arrivals[len(arrivals)-1].At)
	}
	return 0
}

// Bytes estimates the memory of the stored messages and their paths.
func (s *Store) Bytes() int64 {
	if s.more == nil {
		return s.first.bytes
	}
	return s.first.bytes + s.more.bytes
}

// BytesWithoutRepeats estimates what Bytes would be if all messages had the relay limit 1.
func (s *Store) BytesWithoutRepeats() int64 {
	bytes := s.Bytes() - s.first.repeatBytes()
	if s.more != nil {
		bytes -= s.more.repeatBytes
	}
	return bytes
}

// repeatBytes estimates how much of the memory of its paths a message owes to a relay limit above 1.
func (r *Record) repeatBytes() int64 {
	if r.Relays <= 1 {
		return 0
	}
	paths := r.bytes - recordBytes - r.Message.size()
	return paths - paths/int64(r.Relays)
}

// charge adds to the bytes of the message at position i.
func (s *Store) charge(i int, bytes int64) {
	s.record(i).bytes += bytes
	if i > 0 {
		s.more.bytes += bytes
	}
}

// Find returns the position of a message, and whether the node has it.
func (s *Store) Find(key Key) (int, bool) {
	m := &s.arena.lastLookup
	if m.key != key || m.store != s {
		s.lookUp(key)
	}
	return m.position, m.found
}

// lookUp finds a key, and makes that the last lookup.
func (s *Store) lookUp(key Key) {
	m := &s.arena.lastLookup
	m.store, m.key = s, key
	m.position, m.found = s.find(key)
}

func (s *Store) find(key Key) (int, bool) {
	if more := s.more; more != nil && s.end > 1 {
		if key.Time > more.latest {
			return 0, false
		}
		for i := s.end - 1; i >= max(s.end-len(more.lastKeys), 1); i-- {
			if more.lastKeys[i%len(more.lastKeys)] == key && (more.forgotten == 0 || s.Has(i)) {
				return i, true
			}
		}
		if more.index != nil {
			return more.index.find(s, key)
		}
	}
	for i := s.end - 1; i >= 0; i-- {
		if m := s.record(i).Message; m != nil && m.Key == key {
			return i, true
		}
	}
	return 0, false
}

// Known returns the stored message with this key if it has this text, else nil. So a driver that reads
// packets from a wire does not need a new Message for each copy.
func (s *Store) Known(key Key, text []byte) *Message {
	if i, ok := s.Find(key); ok {
		if m := s.record(i).Message; m.Text == string(text) {
			return m
		}
	}
	return nil
}

func (s *Store) add(m *Message, relays uint8) int {
	i := s.end
	s.end++
	r := Record{Message: m, Relays: relays, bytes: recordBytes + m.size()}
	last := &s.arena.lastLookup
	last.store, last.key, last.position, last.found = s, m.Key, i, true
	s.arena.hasUrgent = s.arena.hasUrgent || m.IsUrgent
	if i == 0 {
		s.first = r
		return i
	}
	more := s.moreRecords()
	if i == 1 && s.first.Message != nil {
		more.latest = s.first.Message.Time
	}
	more.lastKeys[i%len(more.lastKeys)], more.latest = m.Key, max(more.latest, m.Time)
	more.rest.Add(r)
	more.bytes += r.bytes
	if i == scanLimit {
		more.index = newIndex()
		for j := range s.From(0) {
			more.index.add(s, j)
		}
	}
	if i > scanLimit {
		more.index.add(s, i)
	}
	return i
}

// addArrival adds an arrival by a path that ends at the sender. It returns the path to this node, or nil if
// the node has enough paths of this message, or no room. With all it keeps every path for which there is
// room.
func (s *Store) addArrival(n *Node, i int, path *Path, all bool) *Path {
	r := s.record(i)
	enough := !all && n.pathsFull(len(r.Arrivals))
	if enough || len(r.Arrivals) > 0 && !s.hasRoomForPath() {
		r.WithoutPath++
		s.arena.paths.discard()
		return nil
	}
	path = s.arena.paths.Append(path, n.id)
	s.addArrivalHere(n, i, path, n.now())
	return path
}

// countArrival counts a duplicate of the message at position i without keeping its path.
func (s *Store) countArrival(i int) { s.record(i).WithoutPath++ }

// addArrivalHere adds an arrival by a path that ends at this node.
func (s *Store) addArrivalHere(n *Node, i int, path *Path, at time.Duration) {
	r := s.record(i)
	if r.Arrivals == nil {
		r.Arrivals = s.arena.arrivals.Take(n.arrivalsExpected())[:0]
	}
	r.Arrivals = append(r.Arrivals, Arrival{Path: path, At: at})
	before := r.repeatBytes()
	s.charge(i, arrivalBytes+s.arena.paths.takeBytes())
	if i > 0 {
		s.more.repeatBytes += r.repeatBytes() - before
	}
}

// sortedKeys returns all keys in ascending order. It only sorts what was added since the last call, so a
// store that is never reconciled pays nothing for it.
func (s *Store) sortedKeys() keySet {
	more := s.moreRecords()
	known := len(more.sorted) + more.forgotten // only sorted keys are ever forgotten
	if known == s.end {
		return more.sorted
	}
	added := make([]entry, s.end-known)
	for i := range added {
		m := s.record(known + i).Message
		added[i] = entry{Key: m.Key, textHash: m.textHash(), position: known + i}
		more.countTopic(m.Topic, 1)
	}
	more.sorted.add(added)
	return more.sorted
}

// minPathsKept is the number of paths that a node keeps for each message; with more peers it keeps one
// for each. Without a limit, protocols that send a message again and again could fill the memory.
const minPathsKept = 64

// pathsFull reports whether a message with so many arrivals gets no more paths.
func (n *Node) pathsFull(arrivals int) bool {
	if keep := n.arena.cfg.PathsKept; keep > 0 {
		return arrivals >= keep
	}
	return arrivals >= minPathsKept && arrivals > n.peers.Len()
}

// arrivalsExpected returns for how many arrivals of a message to allocate memory at once: one from each
// peer, as in flooding on a sparse graph.
func (n *Node) arrivalsExpected() int {
	if n.arena.cfg.PathsKept == 1 {
		return 1
	}
	if degree := n.peers.Len(); degree > 0 && degree <= 4 {
		return degree
	}
	return 1
}
