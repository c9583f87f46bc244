package flood

import (
	"cmp"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/slab"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

// flood is the protocol of the Python program from which this one descends. A message has a relay limit r,
// set by the client that publishes it. A node
//
//   - accepts the message at most r times from each peer,
//   - sends it at most r times to each peer, and
//   - relays it, on each accepted arrival, to every peer but the one it came from.
//
// If the graph is connected and each node has at least 2 peers, the message crosses each link exactly r
// times in each direction. Every node then records r x degree paths, and the origin one more, its own.
// A node with one peer has nobody to relay to, so its peer gets nothing from it.
type flood struct {
	protocol.Base
	first   linkCounts                 // of the first message
	more    *slab.Chunks[linkCounts]   // of the others: message i is at i-1
	memory  *slab.Allocator[linkCount] // shared with the other nodes of the arena
	changes uint32                     // how often a link came up or went down
}

// linkCounts says how often one message crossed each link of the node.
type linkCounts struct {
	counts    []linkCount // in the order that the peers had at first
	fullSince uint32      // 1 + changes when every peer had as many copies as it may get; 0: not yet
}

// Flood is the row of the protocol flood.
var Flood = declare.BuiltIn(protocol.Protocol{
	Name:    "flood",
	Summary: "relay every accepted copy to all peers but its sender, up to a relay limit",
	Doc: `
Each message carries a relay limit R, set with send-message --relays. A node accepts a message at most R
times from each peer and sends it at most R times to each peer. It relays every copy that it accepts to
all peers except the sender, so each node records R x degree paths.`[1:],
	Source:   "the Python program gossip-network-example",
	Reliable: true,
	Prepare: func(protocol.Values) (protocol.Setup, error) {
		memory := new(slab.Allocator[linkCount])
		return protocol.Setup{New: func() protocol.Behavior { return &flood{memory: memory} }}, nil
	},
}, gossip.Extension{RelaysDuplicates: true})

// linkCount says how often a message was sent to one peer, and accepted from it.
type linkCount struct {
	peer           protocol.NodeID
	sent, accepted uint8
}

func (f *flood) countsOf(e gossip.InnerEnv, i int) *linkCounts {
	c := &f.first
	if i > 0 {
		for f.moreCounts().Len() < i {
			f.more.Add(linkCounts{})
		}
		c = f.more.At(i - 1)
	}
	if c.counts == nil {
		c.counts = f.memory.Take(e.Peers().Len())
		for k := range c.counts {
			c.counts[k].peer = e.Peers().At(k)
		}
	}
	return c
}

func (f *flood) moreCounts() *slab.Chunks[linkCounts] {
	if f.more == nil {
		f.more = new(slab.Chunks[linkCounts])
	}
	return f.more
}

func (f *flood) Forgot(e protocol.Env) {
	f.moreCounts().DropBefore(gossip.Inner(e).Store().Start() - 1)
}

// Up to countScanLimit counters, a scan is faster than a binary search.
const countScanLimit = 16

// at returns the counter for a peer, which is probably at position hint. A long list is most likely in
// ascending order.
func (c *linkCounts) at(peer protocol.NodeID, hint int) *linkCount {
	if hint < len(c.counts) && c.counts[hint].peer == peer {
		return &c.counts[hint]
	}
	if len(c.counts) > countScanLimit {
		k, found := slices.BinarySearchFunc(c.counts, peer, func(l linkCount, id protocol.NodeID) int {
			return cmp.Compare(l.peer, id)
		})
		if found {
			return &c.counts[k]
		}
	}
	for k := range c.counts {
		if c.counts[k].peer == peer {
			return &c.counts[k]
		}
	}
	c.counts = append(c.counts, linkCount{peer: peer})
	return &c.counts[len(c.counts)-1]
}

// LinkChanged makes every fullSince invalid: a peer may have joined.
func (f *flood) LinkChanged(_ protocol.Env, _ protocol.NodeID, _ protocol.LinkChange) {
	f.changes++
}

// Delivered is called only at the origin.
func (f *flood) Delivered(env protocol.Env, _ protocol.NodeID, i int) {
	e := gossip.Inner(env)
	r := e.Store().At(i)
	f.relay(e, i, 0, &gossip.Packet{Kind: gossip.Relay, Message: r.Message, Path: r.Arrivals[0].Path, Relays: r.Relays})
}

func (f *flood) relay(e gossip.InnerEnv, i int, from protocol.NodeID, p *gossip.Packet) {
	c := f.countsOf(e, i)
	if c.fullSince == f.changes+1 {
		return
	}
	full, peers := true, e.Peers()
	for k := range peers.Len() {
		peer := peers.At(k)
		l := c.at(peer, k)
		if peer != from && l.sent < p.Relays {
			l.sent++
			e.SendPacket(peer, p)
		}
		full = full && l.sent >= p.Relays
	}
	if full {
		c.fullSince = f.changes + 1
	}
}

// Receive gets each copy.
func (f *flood) Receive(env protocol.Env, from protocol.NodeID, _ protocol.Packet) {
	e := gossip.Inner(env)
	p := e.Received()
	i, limit := e.Store().End(), p.Relays // the position that a new message gets
	if stored, known := e.Find(p.Message.Key); known {
		i, limit = stored, e.Store().At(stored).Relays
	}
	c := f.countsOf(e, i).at(from, 0)
	if c.accepted >= limit {
		e.Discard(i)
		return
	}
	c.accepted++
	relay := gossip.Packet{Kind: gossip.Relay, Path: e.AcceptCopy(from, p), Relays: limit}
	relay.Message = e.Store().At(i).Message
	f.relay(e, i, from, &relay)
}

// Prefetch reads the counters, so that the simulator can load them in advance.
func (f *flood) Prefetch() int {
	if len(f.first.counts) == 0 {
		return 0
	}
	return int(f.first.counts[0].sent + f.first.counts[len(f.first.counts)-1].sent) // they may be in two cache lines
}
