package gossiptest

import (
	"cmp"
	"maps"
	"slices"

	"gossip/internal/core/gossip"
)

// route is one direction between two nodes.
type route struct{ from, to gossip.NodeID }

// link is the state of one direction of a link.
type link struct {
	route
	packets       []gossip.Packet // the packets in flight, in the order in which they were sent
	isUp          bool
	isOutboxFull  bool // see FillOutbox
	isHeld        bool // see Hold
	hasLostPacket bool // PacketFaults has dropped a packet; see ReportLosses
}

// maxInFlight is how many packets one link may hold. Beyond that, the protocol is assumed to multiply them endlessly.
const maxInFlight = 100_000

// link returns one direction of a link, which it creates at the first use.
func (n *Network) link(from, to gossip.NodeID) *link {
	r := route{from, to}
	l := n.links[r]
	if l == nil {
		l = &link{route: r, isUp: n.protocol.HasMembership()} // a member can reach any node
		n.links[r] = l
	}
	return l
}

func (n *Network) sortedLinks() []*link {
	return slices.SortedFunc(maps.Values(n.links), func(a, b *link) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to))
	})
}

// IsLinkUp reports whether the link between two nodes is up.
func (n *Network) IsLinkUp(a, b gossip.NodeID) bool { return n.link(a, b).isUp }

// SetLink brings a link up or down, and tells both nodes. When it goes down, its packets are lost.
//
// With a membership, a link that is down cannot be opened and carries no datagrams. Nodes are not told when it comes up
// again.
func (n *Network) SetLink(a, b gossip.NodeID, isUp bool) {
	ends := []*link{n.link(a, b), n.link(b, a)}
	for _, l := range ends {
		l.isUp = isUp
	}

	if n.protocol.HasMembership() {
		if !isUp {
			n.breakLink(a, b)
		}
		return
	}

	kind := gossip.LinkUp
	if !isUp {
		kind = gossip.LinkDown
		n.dropPackets(ends[0])
		n.dropPackets(ends[1])
	}
	for _, l := range ends {
		if !n.isDown(l.from) {
			n.Step(l.from, gossip.Event{Kind: kind, Peer: l.to})
		}
	}
}

// FillOutbox drops all packets that one node sends to another, until DrainOutbox is called. The link stays up.
func (n *Network) FillOutbox(from, to gossip.NodeID) { n.link(from, to).isOutboxFull = true }

// DrainOutbox ends FillOutbox, and gives the sender the event LinkDrained.
func (n *Network) DrainOutbox(from, to gossip.NodeID) {
	n.link(from, to).isOutboxFull = false
	n.Step(from, gossip.Event{Kind: gossip.LinkDrained, Peer: to})
}

// Hold keeps the packets from one node to another in flight, until Release. No packet may be in flight in that
// direction when Hold is called.
func (n *Network) Hold(from, to gossip.NodeID) { n.link(from, to).isHeld = true }

// Release lets the packets on all links arrive again.
func (n *Network) Release() {
	for _, l := range n.sortedLinks() {
		l.isHeld = false
		if len(l.packets) > 0 && !slices.Contains(n.busy, l) {
			n.busy = append(n.busy, l)
		}
	}
}

// ReportLosses gives LinkUp to each node that has missed a packet because of PacketFaults, so that the node reconciles
// with the sender. This imitates a driver that numbers its packets, and so notices such losses.
func (n *Network) ReportLosses() {
	lossy := slices.DeleteFunc(n.sortedLinks(), func(l *link) bool { return !l.hasLostPacket })
	for _, l := range lossy {
		l.hasLostPacket = false
		n.Step(l.to, gossip.Event{Kind: gossip.LinkUp, Peer: l.from})
	}
}

func (n *Network) dropPackets(l *link) {
	for _, p := range l.packets {
		n.mass.remove(p.Mass())
	}
	l.packets = nil
	n.busy = slices.DeleteFunc(n.busy, func(other *link) bool { return other == l })
}

// send puts a packet on a link. It reports false if the link is down, its outbox is full, or the receiver is down. A
// packet that PacketFaults drops counts as sent.
func (n *Network) send(l *link, p gossip.Packet) (isSent bool) {
	// As on a real node, a membership's packet to the node itself finds no link. A damaged packet can cause one.
	isToItself := l.from == l.to && n.protocol.Membership().IsAdded
	if !l.isUp || l.isOutboxFull || n.isDown(l.to) || isToItself {
		n.mass.remove(p.Mass())
		return false
	}

	n.Sent[p.Kind]++
	if c := p.Control; c != nil {
		n.Notices[p.Kind] += len(c.Notices)
	}

	if n.random.IntN(100) < n.Faults.Loss && n.faultsApplyTo(&p) {
		n.mass.remove(p.Mass())
		l.hasLostPacket = true
		return true
	}

	if len(l.packets) == 0 && !l.isHeld {
		n.busy = append(n.busy, l)
	}
	l.packets = append(l.packets, p)
	if n.random.IntN(100) < n.Faults.Duplication && n.faultsApplyTo(&p) {
		l.packets = append(l.packets, p)
		n.mass.add(p.Mass())
	}

	if len(l.packets) > maxInFlight*n.linkWidth {
		n.t.Fatalf("%d packets are in flight from node %d to node %d, the last of kind %s: "+
			"the nodes send packets faster than they arrive", len(l.packets), l.from, l.to, p.Kind)
	}
	return true
}

// faultsApplyTo reports whether PacketFaults may affect a packet. With a membership, they affect only datagrams.
func (n *Network) faultsApplyTo(p *gossip.Packet) bool {
	return !n.protocol.HasMembership() || p.Datagram()
}

// arriveAtRandom delivers one packet of a random link.
func (n *Network) arriveAtRandom() {
	l := n.busy[n.random.IntN(len(n.busy))]
	position := 0
	if n.random.IntN(100) < n.Faults.Reordering {
		k := n.random.IntN(len(l.packets))
		if n.faultsApplyTo(&l.packets[k]) {
			position = k
		}
	}
	n.arrive(l, position)
}

// arrive removes the packet at a position from a link, and delivers it.
func (n *Network) arrive(l *link, position int) {
	p := l.packets[position]
	copy(l.packets[1:], l.packets[:position]) // the packets before position shift by one to close the gap
	l.packets = l.packets[1:]
	if len(l.packets) == 0 {
		n.busy = slices.DeleteFunc(n.busy, func(other *link) bool { return other == l })
	}

	if err := n.Node(l.to).Check(l.from, p); err != nil {
		n.t.Fatalf("node %d refuses a packet of kind %s from node %d: %v", l.to, p.Kind, l.from, err)
	}
	if n.codec != nil {
		p = n.codec.roundTrip(n.t, l.from, n.Node(l.to), p)
	}

	if n.transcript != nil {
		n.Logf("%d > %d: %s", l.from, l.to, describePacket(p))
	}
	n.Receive(l.to, l.from, p)
}
