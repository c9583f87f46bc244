package flood

import (
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

// Flood is the catalog row of the protocol flood.
var Flood = declare.BuiltIn(protocol.Protocol{
	Name:    "flood",
	Summary: "forward every accepted copy to all peers but its sender, up to a relay limit",
	Doc: `
Each message carries a relay limit R, set with send-message --relays. A node accepts a message at most R
times from each peer and sends it at most R times to each peer. It forwards every copy that it accepts to
all peers except the sender, so each node records R x degree paths.

Difference from jyscao/gossip-network-example, the Python program that gossip descends from: when a link comes
up, its two nodes fetch the messages that they have missed. A note says if the coverage depends on that. The
protocol probabilistic floods without this rule.`[1:],
	Source:   "the Python program jyscao/gossip-network-example",
	Reliable: true,
	Prepare:  prepare,
}, gossip.Extension{RelaysDuplicates: true})

// flood is the protocol of the Python program from which this one descends. A message has a relay limit r,
// set by the client that publishes it. A node
//
//   - accepts the message at most r times from each peer,
//   - sends it at most r times to each peer, and
//   - relays it, on each accepted arrival, to every peer but the one it came from.
//
// If the graph is connected and each node has at least 2 peers, the message crosses each link exactly r
// times in each direction. Every node then records r x degree paths, and the origin also records its own path.
// A node with only one peer has nobody to relay to, so it sends nothing back to that peer.
type flood struct {
	protocol.Base
	counters
}

// Receive handles every copy of a message that a peer sends, whether it is the first copy or a duplicate.
func (f *flood) Receive(env protocol.Env, from protocol.NodeID, _ protocol.Packet) {
	e := gossip.Inner(env)
	p := e.Received()

	// A new message gets the next position and the packet's relay limit. A known message keeps its position and limit.
	i := e.Store().End()
	limit := p.Relays
	if stored, known := e.Find(p.Message.Key); known {
		i = stored
		limit = e.Store().At(stored).Relays
	}

	const noHint = 0
	link := f.countsOf(e, i).at(from, noHint)
	if link.accepted >= limit {
		e.Discard(i)
		return
	}
	link.accepted++

	path := e.AcceptCopy(from, p)
	relay := gossip.Packet{Kind: gossip.Relay, Message: e.Store().At(i).Message, Path: path, Relays: limit}
	f.relay(e, i, from, &relay)
}

// relay sends p, a copy of the message at position i, to the peers. It skips the peer from, and each peer that has
// already been sent as many copies as the relay limit allows.
func (f *flood) relay(e gossip.InnerEnv, i int, from protocol.NodeID, p *gossip.Packet) {
	c := f.countsOf(e, i)
	if f.isExhausted(c) {
		return
	}

	isExhausted := true
	peers := e.Peers()
	for k := range peers.Len() {
		peer := peers.At(k)
		link := c.at(peer, k)
		if peer != from && link.sent < p.Relays {
			link.sent++
			e.SendPacket(peer, p)
		}
		if link.sent < p.Relays {
			isExhausted = false
		}
	}

	if isExhausted {
		f.markExhausted(c)
	}
}

// Delivered is called only at the origin, because with RelaysDuplicates all copies from peers go to Receive.
func (f *flood) Delivered(env protocol.Env, _ protocol.NodeID, i int) {
	e := gossip.Inner(env)
	record := e.Store().At(i)
	path := record.Arrivals[0].Path
	p := gossip.Packet{Kind: gossip.Relay, Message: record.Message, Path: path, Relays: record.Relays}
	f.relay(e, i, 0, &p)
}
