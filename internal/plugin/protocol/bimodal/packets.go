package bimodal

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"strconv"

	"gossip/protocol"
)

// The packets of the protocol. The values of all notices are 0.
var (
	// Recent is a digest: the IDs of messages that the sender offers, in the order of their delivery.
	Recent = &protocol.Kind{Name: "recent", Verb: "/RECENT", Notices: true, Role: protocol.Announcement}
	// Solicit requests some of the messages that a digest has offered, in the order of that digest.
	Solicit = &protocol.Kind{Name: "solicit", Verb: "/SOLICIT", Notices: true, Role: protocol.Request}
	// Expired reports, for each origin and topic, how many messages the sender has stopped offering.
	Expired = &protocol.Kind{Name: "expired", Verb: "/EXPIRED", Body: tallies{}}
)

// tally says that at least count messages of a stream, all published at or before upTo, have expired.
type tally struct {
	streamID
	upTo  int64 // in the unit of protocol.Key.Time
	count int64
}

// tallies is the body of an Expired packet: "origin,time,count" or "origin,time,count,topic", separated by spaces.
type tallies []tally

func (list tallies) AppendText(b []byte) ([]byte, error) {
	for i, t := range list {
		if i > 0 {
			b = append(b, ' ')
		}

		b = strconv.AppendUint(b, uint64(t.origin), 10)
		b = append(b, ',')
		b = strconv.AppendInt(b, t.upTo, 10)
		b = append(b, ',')
		b = strconv.AppendInt(b, t.count, 10)
		if t.topic != "" {
			b = append(b, ',')
			b = append(b, t.topic...)
		}
	}
	return b, nil
}

// maxCount bounds the count of a tally, so that the sum over all streams takes at most half the range of an int64.
const maxCount = math.MaxInt64 / (2 * maxStreams)

var errTally = errors.New("expected origin,time,count or origin,time,count,topic, with positive numbers")

func (list *tallies) UnmarshalText(text []byte) error {
	for entry := range bytes.SplitSeq(text, []byte(" ")) {
		if len(*list) == maxIDsPerPacket {
			return fmt.Errorf("there are more than %d entries", maxIDsPerPacket)
		}
		t, err := parseTally(entry)
		if err != nil {
			return fmt.Errorf("entry %d: %w", len(*list)+1, err)
		}
		*list = append(*list, t)
	}
	return nil
}

// parseTally parses "origin,time,count" or "origin,time,count,topic".
func parseTally(entry []byte) (tally, error) {
	fields := bytes.SplitN(entry, []byte(","), 4)
	if len(fields) < 3 {
		return tally{}, errTally
	}

	var numbers [3]int64
	limits := [...]int64{math.MaxUint32, math.MaxInt64, maxCount} // for the origin, the time and the count
	for i, largest := range limits {
		n, err := strconv.ParseInt(string(fields[i]), 10, 64)
		if err != nil || n < 1 || n > largest {
			return tally{}, errTally
		}
		numbers[i] = n
	}

	origin := protocol.NodeID(numbers[0])
	upTo, count := numbers[1], numbers[2]
	key := protocol.Key{Origin: origin, Time: upTo}
	if !key.Valid() {
		return tally{}, errTally
	}

	t := tally{streamID: streamID{origin: origin}, upTo: upTo, count: count}
	if len(fields) == 3 {
		return t, nil
	}
	t.topic = string(fields[3])
	return t, protocol.CheckTopics(t.topic)
}
