package gossiptest

import (
	"slices"

	"gossip/internal/core/gossip"
)

// startMembers starts nodes with a membership. The contacts of a node are its neighbors in the graph, whose
// nodes must be numbered from 1. If the membership has a FullView, the contacts are all other nodes. When startMembers
// returns, the nodes have sent their first packets, but none has arrived.
func (n *Network) startMembers(edges []Edge) {
	for _, e := range edges {
		for _, id := range e {
			if n.nodes[id] == nil {
				n.nodes[id] = new(process)
			}
		}
		n.addEdge(e[0], e[1])
	}

	n.limits.Nodes = len(n.nodes)
	for _, id := range n.allIDs() {
		contacts := sortedPeers(n.nodes[id].neighbors)
		if n.protocol.Membership().FullView {
			contacts = AllOthers(id, len(n.nodes))
		}
		n.create(id, contacts)
	}

	for _, id := range n.allIDs() {
		n.Step(id, gossip.Event{Kind: gossip.Join})
		n.Step(id, gossip.Event{Kind: gossip.Start})
	}
}

// JoinLate starts a new or a crashed node in a network with a membership.
func (n *Network) JoinLate(id gossip.NodeID, contacts ...gossip.NodeID) {
	if n.nodes[id] == nil {
		n.nodes[id] = new(process)
	}
	n.create(id, sortedPeers(contacts))
	n.Step(id, gossip.Event{Kind: gossip.Join, IsLate: true})
	n.Step(id, gossip.Event{Kind: gossip.Start})
}

func sortedPeers(ids []gossip.NodeID) gossip.Peers {
	sorted := slices.Sorted(slices.Values(ids))
	return new(gossip.PeerList(sorted))
}

// breakLink drops the packets between two members. If their link was open, both get LinkDown. A link is open while it
// carries packets other than datagrams. With standing links, it is also open while one member is a peer of the other.
func (n *Network) breakLink(a, b gossip.NodeID) {
	ends := []*link{n.link(a, b), n.link(b, a)}
	wasOpen := false
	for _, l := range ends {
		isStanding := n.protocol.StandingLinks() && !n.isDown(l.from) && n.Node(l.from).IsPeer(l.to)
		isInUse := slices.ContainsFunc(l.packets, func(p gossip.Packet) bool { return !p.Datagram() })
		if isStanding || isInUse {
			wasOpen = true
		}
		n.dropPackets(l)
	}
	if !wasOpen {
		return
	}

	for _, l := range ends {
		if !n.isDown(l.from) {
			n.Step(l.from, gossip.Event{Kind: gossip.LinkDown, Peer: l.to})
		}
	}
}

func (n *Network) breakLinksOf(id gossip.NodeID) {
	for _, other := range n.IDs() {
		n.breakLink(id, other)
	}
}

// peersOf returns the current peers of a node.
func (n *Network) peersOf(id gossip.NodeID) []gossip.NodeID {
	peers := n.Node(id).Peers()
	ids := make([]gossip.NodeID, peers.Len())
	for i := range ids {
		ids[i] = peers.At(i)
	}
	return ids
}
