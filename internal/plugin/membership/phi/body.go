package phi

import (
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/gossip"
)

// Version says how recent the state of a member is.
type Version struct {
	ID         gossip.NodeID
	Generation uint32 // rises with each start of the member
	Heartbeat  uint32 // rises in each cycle of the member, and with chitchat for each packet that it gets
}

// lastHeartbeat is that of a process that has shut down or left. No heartbeat that is still spreading exceeds it.
const lastHeartbeat = math.MaxUint32

func (v Version) isNewerThan(other Version) bool {
	return v.Generation > other.Generation || v.Generation == other.Generation && v.Heartbeat > other.Heartbeat
}

// State is what nodes gossip about a member.
type State struct {
	Version
	HasLeft bool
	tokens  *tokens // nil if the receiver knows this generation
}

// Body is the content of a Syn, an Ack or an Ack2. Both lists are ascending by ID. Its text is
//
//	<id>:<generation>:<heartbeat>,...;<id>:<generation>:<heartbeat>:<has left>[:<tokens>],...
//
// where <has left> is 0 or 1, and each token has 16 hexadecimal digits.
type Body struct {
	Versions []Version
	States   []State
}

// BodyOf returns the body of a Syn, an Ack or an Ack2.
func BodyOf(p *gossip.Packet) *Body { return p.Control.Body.(*Body) }

const tokenBytes = 8

// AppendText implements encoding.TextAppender.
func (b *Body) AppendText(text []byte) ([]byte, error) {
	for i, v := range b.Versions {
		text = v.appendItem(text, i)
	}
	text = append(text, ';')
	for i, s := range b.States {
		if text = append(s.appendItem(text, i), ":0"...); s.HasLeft {
			text[len(text)-1] = '1'
		}
		if s.tokens != nil {
			text = append(text, ':')
			for _, token := range *s.tokens {
				text = fmt.Appendf(text, "%016x", token)
			}
		}
	}
	return text, nil
}

// appendItem appends the version as the i-th item of a list.
func (v Version) appendItem(text []byte, i int) []byte {
	if i > 0 {
		text = append(text, ',')
	}
	text = strconv.AppendUint(text, uint64(v.ID), 10)
	text = strconv.AppendUint(append(text, ':'), uint64(v.Generation), 10)
	return strconv.AppendUint(append(text, ':'), uint64(v.Heartbeat), 10)
}

// WireSize implements gossip.SizedBody.
func (b *Body) WireSize() int {
	size := len(";") + max(len(b.Versions)-1, 0) + max(len(b.States)-1, 0)
	for _, v := range b.Versions {
		size += v.size()
	}
	for i := range b.States {
		s := &b.States[i]
		if size += s.size() + len(":0"); s.tokens != nil {
			size += len(":") + hex.EncodedLen(tokenBytes)*len(*s.tokens)
		}
	}
	return size
}

func (v Version) size() int {
	return digits(uint32(v.ID)) + digits(v.Generation) + digits(v.Heartbeat) + len("::")
}

func digits(x uint32) int {
	if x >= 1e9 { // as nearly all generations are
		return 10
	}
	count := 1
	for limit := uint32(10); x >= limit; limit *= 10 {
		count++
	}
	return count
}

var errBody = errors.New("expected <id>:<generation>:<heartbeat>,...;" +
	"<id>:<generation>:<heartbeat>:<0 or 1>[:<tokens>],... with ascending IDs")

func parseBody(text []byte) (any, error) {
	versions, states, hasBoth := strings.Cut(string(text), ";")
	b := new(Body)
	ok := hasBoth && parseItems(versions, func(v Version, rest string) bool {
		b.Versions = append(b.Versions, v)
		return rest == ""
	}) && parseItems(states, func(v Version, rest string) bool {
		s, ok := parseState(v, rest)
		b.States = append(b.States, s)
		return ok
	})
	if !ok {
		return nil, errBody
	}
	return b, nil
}

// parseItems passes the version of each item of a list to take, with the fields that follow it.
func parseItems(list string, take func(v Version, rest string) bool) bool {
	if list == "" {
		return true
	}
	var last gossip.NodeID
	for rest := range strings.SplitSeq(list, ",") {
		var numbers [3]uint64
		for i := range numbers {
			var field string
			var err error
			field, rest, _ = strings.Cut(rest, ":")
			if numbers[i], err = strconv.ParseUint(field, 10, 32); err != nil {
				return false
			}
		}
		v := Version{gossip.NodeID(numbers[0]), uint32(numbers[1]), uint32(numbers[2])}
		if numbers[0] > gossip.MaxNodeID || v.ID <= last || v.Generation == unknownGeneration && v.Heartbeat != 0 ||
			!take(v, rest) {
			return false
		}
		last = v.ID
	}
	return true
}

func parseState(v Version, fields string) (State, bool) {
	hasLeft, digits, hasTokens := strings.Cut(fields, ":")
	s := State{Version: v, HasLeft: hasLeft == "1"}
	if v.Generation == unknownGeneration || !s.HasLeft && hasLeft != "0" {
		return s, false
	}
	if !hasTokens {
		return s, true
	}
	data, err := hex.DecodeString(digits)
	if err != nil || len(data) == 0 || len(data)%tokenBytes != 0 || len(data) > maxTokens*tokenBytes {
		return s, false
	}
	s.tokens = new(make(tokens, len(data)/tokenBytes))
	for i := range *s.tokens {
		(*s.tokens)[i] = binary.BigEndian.Uint64(data[i*tokenBytes:])
	}
	return s, slices.IsSorted(*s.tokens)
}
