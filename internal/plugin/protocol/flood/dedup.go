package flood

import (
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// dedup relays a message only when it first arrives: the usual form of flooding. A message crosses each
// link at most once in each direction, and (sum of degrees) - (nodes - 1) times in all.
type dedup struct{ gossip.Base }

// Dedup is the row of the protocol dedup.
var Dedup = gossip.ProtocolInfo{
	Name:    "dedup",
	Summary: "relay the first copy to all peers but its sender; suppress duplicates",
	Doc: `
When a message first arrives, a node relays it to all peers except the sender. Duplicates are counted
and their paths are recorded, but they are not relayed. The message's relay limit is ignored.`[1:],
	Source: "flooding with duplicate suppression; common knowledge",
	Goal:   gossip.Reliable,
	Style:  gossip.Flooding,
	Prepare: func(param.Values) (gossip.ProtocolSetup, error) {
		return gossip.ProtocolSetup{New: func() gossip.Behavior { return dedup{} }}, nil
	},
}

func (dedup) Published(e *gossip.Env, i int) {
	e.SendToPeers(e.Relay(i), 0)
}

func (dedup) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	if p.Kind == gossip.Relay {
		if i, isNew := e.Accept(from, p); isNew {
			e.SendToPeers(e.Relay(i), from)
		}
	}
}
