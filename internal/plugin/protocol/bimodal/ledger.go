package bimodal

import (
	"slices"
	"sort"

	"gossip/protocol"
)

// streamID identifies the messages of one origin in one topic. A node accepts either all of these messages or none.
type streamID struct {
	origin protocol.NodeID
	topic  string
}

func streamOf(m protocol.Message) streamID { return streamID{m.Origin, m.Topic} }

// stream is what a node knows about the messages of a streamID. A delivered message expires when the node stops
// offering it. A message is missed if it has expired at a peer, and this node has not delivered it.
type stream struct {
	streamID
	times     []int64 // the publication times of the stored messages, ascending
	forgotten int64   // the number of messages that the store has removed; they are older than the stored ones

	expired     int64 // the number of delivered messages that have expired
	expiredUpTo int64 // the latest publication time among the expired messages

	missed     int64 // the number of messages that the node is known to lack
	missedUpTo int64 // an upper bound on the publication times of the missed messages
}

// deliveredUpTo returns the number of delivered messages that were published at or before a time.
func (s *stream) deliveredUpTo(time int64) int64 {
	stored := sort.Search(len(s.times), func(i int) bool { return s.times[i] > time })
	return s.forgotten + int64(stored)
}

// tally returns what the node reports to its peers about the stream. The count includes the messages that the node has
// missed, so that nodes that hear only from this node learn of them too.
func (s *stream) tally() tally {
	t := tally{streamID: s.streamID, upTo: s.expiredUpTo, count: min(s.expired+s.missed, maxCount)}

	// If a missed message may be later than all expired ones, the tally has to reach up to the missed message. It then
	// counts all messages delivered up to that time, even those that the node still offers.
	if s.missed > 0 && s.missedUpTo > t.upTo {
		t.upTo = s.missedUpTo
		t.count = min(s.deliveredUpTo(s.missedUpTo)+s.missed, maxCount)
	}
	return t
}

// ledger counts the delivered, the expired and the missed messages of each stream.
type ledger struct {
	streams    []stream
	index      map[streamID]int // the position of each stream in streams; nil while a linear scan is faster
	hasTallies bool             // there is something to report, because a message has expired or was missed
}

// scanLimit is the number of streams up to which a ledger has no index.
const scanLimit = 8

// maxStreams bounds what peers can make a node remember. The ledger ignores the messages of any further streams.
const maxStreams = 1 << 16

// stream returns the stream with an ID, and adds it if it is new. It returns nil if a new stream would exceed
// maxStreams. The result is valid until the next call.
func (l *ledger) stream(id streamID) *stream {
	if at, found := l.find(id); found {
		return &l.streams[at]
	}
	if len(l.streams) == maxStreams {
		return nil
	}

	l.streams = append(l.streams, stream{streamID: id})
	if len(l.streams) > scanLimit {
		if l.index == nil {
			l.index = make(map[streamID]int)
		}
		// Add the streams that the index lacks: all of them if the index is new, and otherwise only the last one.
		for i := len(l.index); i < len(l.streams); i++ {
			l.index[l.streams[i].streamID] = i
		}
	}
	return &l.streams[len(l.streams)-1]
}

// find returns the position of a stream in l.streams, and whether the stream exists.
func (l *ledger) find(id streamID) (at int, found bool) {
	if l.index != nil {
		at, found = l.index[id]
		return at, found
	}
	at = slices.IndexFunc(l.streams, func(s stream) bool { return s.streamID == id })
	return at, at >= 0
}

// deliver records a new message, and reports whether the message had counted as missed. A missed message can still
// arrive: each node's window starts at its own delivery, so a peer that received the message late may still offer it.
func (l *ledger) deliver(m protocol.Message) (wasMissed bool) {
	s := l.stream(streamOf(m))
	if s == nil {
		return false
	}

	at, _ := slices.BinarySearch(s.times, m.Time)
	s.times = slices.Insert(s.times, at, m.Time)

	wasMissed = s.missed > 0 && m.Time <= s.missedUpTo
	if wasMissed {
		s.missed--
	}
	return wasMissed
}

// expire counts a delivered message that has left the window.
func (l *ledger) expire(m protocol.Message) {
	if s := l.stream(streamOf(m)); s != nil {
		s.expired++
		s.expiredUpTo = max(s.expiredUpTo, m.Time)
		l.hasTallies = true
	}
}

// forget drops the times of the messages that the store has removed. These messages count as expired, even if their
// window has not ended.
func (l *ledger) forget(e protocol.Env) {
	for i := range l.streams {
		s := &l.streams[i]
		for len(s.times) > 0 {
			oldest := s.times[0]
			if _, isStored := e.Find(protocol.Key{Origin: s.origin, Time: oldest}); isStored {
				break
			}

			s.times = s.times[1:]
			s.forgotten++
			s.expired = max(s.expired, s.forgotten) // not +1, because the message may have expired already
			s.expiredUpTo = max(s.expiredUpTo, oldest)
			l.hasTallies = true
		}
	}
}

// compare records the missed messages that a peer's tally reveals, and returns how many of them the node did not know
// of before.
func (l *ledger) compare(t tally) (revealed int64) {
	s := l.stream(t.streamID)
	if s == nil {
		return 0
	}

	lacking := t.count - s.deliveredUpTo(t.upTo)
	revealed = lacking - s.missed
	if revealed <= 0 {
		return 0
	}

	s.missed += revealed
	s.missedUpTo = t.upTo
	l.hasTallies = true
	return revealed
}

// tallies returns the tallies of up to limit streams. If the ledger has more streams, the list begins at a random one.
func (l *ledger) tallies(e protocol.Env, limit int) (list tallies) {
	if !l.hasTallies {
		return nil
	}

	first := 0
	if len(l.streams) > limit {
		first = e.Rand().IntN(len(l.streams))
	}

	list = make(tallies, 0, min(len(l.streams), limit))
	for i := 0; i < len(l.streams) && len(list) < limit; i++ {
		s := &l.streams[(first+i)%len(l.streams)]
		if t := s.tally(); t.count > 0 {
			list = append(list, t)
		}
	}
	return list
}

// missed returns how many messages the node is known to lack.
func (l *ledger) missed() (sum int64) {
	for i := range l.streams {
		sum += l.streams[i].missed
	}
	return sum
}
