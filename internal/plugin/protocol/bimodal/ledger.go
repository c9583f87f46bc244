package bimodal

import (
	"slices"
	"sort"

	"gossip/protocol"
)

// streamID names the messages of one origin in one topic. A node takes either all of them or none.
type streamID struct {
	origin protocol.NodeID
	topic  string
}

func streamOf(m protocol.Message) streamID { return streamID{m.Origin, m.Topic} }

// stream is what a node knows about the messages of a streamID.
type stream struct {
	streamID
	times     []int64 // of the stored messages, ascending
	forgotten int64   // delivered messages that the store has removed; they are older than the stored ones

	expired, expiredUpTo int64 // how many delivered messages have left the window, and the latest of their times
	missed, missedUpTo   int64 // how many the node is known to lack, and a time that none of them exceeds
}

// deliveredUpTo returns how many delivered messages are not later than a time.
func (s *stream) deliveredUpTo(time int64) int64 {
	return s.forgotten + int64(sort.Search(len(s.times), func(i int) bool { return s.times[i] > time }))
}

// tally includes the missed messages, so that the nodes behind this one learn of them too.
func (s *stream) tally() tally {
	t := tally{streamID: s.streamID, upTo: s.expiredUpTo, count: min(s.expired+s.missed, maxCount)}
	if s.missed > 0 && s.missedUpTo > t.upTo {
		t.upTo, t.count = s.missedUpTo, min(s.deliveredUpTo(s.missedUpTo)+s.missed, maxCount)
	}
	return t
}

// ledger counts the delivered, the expired and the missed messages of each stream.
type ledger struct {
	streams    []stream
	index      map[streamID]int // positions in streams; nil while a scan is faster
	hasTallies bool             // a message has expired or was missed
}

// scanLimit is the number of streams up to which a ledger has no index.
const scanLimit = 8

// maxStreams bounds what peers can make a node remember. It does not count the messages of further streams.
const maxStreams = 1 << 16

// stream finds or adds a stream. It returns nil beyond maxStreams. The result is valid until the next call.
func (l *ledger) stream(id streamID) *stream {
	at, found := l.index[id]
	if l.index == nil {
		at = slices.IndexFunc(l.streams, func(s stream) bool { return s.streamID == id })
		found = at >= 0
	}
	switch {
	case found:
		return &l.streams[at]
	case len(l.streams) == maxStreams:
		return nil
	}
	l.streams = append(l.streams, stream{streamID: id})
	if len(l.streams) > scanLimit {
		if l.index == nil {
			l.index = make(map[streamID]int)
		}
		for i := len(l.index); i < len(l.streams); i++ {
			l.index[l.streams[i].streamID] = i
		}
	}
	return &l.streams[len(l.streams)-1]
}

// deliver counts a new message, and reports whether it counted as missed. A peer that got it late offers it longer.
func (l *ledger) deliver(m protocol.Message) (wasMissed bool) {
	s := l.stream(streamOf(m))
	if s == nil {
		return false
	}
	at, _ := slices.BinarySearch(s.times, m.Time)
	s.times = slices.Insert(s.times, at, m.Time)
	if wasMissed = s.missed > 0 && m.Time <= s.missedUpTo; wasMissed {
		s.missed--
	}
	return wasMissed
}

// expire counts a delivered message that has left the window.
func (l *ledger) expire(m protocol.Message) {
	if s := l.stream(streamOf(m)); s != nil {
		s.expired, s.expiredUpTo, l.hasTallies = s.expired+1, max(s.expiredUpTo, m.Time), true
	}
}

// forget drops the times of the messages that the store has removed. These have expired, even if their window
// has not ended.
func (l *ledger) forget(e protocol.Env) {
	for i := range l.streams {
		s := &l.streams[i]
		for len(s.times) > 0 {
			if _, isStored := e.Find(protocol.Key{Origin: s.origin, Time: s.times[0]}); isStored {
				break
			}
			s.forgotten++
			s.expired, s.expiredUpTo = max(s.expired, s.forgotten), max(s.expiredUpTo, s.times[0])
			s.times, l.hasTallies = s.times[1:], true
		}
	}
}

// compare returns how many missed messages the tally of a peer reveals, beyond those that the node knew of.
func (l *ledger) compare(t tally) (revealed int64) {
	s := l.stream(t.streamID)
	if s == nil {
		return 0
	}
	if revealed = t.count - s.deliveredUpTo(t.upTo) - s.missed; revealed <= 0 {
		return 0
	}
	s.missed, s.missedUpTo, l.hasTallies = s.missed+revealed, t.upTo, true
	return revealed
}

// tallies returns those of up to limit streams. If there are more streams, it begins at a random one.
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
		if t := l.streams[(first+i)%len(l.streams)].tally(); t.count > 0 {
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
