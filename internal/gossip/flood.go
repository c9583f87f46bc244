package gossip

import (
	"cmp"
	"slices"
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
	emptyMethods
	first   linkCounts          // of the first message
	more    *chunks[linkCounts] // of the others: message i is at i-1
	changes uint32              // how often a link came up or went down
}

// linkCounts says how often one message crossed each link of the node.
type linkCounts struct {
	counts    []linkCount // in the order that the peers had at first
	fullSince uint32      // 1 + changes when every peer had as many copies as it may get; 0: not yet
}

func floodProtocol() ProtocolInfo {
	return ProtocolInfo{
		Name:    "flood",
		Summary: "relay every accepted copy to all peers but its sender, up to a relay limit",
		Doc: `
Each message carries a relay limit R, set with send-message --relays. A node accepts a message at most R
times from each peer and sends it at most R times to each peer. It relays every copy that it accepts to
all peers except the sender, so each node records R x degree paths.`[1:],
		Source:             "the Python program gossip-network-example",
		GuaranteesDelivery: true, RelaysAtOnce: true, UsesRelayLimit: true,
		prefetch: prefetchFlood,
		prepare: func(values) func() protocolState {
			return func() protocolState { return new(flood) }
		},
	}
}

type linkCount struct {
	peer           NodeID
	sent, accepted uint8
}

func (f *flood) countsOf(n *Node, i int) *linkCounts {
	c := &f.first
	if i > 0 {
		for f.moreCounts().len < i {
			f.more.add(linkCounts{})
		}
		c = f.more.at(i - 1)
	}
	if c.counts == nil {
		c.counts = n.store.shared.linkCounts.take(n.peers.Len())
		for k := range c.counts {
			c.counts[k].peer = n.peers.At(k)
		}
	}
	return c
}

func (f *flood) moreCounts() *chunks[linkCounts] {
	if f.more == nil {
		f.more = new(chunks[linkCounts])
	}
	return f.more
}

func (f *flood) forgot(n *Node) { f.moreCounts().dropBefore(n.store.Start() - 1) }

// Up to countScanLimit counters, a scan is faster than a binary search.
const countScanLimit = 16

// at returns the counter for a peer, which is probably at position hint. A long list is most likely in
// ascending order.
func (c *linkCounts) at(peer NodeID, hint int) *linkCount {
	if hint < len(c.counts) && c.counts[hint].peer == peer {
		return &c.counts[hint]
	}
	if len(c.counts) > countScanLimit {
		k, found := slices.BinarySearchFunc(c.counts, peer, func(l linkCount, id NodeID) int {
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

// linkChanged makes every fullSince invalid: a peer may have joined.
func (f *flood) linkChanged(_ *Node, _ NodeID, _ bool) {
	f.changes++
}

func (f *flood) published(n *Node, i int) {
	f.relay(n, i, 0, n.packetFor(Relay, i))
}

func (f *flood) relay(n *Node, i int, from NodeID, p Packet) {
	c := f.countsOf(n, i)
	if c.fullSince == f.changes+1 {
		return
	}
	full := true
	for k := range n.peers.Len() {
		peer := n.peers.At(k)
		l := c.at(peer, k)
		if peer != from && l.sent < p.Relays {
			l.sent++
			n.send(peer, p)
		}
		full = full && l.sent >= p.Relays
	}
	if full {
		c.fullSince = f.changes + 1
	}
}

func (f *flood) receive(n *Node, from NodeID, p *Packet) {
	if p.Kind != Relay {
		return
	}
	i, known := n.store.Find(p.Message.Key)
	if !known {
		i = n.store.add(p.Message, p.Relays)
	}
	r := n.store.record(i).Relays
	c := f.countsOf(n, i).at(from, 0)
	if c.accepted >= r {
		n.store.countArrival(i)
		return
	}
	c.accepted++
	path := n.store.addArrival(n, i, p.Path, true)
	if path == nil { // there is no room for it, but the peers get it
		path = n.Paths().Append(p.Path, n.id)
	}
	here := Packet{Kind: Relay, Message: n.store.record(i).Message, Path: path, Relays: r}
	if !known {
		n.deliver(from, here)
	}
	f.relay(n, i, from, here)
}
