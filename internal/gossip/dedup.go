package gossip

// dedup relays a message only when it first arrives: the usual form of flooding. A message crosses each
// link at most once in each direction, and (sum of degrees) - (nodes - 1) times in all.
type dedup struct{ emptyMethods }

func dedupProtocol() ProtocolInfo {
	return ProtocolInfo{
		Name:    "dedup",
		Summary: "relay the first copy to all peers but its sender; suppress duplicates",
		Doc: `
When a message first arrives, a node relays it to all peers except the sender. Duplicates are counted
and their paths are recorded, but they are not relayed. The message's relay limit is ignored.`[1:],
		Source:             "flooding with duplicate suppression; common knowledge",
		GuaranteesDelivery: true, RelaysAtOnce: true,
		prepare: func(values) func() protocolState {
			return func() protocolState { return dedup{} }
		},
	}
}

func (dedup) published(n *Node, i int) {
	n.relayToPeers(i, 0)
}

func (dedup) receive(n *Node, from NodeID, p *Packet) {
	if p.Kind == Relay {
		if i, first := n.storeArrival(from, p); first {
			n.relayToPeers(i, from)
		}
	}
}
