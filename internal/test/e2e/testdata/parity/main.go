// Parity is a user's program whose protocol floods parts. It sends no part with an index below needed, so no piece is
// a slice of the text. Each node forwards each part once, so the number of packets does not depend on timing.
package main

import (
	"slices"

	"gossip/cmd/gossip/cli"
	"gossip/protocol"
)

var piece = &protocol.Kind{Name: "piece", Part: true}

var parity = protocol.Protocol{
	Name: "parity",
	Params: []protocol.Param{
		{Name: "needed", Default: 3, Min: 1, Max: 256, Doc: "parts that rebuild a message"},
		{Name: "parts", Default: 4, Min: 1, Max: 256, Doc: "parts that the origin sends"},
	},
	Kinds: []*protocol.Kind{piece},
	Prepare: func(v protocol.Values) (protocol.Setup, error) {
		newNode := func() protocol.Behavior {
			return &node{needed: v.Int("needed"), parts: v.Int("parts"), held: map[protocol.Key][]protocol.Part{}}
		}
		return protocol.Setup{New: newNode}, nil
	},
}

type node struct {
	protocol.Base
	needed, parts int
	held          map[protocol.Key][]protocol.Part
}

func (n *node) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	for k := range n.parts {
		n.forward(e, from, e.Cut(i, n.needed+k, n.needed))
	}
}

func (n *node) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	n.forward(e, from, p.Part)
	e.Deliver(n.held[p.Part.Key()]...)
}

// forward keeps a part and sends it to all other peers, unless the node has it already.
func (n *node) forward(e protocol.Env, from protocol.NodeID, part protocol.Part) {
	held := n.held[part.Key()]
	if slices.ContainsFunc(held, func(p protocol.Part) bool { return p.Index() == part.Index() }) {
		return
	}

	n.held[part.Key()] = append(held, part)
	for k := range e.Peers().Len() {
		if peer := e.Peers().At(k); peer != from {
			e.Send(peer, protocol.Packet{Kind: piece, Part: part})
		}
	}
}

func main() { cli.Main(parity) }
