package gossip

import (
	"gossip/protocol"
)

// Previews reports whether the node has a use for a Preview event with a packet of this kind. The event is
// optional for drivers.
func (n *Node) Previews(kind *PacketKind) bool {
	_, isPreviewer := n.behavior.(protocol.Previewer)
	return isPreviewer && kind == Relay
}

// preview shows a message to the protocol ahead of its delayed Receive event. It skips a message that the Receive event
// would not deliver.
func (n *Node) preview(from NodeID, p *Packet) {
	if !n.Previews(p.Kind) {
		return
	}
	if n.hasMembership && !n.IsPeer(from) {
		return
	}

	m := p.Message
	isWanted := n.Subscribes(m.Topic) && !n.store.declines(m.Key)
	_, known := n.store.Find(m.Key)
	if !known && isWanted && n.IsAuthentic(m) {
		n.behavior.(protocol.Previewer).Preview(n.env(), from, m.public())
	}
}
