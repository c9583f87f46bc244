package phi

import (
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/gossip"
)

// Body is the content of a Syn, an Ack or an Ack2. It has two lists, both ascending by ID: a digest, which has only
// the versions of members, and the states of members. Its text is
//
//	<id>:<generation>:<heartbeat>,...;<id>:<generation>:<heartbeat>:<has left>[:<tokens>],...
//
// where <has left> is 0 or 1, and each token has 16 hexadecimal digits.
type Body struct {
	digest, states versionList
	extras         []extra // ascending by ID
}

// extra is what the state of a member has besides its version. Most states have no extra.
type extra struct {
	id      gossip.NodeID
	hasLeft bool
	tokens  *tokens // nil if the receiver knows this generation of the member, and so has its tokens
}

// takeExtra returns the extra of the state with the given ID, and the extras that remain. If the state has no extra,
// the first result is empty. The caller visits the states in ascending order, so only extras[0] can match.
func takeExtra(extras []extra, id gossip.NodeID) (extra, []extra) {
	if len(extras) > 0 && extras[0].id == id {
		return extras[0], extras[1:]
	}
	return extra{id: id}, extras
}

// BodyOf returns the body of a Syn, an Ack or an Ack2.
func BodyOf(p *gossip.Packet) *Body { return p.Control.Body.(*Body) }

// HeartbeatOf returns the heartbeat in the state of a member, or 0 if the body has none.
func (b *Body) HeartbeatOf(id gossip.NodeID) uint32 {
	if i, found := slices.BinarySearch(b.states.ids, id); found {
		return b.states.versions[i].heartbeat()
	}
	return 0
}

const tokenBytes = 8

// AppendText implements encoding.TextAppender.
func (b *Body) AppendText(text []byte) ([]byte, error) {
	for i := range b.digest.ids {
		text = b.digest.appendItem(text, i)
	}
	text = append(text, ';')

	extras := b.extras
	for i, id := range b.states.ids {
		var x extra
		x, extras = takeExtra(extras, id)

		text = b.states.appendItem(text, i)
		if x.hasLeft {
			text = append(text, ":1"...)
		} else {
			text = append(text, ":0"...)
		}
		if x.tokens != nil {
			text = append(text, ':')
			for _, token := range *x.tokens {
				text = fmt.Appendf(text, "%016x", token)
			}
		}
	}
	return text, nil
}

// WireSize implements gossip.SizedBody.
func (b *Body) WireSize() int {
	size := b.digest.textSize() + len(";") + b.states.textSize()
	size += len(b.states.ids) * len(":0") // the field <has left> of each state
	for _, x := range b.extras {
		if x.tokens != nil {
			size += len(":") + hex.EncodedLen(tokenBytes)*len(*x.tokens)
		}
	}
	return size
}

var errBody = errors.New("expected <id>:<generation>:<heartbeat>,...;" +
	"<id>:<generation>:<heartbeat>:<0 or 1>[:<tokens>],... with ascending IDs")

func parseBody(text []byte) (any, error) {
	digest, states, hasBoth := strings.Cut(string(text), ";")
	if !hasBoth {
		return nil, errBody
	}

	b := new(Body)
	if !parseItems(digest, b.addDigestItem) || !parseItems(states, b.addStateItem) {
		return nil, errBody
	}
	return b, nil
}

// addDigestItem adds a parsed item to the digest, and reports whether the item is valid.
func (b *Body) addDigestItem(id gossip.NodeID, v version, rest string) bool {
	b.digest.add(id, v)
	return rest == ""
}

// addStateItem adds a parsed item to the states, and reports whether the item is valid.
func (b *Body) addStateItem(id gossip.NodeID, v version, rest string) bool {
	b.states.add(id, v)
	x, ok := parseExtra(id, rest)
	if x.hasLeft || x.tokens != nil {
		b.extras = append(b.extras, x)
	}
	return ok && v.generation() != unknownGeneration
}

// parseItems calls take for each item of a list, with the item's ID, its version and its remaining fields. It reports
// whether the list is well formed and take has accepted all items.
func parseItems(list string, take func(id gossip.NodeID, v version, rest string) bool) bool {
	if list == "" {
		return true
	}

	var previousID gossip.NodeID
	for item := range strings.SplitSeq(list, ",") {
		rest := item
		var numbers [3]uint64 // the ID, the generation and the heartbeat
		for i := range numbers {
			var field string
			var err error
			field, rest, _ = strings.Cut(rest, ":")
			if numbers[i], err = strconv.ParseUint(field, 10, 32); err != nil {
				return false
			}
		}

		id := gossip.NodeID(numbers[0])
		v := newVersion(uint32(numbers[1]), uint32(numbers[2]))
		if id > gossip.MaxNodeID || id <= previousID {
			return false
		}
		if v.generation() == unknownGeneration && v.heartbeat() != 0 {
			return false
		}

		if !take(id, v, rest) {
			return false
		}
		previousID = id
	}
	return true
}

// parseExtra parses the fields <has left>[:<tokens>] of a state, and reports whether they are valid.
func parseExtra(id gossip.NodeID, fields string) (extra, bool) {
	flag, digits, hasTokens := strings.Cut(fields, ":")
	x := extra{id: id, hasLeft: flag == "1"}
	if flag != "0" && flag != "1" {
		return x, false
	}
	if !hasTokens {
		return x, true
	}

	data, err := hex.DecodeString(digits)
	if err != nil {
		return x, false
	}
	if len(data) == 0 || len(data)%tokenBytes != 0 || len(data) > maxTokens*tokenBytes {
		return x, false
	}

	x.tokens = new(make(tokens, len(data)/tokenBytes))
	for i := range *x.tokens {
		(*x.tokens)[i] = binary.BigEndian.Uint64(data[i*tokenBytes:])
	}
	return x, slices.IsSorted(*x.tokens)
}
