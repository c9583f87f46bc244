package gossiptest

import (
	"fmt"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// announcer is a small correct protocol with a Body and a Metric. A node announces each new message, and its
// peers request those that they lack.
type announcer struct {
	gossip.Base
	announce, request *gossip.PacketKind
	requests          int
}

// keyBody names a message.
type keyBody gossip.Key

func (k keyBody) Append(b []byte) []byte { return fmt.Appendf(b, "%d@%d", k.Origin, k.Time) }

func parseKey(text []byte) (gossip.Body, error) {
	var k keyBody
	_, err := fmt.Sscanf(string(text), "%d@%d", &k.Origin, &k.Time)
	return k, err
}

// announcerRow returns a row with kinds of its own, which a test may change. If wrap is not nil, it returns
// the Behavior of a node in place of the announcer.
func announcerRow(wrap func(*announcer) gossip.Behavior) gossip.ProtocolInfo {
	announce := &gossip.PacketKind{Name: "inv", Verb: "/INV", Content: gossip.BodyContent, Parse: parseKey}
	request := &gossip.PacketKind{Name: "want", Verb: "/WANT", Content: gossip.BodyContent, Parse: parseKey}
	create := func() gossip.Behavior {
		a := &announcer{announce: announce, request: request}
		if wrap != nil {
			return wrap(a)
		}
		return a
	}
	return gossip.ProtocolInfo{
		Name: "announcer", Summary: "announce and request", Doc: "It is an example.", Source: "this test",
		Goal: gossip.Reliable, Style: gossip.Reactive, Packets: []*gossip.PacketKind{announce, request},
		Metrics: []gossip.Metric{{Name: "announcer_requests", Unit: "packets", Doc: "requests sent"}},
		Prepare: func(param.Values) (gossip.ProtocolSetup, error) {
			return gossip.ProtocolSetup{New: create}, nil
		},
	}
}

func (a *announcer) Published(e *gossip.Env, i int) { a.announceToPeers(e, i, 0) }

func (a *announcer) announceToPeers(e *gossip.Env, i int, except gossip.NodeID) {
	body := keyBody(e.Record(i).Message.Key)
	e.SendToPeers(gossip.Packet{Kind: a.announce, Control: &gossip.Control{Body: body}}, except)
}

func (a *announcer) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	switch p.Kind {
	case gossip.Relay:
		if i, isNew := e.Accept(from, p); isNew {
			a.announceToPeers(e, i, from)
		}
	case a.announce:
		if _, isKnown := e.Store().Find(gossip.Key(p.Control.Body.(keyBody))); !isKnown {
			a.requests++
			e.SendBody(from, a.request, p.Control.Body)
		}
	case a.request:
		if i, isKnown := e.Store().Find(gossip.Key(p.Control.Body.(keyBody))); isKnown {
			e.Send(from, e.Relay(i))
		}
	}
}

func (a *announcer) Measure(*gossip.Env, string) float64 { return float64(a.requests) }
