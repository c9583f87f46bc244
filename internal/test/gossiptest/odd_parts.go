package gossiptest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/base/blame"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// oddParts is a series of well-formed parts of one message, which no correct node would send.
type oddParts struct {
	about     string // names the message in a failure
	message   gossip.Message
	needed    int
	isDamaged bool // the pieces do not belong to the text
}

// injectOddParts gives a node series of parts in place of an example with a part. Changing the bytes of a line does
// not suffice, because a protocol goes wrong only after many parts that fit together.
func (s *schedule) injectOddParts(e example) {
	model, err := wire.Decode(e.line, e.from, s.Node(e.to))
	require.NoError(s.t, err)
	_, usual := model.Part()

	for _, needed := range []int{gossip.MaxParts, min(usual+1, gossip.MaxParts), 1, usual} {
		for _, isDamaged := range []bool{false, true} {
			// The restart empties the links of the receiver, which the previous series have filled.
			s.Crash(e.to)
			s.Restart(e.to)

			for _, series := range s.oddMessages(e.route) {
				series.needed = needed
				series.isDamaged = isDamaged
				for _, index := range s.oddIndexes(needed) {
					s.injectPart(e.route, *model, series, index)
				}
			}
			s.Elapse(20 * time.Millisecond)
		}
	}

	// The last series can never be rebuilt. If its parts circulate, requireShortPath notices that meanwhile.
	s.ElapseUntil(func() bool { return len(s.busy) == 0 })
}

// oddMessages returns a series for each relation that the receiver of a route can have to a message.
func (s *schedule) oddMessages(r route) []oddParts {
	const text = "ein Stück\nof a text that fills several pieces"
	message := func(origin gossip.NodeID) gossip.Message {
		s.Now++
		return gossip.Message{Key: gossip.Key{Origin: origin, Time: int64(s.Now)}, Text: text}
	}

	stored := message(r.from)
	s.Receive(r.to, r.from, MessagePacket(gossip.Relay, text, stored.Time, r.from))
	own := gossip.Message{Key: s.Publish(r.to, text, 1), Text: text}
	conflicting := gossip.Message{Key: stored.Key, Text: strings.ToUpper(text)}
	ofOtherTopic := message(r.from)
	ofOtherTopic.Topic = "other"

	return []oddParts{
		{about: "a message that the node has never heard of", message: message(r.from)},
		{about: "a message that the node has", message: stored},
		{about: "another text of a message that the node has", message: conflicting},
		{about: "a message that the node has published", message: own},
		{about: "a message that the node has published before a restart", message: message(r.to)},
		{about: "a message of another topic", message: ofOtherTopic},
	}
}

// oddIndexes returns the extreme indexes, one of them twice, and then more random ones than rebuild a message.
func (s *schedule) oddIndexes(needed int) []int {
	const last = gossip.MaxParts - 1
	count := min(needed+1, gossip.MaxParts)
	return append([]int{last, last, 0}, s.random.Perm(gossip.MaxParts)[:count]...)
}

// injectPart gives a node one part of a series, in a packet that has the kind and the body of the model.
func (s *schedule) injectPart(r route, model gossip.Packet, series oddParts, index int) {
	p := model
	p.Message = series.messageWithPiece(p.Kind.Code, index)
	p.Number = gossip.PartNumber(index, series.needed)
	p.Path = gossip.NewPath(slices.Compact([]gossip.NodeID{p.Message.Origin, r.from}))
	require.NoError(s.t, s.Node(r.to).Check(r.from, p))

	defer func() {
		if cause := recover(); cause != nil {
			s.t.Fatalf("%s makes node %d panic: %v; Receive must expect any part with an index of 0 to 255, "+
				"and Env.Deliver may return -1 however many parts it gets\n%s",
				series.describe(index), r.to, cause, blame.PlaceOfPanic())
		}
	}()
	s.Receive(r.to, r.from, p)
}

// messageWithPiece returns the message of one part, as it comes over the wire.
func (o oddParts) messageWithPiece(code gossip.Code, index int) *gossip.Message {
	m := o.message
	data := code.AppendPiece(nil, m.Text, index, o.needed)
	if o.isDamaged {
		data[0]++
	}

	m.Piece = &gossip.Piece{Data: data, TextSize: m.TextSize(), TextHash: m.TextHash(), Code: code}
	m.Text = ""
	return &m
}

func (o oddParts) describe(index int) string {
	text := fmt.Sprintf("part %d (%d needed) of %s", index, o.needed, o.about)
	if o.isDamaged {
		return "the damaged " + text
	}
	return text
}
