package flood

import (
	"cmp"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/core/slab"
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
	gossip.Base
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
var Flood = gossip.ProtocolInfo{
	Name:    "flood",
	Summary: "relay every accepted copy to all peers but its sender, up to a relay limit",
	Doc: `
Each message carries a relay limit R, set with send-message --relays. A node accepts a message at most R
times from each peer and sends it at most R times to each peer. It relays every copy that it accepts to
all peers except the sender, so each node records R x degree paths.`[1:],
	Source: "the Python program gossip-network-example",
	Goal:   gossip.Reliable,
	Style:  gossip.RepeatedFlooding,
	Prepare: func(param.Values) (gossip.ProtocolSetup, error) {
		memory := new(slab.Allocator[linkCount])
		return gossip.ProtocolSetup{New: func() gossip.Behavior { return &flood{memory: memory} }}, nil
	},
}

// linkCount says how often a message was sent to one peer, and accepted from it.
type linkCount struct {
	peer           gossip.NodeID
	sent, accepted uint8
}

func (f *flood) countsOf(e *gossip.Env, i int) *linkCounts {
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

func (f *flood) Forgot(e *gossip.Env) { f.moreCounts().DropBefore(e.Store().Start() - 1) }

// Up to countScanLimit counters, a scan is faster than a binary search.
const countScanLimit = 16

// at returns the counter for a peer, which is probably at position hint. A long list is most likely in
// ascending order.
func (c *linkCounts) at(peer gossip.NodeID, hint int) *linkCount {
	if hint < len(c.counts) && c.counts[hint].peer == peer {
		return &c.counts[hint]
	}
	if len(c.counts) > countScanLimit {
		k, found := slices.BinarySearchFunc(c.counts, peer, func(l linkCount, id gossip.NodeID) int {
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
func (f *flood) LinkChanged(_ *gossip.Env, _ gossip.NodeID, _ gossip.LinkChange) {
	f.changes++
}

func (f *flood) Published(e *gossip.Env, i int) {
	f.relay(e, i, 0, e.Relay(i))
}

func (f *flood) relay(e *gossip.Env, i int, from gossip.NodeID, p gossip.Packet) {
	c := f.countsOf(e, i)
	if c.fullSince == f.changes+1 {
		return
	}
	full := true
	for k := range e.Peers().Len() {
		peer := e.Peers().At(k)
		l := c.at(peer, k)
		if peer != from && l.sent < p.Relays {
			l.sent++
			e.Send(peer, p)
		}
		full = full && l.sent >= p.Relays
	}
	if full {
		c.fullSince = f.changes + 1
	}
}

func (f *flood) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	if p.Kind != gossip.Relay {
		return
	}
	i, limit := e.Store().End(), p.Relays // the position that a new message gets
	if stored, known := e.Store().Find(p.Message.Key); known {
		i, limit = stored, e.Record(stored).Relays
	}
	c := f.countsOf(e, i).at(from, 0)
	if c.accepted >= limit {
		e.Discard(i)
		return
	}
	c.accepted++
	f.relay(e, i, from, e.AcceptCopy(from, p))
}

func (f *flood) Prefetch() int {
	if len(f.first.counts) == 0 {
		return 0
	}
	return int(f.first.counts[0].sent)
}
