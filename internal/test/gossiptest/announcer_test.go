package gossiptest

import (
	"cmp"
	"fmt"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// announcer is a small correct protocol with a body and a metric. A node announces each new message, and its
// peers request those that they lack.
type announcer struct {
	protocol.Base
	requests int
}

var (
	announce = &protocol.Kind{Name: "inv", Body: keyBody{}}
	request  = &protocol.Kind{Name: "want", Body: keyBody{}}
)

// keyBody names a message. Only defective protocols set the other fields.
type keyBody struct {
	protocol.Key
	text     string // replaces the encoding
	isMarked bool   // is not encoded
}

func (k keyBody) AppendText(b []byte) ([]byte, error) {
	return append(b, cmp.Or(k.text, fmt.Sprintf("%d@%d", k.Origin, k.Time))...), nil
}

func (k *keyBody) UnmarshalText(text []byte) error {
	_, err := fmt.Sscanf(string(text), "%d@%d", &k.Origin, &k.Time)
	return err
}

// announcerRow returns a row with kinds of its own, which a test may change. If wrap is not nil, it returns
// the Behavior of a node in place of the announcer.
func announcerRow(wrap func(*announcer) protocol.Behavior) gossip.ProtocolInfo {
	return Row(protocol.Protocol{
		Name: "announcer", Summary: "announce and request", Doc: "It is an example.", Source: "this test",
		Reliable: true, Kinds: []*protocol.Kind{announce, request},
		Metrics: []protocol.Metric{{Name: "requests", Unit: "packets", Doc: "requests sent"}},
		New: func() protocol.Behavior {
			if wrap != nil {
				return wrap(new(announcer))
			}
			return new(announcer)
		},
	})
}

func (a *announcer) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	announceToPeers(e, keyBody{Key: e.Message(i).Key}, from)
}

func announceToPeers(e protocol.Env, body keyBody, except protocol.NodeID) {
	for k := range e.Peers().Len() {
		if peer := e.Peers().At(k); peer != except {
			e.Send(peer, protocol.Packet{Kind: announce, Body: body})
		}
	}
}

func (a *announcer) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	switch i, isKnown := e.Find(p.Body.(keyBody).Key); {
	case p.Kind == announce && !isKnown:
		a.requests++
		e.Send(from, protocol.Packet{Kind: request, Body: p.Body})
	case p.Kind == request && isKnown:
		e.Relay(from, i)
	}
}

func (a *announcer) Measure(protocol.Oracle, string) float64 { return float64(a.requests) }
