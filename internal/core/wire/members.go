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

// appendMembers appends a gossip.MemberPacket as [number,[id,state,number,accuser],...]. The first number is that of
// the packet, and each inner list is a gossip.Descriptor. If the kind of the packet has a body, and so has a Parse
// function, a space and the body follow.
func appendMembers(b []byte, p gossip.Packet) []byte {
	b = strconv.AppendUint(append(b, '['), uint64(p.Control.Members.Number), 10)
	for _, d := range p.Control.Members.List {
		b = strconv.AppendUint(append(b, ",["...), uint64(d.ID), 10)
		b = strconv.AppendUint(append(b, ','), uint64(d.State), 10)
		b = strconv.AppendUint(append(b, ','), uint64(d.Number), 10)
		b = strconv.AppendUint(append(b, ','), uint64(d.Accuser), 10)
		b = append(b, ']')
	}
	b = append(b, ']')

	if p.Kind.Parse != nil {
		b = AppendBody(append(b, ' '), p)
	}
	return b
}

func membersSize(p gossip.Packet) int {
	n := len("[]") + digitCount(int64(p.Control.Members.Number))
	for _, d := range p.Control.Members.List {
		n += len(",[,,,]") + 1 // the punctuation, and the single digit of the state
		n += decimal.Len(uint32(d.ID)) + decimal.Len(d.Number) + decimal.Len(uint32(d.Accuser))
	}
	if p.Kind.Parse != nil {
		n += len(" ") + bodySize(p)
	}
	return n
}

func parseMembers(parser *Parser, kind *gossip.PacketKind, payload []byte) (gossip.Packet, error) {
	s := scanner{rest: payload}
	members, ok := s.members()

	body, hasBody := bytes.CutPrefix(s.rest, []byte(" "))
	if ok && hasBody && kind.Parse != nil {
		packet, err := parseBody(parser, kind, body)
		if err == nil {
			packet.Control.Members = members
		}
		return packet, err
	}

	if !ok || s.end() != nil {
		return gossip.Packet{}, fmt.Errorf("invalid payload %s; "+
			"%s takes [<number>, [<node>, <state>, <number>, <node>], ...]", excerpt(payload), kind.Verb)
	}
	return gossip.Packet{Control: &gossip.Control{Members: members}}, nil
}

// members reads [number,[id,state,number,accuser],...].
func (s *scanner) members() (_ *gossip.MemberPacket, ok bool) {
	number, ok := s.numberAfter('[', math.MaxUint32)
	if !ok {
		return nil, false
	}

	p := &gossip.MemberPacket{Number: uint32(number)}
	for s.take(',') {
		d, ok := s.descriptor()
		if !ok {
			return nil, false
		}
		p.List = append(p.List, d)
	}
	return p, s.take(']')
}

// descriptor reads [id,state,number,accuser].
func (s *scanner) descriptor() (_ gossip.Descriptor, ok bool) {
	id, hasID := s.numberAfter('[', gossip.MaxNodeID)
	state, hasState := s.numberAfter(',', int64(gossip.Left)) // Left is the highest state
	number, hasNumber := s.numberAfter(',', math.MaxUint32)
	accuser, hasAccuser := s.numberAfter(',', gossip.MaxNodeID)
	isClosed := s.take(']')

	d := gossip.Descriptor{
		ID:      gossip.NodeID(id),
		State:   gossip.MemberState(state),
		Number:  uint32(number),
		Accuser: gossip.NodeID(accuser),
	}
	return d, hasID && hasState && hasNumber && hasAccuser && isClosed
}

// Member is what a node knows about another node.
type Member struct {
	ID          int      `json:"id"`
	Addr        string   `json:"addr"`
	State       string   `json:"state"`    // see gossip.MemberState
	SinceNS     int64    `json:"since_ns"` // when the member entered its state, in Unix ns
	By          int      `json:"by"`       // the node that reported the state; 0 if none did
	Cause       string   `json:"cause"`    // see gossip.Cause
	Peer        bool     `json:"peer"`     // the protocol sends to this member
	Age         uint32   `json:"age"`      // see gossip.Node.Age
	Incarnation uint32   `json:"incarnation,omitempty"`
	Phi         *float64 `json:"phi,omitempty"` // see gossip.Node.Phi
	NodeTags             // empty if the member is dead or has left
}

// MembersReply is the reply to /MEMBERS.
type MembersReply struct {
	Node    int      `json:"node"`
	Members []Member `json:"members"` // ascending by ID; includes the node itself
}

// MemberSummary is the short form of a MembersReply that a Status contains. It leaves out the node itself.
type MemberSummary struct {
	Alive int `json:"alive"` // the number of live members

	// Each list has the IDs of the members in that state, in ascending order.
	Suspect []int `json:"suspect"`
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

// ParseSample parses the payload of /SAMPLE. The default is one peer, chosen uniformly.
func ParseSample(payload []byte) (SampleQuery, error) {
	orders := sample.Orders() // the names, indexed by sample.Order
	r := SampleRequest{Count: 1, By: orders[sample.Uniform]}
	if len(payload) > 0 {
		if err := ParseLists(payload, &r); err != nil {
			return SampleQuery{}, err
		}
	}

	order := slices.Index(orders, r.By)
	if r.Count < 1 || order < 0 {
		return SampleQuery{}, errors.New(`"count" must be at least 1, and "by" must be one of ` +
			strings.Join(orders, ", "))
	}

	filter, err := tag.Filter{}.With(r.Tags...)
	return SampleQuery{Count: r.Count, Order: sample.Order(order), Filter: filter}, err
}

// SampleReply is the reply to /SAMPLE.
type SampleReply struct {
	Node  int           `json:"node"`
	Peers []SampledPeer `json:"peers"`

	// The following fields are set only if the request has tags.
	Tags       []string `json:"tags,omitempty"`       // the filter that the node has applied
	Incomplete bool     `json:"incomplete,omitempty"` // see ReadReply.Incomplete
}

// SampledPeer is a member that /SAMPLE has chosen.
type SampledPeer struct {
	ID   int    `json:"id"`
	Addr string `json:"addr"`
	Age  uint32 `json:"age"`
	NodeTags
}
