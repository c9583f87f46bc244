package gossip

import (
	"iter"
	"time"

	"gossip/internal/core/slab"
)

// Arrival is one copy of a message that the node received.
type Arrival struct {
	Path *Path // the path from the origin to this node
	At   time.Duration
}

// Record is what a node keeps of one message: the message and its arrivals, in order. The first arrival
// is the delivery.
type Record struct {
	Message     *Message
	Arrivals    []Arrival
	WithoutPath uint32 // the number of arrivals that are only counted, and are not in Arrivals
	Relays      uint8  // relay limit
	IsReplaced  bool   // a conflicting text has replaced the delivered text, see Replace
	firstHash   uint16 // the hash of the text that was first delivered; only set if IsReplaced
	bytes       int64  // the message's share of Store.Bytes
}

// Store holds the messages of one node. The position of a message is its number in the order of delivery,
// from 0. A position never changes: a forgotten message leaves a gap.
type Store struct {
	arena *Arena
	first Record       // the record at position 0; it is inline because most simulated nodes have only one message
	end   int          // see End
	more  *storeExtras // nil until the store has a second message, a spare (see KeepSpare), or sorted keys
}

// storeExtras is the part of a Store that most simulated nodes, which have only one message, never need.
type storeExtras struct {
	// Most packets are about one of the last deliveries, or about a new message. The first three fields answer such
	// lookups from one cache line.
	lastKeys  [3]Key // the keys of the last three deliveries; the key of position i is at index i%3
	latest    int64  // the largest Key.Time of all messages so far
	forgotten int    // the number of forgotten messages, and so of gaps

	rest        slab.Chunks[Record] // the records from position 1 on; a gap is a zero Record
	bytes       int64               // the memory of the records in rest, and of the spares
	repeatBytes int64               // the part of bytes that is due to relay limits above 1, see Record.repeatBytes

	index  *index      // nil while a scan is faster
	sorted keySet      // the keys in ascending order, as of the last call of sortedKeys
	start  int         // all positions before start are gaps
	topics *topicIndex // nil until a message in sorted has a topic

	_ [24]byte // pads the struct to 192 bytes, a size that Go aligns to a cache line
}

// lastLookup caches the result of the last Find in any store of an Arena, because each packet is looked up twice: in
// Check and in Step.
type lastLookup struct {
	store    *Store
	key      Key
	position int
	found    bool
}

// scanLimit is the number of messages up to which a store has no index: a scan is fast enough.
const scanLimit = 8

// Estimates for the memory that a node needs. recordBytes is for a message without its text: a Record, a Message, and
// the message's share of the index and of the protocol's state. arrivalBytes is for an arrival without its path.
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

// End returns the position of the next message, which is the number of messages including the forgotten ones.
func (s *Store) End() int { return s.end }

// Start returns the first position that can have a message.
func (s *Store) Start() int {
	if s.more == nil {
		return 0
	}
	return s.more.start
}

// Has reports whether a position, which must be below End, still holds a message.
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

// At returns a copy of the record at a position, which must not be below Start. For a gap, it returns a zero Record.
// Later Steps do not change the result.
func (s *Store) At(i int) Record { return *s.record(i) }

// record returns the record at position i. The pointer is valid until the next add.
func (s *Store) record(i int) *Record {
	if i == 0 {
		return &s.first
	}
	return s.more.rest.At(i - 1)
}

func (s *Store) ensureMore() *storeExtras {
	if s.more == nil {
		s.more = new(storeExtras)
	}
	return s.more
}

// Prefetch loads into the processor's cache what the next packet will probably need: the latest keys or, if there is
// only one message, its last arrival. The result has no meaning.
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

// repeatBytes estimates how much of the memory of a message's paths is due to a relay limit above 1. It assumes that
// this memory grows in proportion to the relay limit.
func (r *Record) repeatBytes() int64 {
	if r.Relays <= 1 {
		return 0
	}
	ofPaths := r.bytes - recordBytes - r.Message.size()
	return ofPaths - ofPaths/int64(r.Relays) // subtract what the paths would take with the relay limit 1
}

// charge adds bytes to the share of Store.Bytes that the message at position i has.
func (s *Store) charge(i int, bytes int64) {
	s.record(i).bytes += bytes
	if i > 0 { // more.bytes does not include the record at position 0
		s.more.bytes += bytes
	}
}

// Find returns the position of a message, and whether the node has it.
func (s *Store) Find(key Key) (int, bool) {
	last := &s.arena.lastLookup
	if last.key != key || last.store != s {
		s.findAndCache(key)
	}
	return last.position, last.found
}

// findAndCache finds a key, and stores the result in the Arena's lastLookup.
func (s *Store) findAndCache(key Key) {
	last := &s.arena.lastLookup
	last.store, last.key = s, key
	last.position, last.found = s.find(key)
}

// find looks for a key among the last deliveries, and then in the index or, in a small store, in all records.
func (s *Store) find(key Key) (int, bool) {
	if more := s.more; more != nil && s.end > 1 {
		if key.Time > more.latest {
			return 0, false
		}

		oldestCached := max(s.end-len(more.lastKeys), 1) // position 0 is never in lastKeys
		for i := s.end - 1; i >= oldestCached; i-- {
			if more.lastKeys[i%len(more.lastKeys)] != key {
				continue
			}
			if more.forgotten == 0 || s.Has(i) { // without gaps, Has need not read the record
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

// Known returns the stored message with this key and text, or nil. With it, a driver that decodes packets need not
// allocate a new Message for each copy.
func (s *Store) Known(key Key, text []byte) *Message {
	if i, ok := s.Find(key); ok {
		if m := s.record(i).Message; m.Text == string(text) {
			return m
		}
	}
	return nil
}

// add stores a new message without any arrival, and returns its position.
func (s *Store) add(m *Message, relays uint8) int {
	i := s.end
	s.end++
	if m.IsUrgent {
		s.arena.hasUrgent = true
	}

	// Update the cache of Find, which may say that the message is missing.
	last := &s.arena.lastLookup
	last.store, last.key = s, m.Key
	last.position, last.found = i, true

	r := Record{Message: m, Relays: relays, bytes: recordBytes + m.size()}
	if i == 0 {
		s.first = r
		return i
	}

	more := s.ensureMore()
	if i == 1 && s.first.Message != nil { // latest does not include the message at position 0 yet
		more.latest = s.first.Message.Time
	}
	more.latest = max(more.latest, m.Time)
	more.lastKeys[i%len(more.lastKeys)] = m.Key
	more.rest.Add(r)
	more.bytes += r.bytes

	if i == scanLimit { // the store has just outgrown the scan
		more.index = newIndex()
		for j := range s.From(0) {
			more.index.add(s, j)
		}
	} else if i > scanLimit {
		more.index.add(s, i)
	}
	return i
}

// The values of the argument keepsAll of addArrival.
const (
	limitPaths   = false
	keepAllPaths = true
)

// addArrival adds an arrival whose path ends at the sender, and returns the path extended to this node. It only counts
// the arrival, and returns nil, in two cases:
//
//   - The message has enough paths (see pathsFull), and keepsAll is false.
//   - The arrival is a duplicate, and the store has no room for its path.
func (s *Store) addArrival(n *Node, i int, path *Path, keepsAll bool) *Path {
	r := s.record(i)
	hasEnough := !keepsAll && n.pathsFull(len(r.Arrivals))
	isDuplicate := len(r.Arrivals) > 0
	if hasEnough || (isDuplicate && !s.hasRoomForPath()) {
		r.WithoutPath++
		s.arena.paths.dropUncharged()
		return nil
	}

	path = s.arena.paths.Append(path, n.id)
	s.addArrivalHere(n, i, path, n.now())
	return path
}

// countArrival counts a duplicate of the message at position i without keeping its path.
func (s *Store) countArrival(i int) { s.record(i).WithoutPath++ }

// addArrivalHere adds an arrival whose path already ends at this node.
func (s *Store) addArrivalHere(n *Node, i int, path *Path, at time.Duration) {
	r := s.record(i)
	if r.Arrivals == nil {
		r.Arrivals = s.arena.arrivals.Take(n.arrivalsExpected())[:0]
	}
	r.Arrivals = append(r.Arrivals, Arrival{Path: path, At: at})

	repeatBytesBefore := r.repeatBytes()
	newPathBytes := s.arena.paths.takeBytes()
	s.charge(i, arrivalBytes+newPathBytes)
	if i > 0 { // BytesWithoutRepeats asks the record at position 0 directly
		s.more.repeatBytes += r.repeatBytes() - repeatBytesBefore
	}
}

// sortedKeys returns all keys in ascending order. It only sorts what was added since the last call, so a
// store that is never reconciled pays nothing for it.
func (s *Store) sortedKeys() keySet {
	more := s.ensureMore()
	// Each position that an earlier call has sorted is either still in more.sorted, or forgotten. All forgotten
	// positions were sorted, because forgetBefore begins by calling sortedKeys.
	firstUnsorted := len(more.sorted) + more.forgotten
	if firstUnsorted == s.end {
		return more.sorted
	}

	added := make([]entry, s.end-firstUnsorted)
	for i := range added {
		m := s.record(firstUnsorted + i).Message
		added[i] = entry{Key: m.Key, textHash: m.textHash(), position: firstUnsorted + i}
		more.countTopic(m.Topic, 1)
	}
	more.sorted.add(added)
	return more.sorted
}

// minPathsKept sets the default limit on the paths of one message, which is max(minPathsKept, number of peers + 1).
// Without a limit, protocols that send a message again and again could fill the memory.
const minPathsKept = 64

// pathsFull reports whether a message with the given number of arrivals gets no more paths.
func (n *Node) pathsFull(arrivals int) bool {
	if keep := n.arena.cfg.PathsKept; keep > 0 {
		return arrivals >= keep
	}
	return arrivals >= minPathsKept && arrivals > n.peers.Len()
}

// arrivalsExpected returns the initial capacity of Record.Arrivals. A node with few peers expects one arrival from
// each peer, as in flooding on a sparse graph.
func (n *Node) arrivalsExpected() int {
	if n.arena.cfg.PathsKept == 1 {
		return 1
	}
	const fewPeers = 4
	if degree := n.peers.Len(); degree > 0 && degree <= fewPeers {
		return degree
	}
	return 1
}
