package wire

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/decimal"
	"gossip/internal/core/gossip"
	"gossip/internal/core/sample"
	"gossip/internal/core/tag"
)

// appendMembers appends [number,[id,state,number,accuser],...]. If the kind has a body, a space and the body
// follow.
func appendMembers(b []byte, p gossip.Packet) []byte {
	b = strconv.AppendUint(append(b, '['), uint64(p.Control.Members.Number), 10)
	for _, d := range p.Control.Members.List {
		b = strconv.AppendUint(append(b, ",["...), uint64(d.ID), 10)
		b = strconv.AppendUint(append(b, ','), uint64(d.State), 10)
		b = strconv.AppendUint(append(b, ','), uint64(d.Number), 10)
		b = strconv.AppendUint(append(b, ','), uint64(d.Accuser), 10)
		b = append(b, ']')
	}
	if b = append(b, ']'); p.Kind.Parse != nil {
		b = AppendBody(append(b, ' '), p)
	}
	return b
}

func membersSize(p gossip.Packet) int {
	n := len("[]") + digits(int64(p.Control.Members.Number))
	for _, d := range p.Control.Members.List {
		n += len(",[,0,,]") + decimal.Len(uint32(d.ID)) + decimal.Len(d.Number) + decimal.Len(uint32(d.Accuser))
	}
	if p.Kind.Parse != nil {
		n += len(" ") + bodySize(p)
	}
	return n
}

func parseMembers(parser *Parser, kind *gossip.PacketKind, payload []byte) (gossip.Packet, error) {
	s, ok := scanner{rest: payload}, true
	numberAfter := func(before byte, maxValue int64) (v int64) {
		if ok = ok && s.take(before); ok {
			v, ok = s.number(maxValue)
		}
		ok = ok && v <= maxValue
		return v
	}
	p := &gossip.MemberPacket{Number: uint32(numberAfter('[', math.MaxUint32))}
	for ok && s.take(',') {
		p.List = append(p.List, gossip.Descriptor{
			ID:      gossip.NodeID(numberAfter('[', gossip.MaxNodeID)),
			State:   gossip.MemberState(numberAfter(',', int64(gossip.Left))),
			Number:  uint32(numberAfter(',', math.MaxUint32)),
			Accuser: gossip.NodeID(numberAfter(',', gossip.MaxNodeID)),
		})
		ok = ok && s.take(']')
	}
	ok = ok && s.take(']')
	if body, hasBody := bytes.CutPrefix(s.rest, []byte(" ")); ok && hasBody && kind.Parse != nil {
		packet, err := parseBody(parser, kind, body)
		if err == nil {
			packet.Control.Members = p
		}
		return packet, err
	}
	if !ok || s.end() != nil {
		return gossip.Packet{}, fmt.Errorf("invalid payload %s; "+
			"%s takes [<number>, [<node>, <state>, <number>, <node>], ...]", excerpt(payload), kind.Verb)
	}
	return gossip.Packet{Control: &gossip.Control{Members: p}}, nil
}

// Member is what a node knows of another one.
type Member struct {
	ID          int      `json:"id"`
	Addr        string   `json:"addr"`
	State       string   `json:"state"`    // see gossip.MemberState
	SinceNS     int64    `json:"since_ns"` // Unix ns
	By          int      `json:"by"`       // who told of it; 0 if nobody did
	Cause       string   `json:"cause"`    // see gossip.Cause
	Peer        bool     `json:"peer"`     // the protocol sends to it
	Age         uint32   `json:"age"`      // see gossip.Node.Age
	Incarnation uint32   `json:"incarnation,omitempty"`
	Phi         *float64 `json:"phi,omitempty"` // see gossip.Node.Phi
	NodeTags             // none if it is dead or has left
}

// MembersReply is the reply to /MEMBERS.
type MembersReply struct {
	Node    int      `json:"node"`
	Members []Member `json:"members"` // ascending by id, with the node itself
}

// MemberSummary is the short form of a MembersReply, in a Status. It is without the node itself.
type MemberSummary struct {
	Alive   int   `json:"alive"`
	Suspect []int `json:"suspect"` // ascending, as the next two
	Dead    []int `json:"dead"`
	Left    []int `json:"left"`
}

// SampleRequest is the payload of /SAMPLE.
type SampleRequest struct {
	Count int      `json:"count"`
	By    string   `json:"by"`             // one of sample.Orders
	Tags  []string `json:"tags,omitempty"` // the conditions of a tag.Filter
}

// SampleQuery is a valid SampleRequest.
type SampleQuery struct {
	Count  int
	Order  sample.Order
	Filter tag.Filter
}

// ParseSample parses the payload of /SAMPLE. It asks for one uniform peer unless it says otherwise.
func ParseSample(payload []byte) (SampleQuery, error) {
	orders := sample.Orders()
	r := SampleRequest{Count: 1, By: orders[sample.Uniform]}
	if len(payload) > 0 {
		if err := ParseLists(payload, &r); err != nil {
			return SampleQuery{}, err
		}
	}
	i := slices.Index(orders, r.By)
	if r.Count < 1 || i < 0 {
		return SampleQuery{}, errors.New(`"count" must be at least 1, and "by" must be one of ` +
			strings.Join(orders, ", "))
	}
	filter, err := tag.Filter{}.With(r.Tags...)
	return SampleQuery{r.Count, sample.Order(i), filter}, err
}

// SampleReply is the reply to /SAMPLE.
type SampleReply struct {
	Node  int           `json:"node"`
	Peers []SampledPeer `json:"peers"`

	// These are set only if the request has tags.
	Tags       []string `json:"tags,omitempty"`       // the filter that the node has applied
	Incomplete bool     `json:"incomplete,omitempty"` // as in ReadReply
}

// SampledPeer is a member to talk to.
type SampledPeer struct {
	ID   int    `json:"id"`
	Addr string `json:"addr"`
	Age  uint32 `json:"age"`
	NodeTags
}
