package gossip

// Previewer is a Behavior that acts on a new message while the driver's processing delay runs, as real nodes do
// before they validate a message. Receive gets the message when the delay is over. Without a delay, Preview is
// not called.
type Previewer interface {
	Preview(e *Env, from NodeID, m *Message)
}

// Previews reports whether the node has a use for a Preview event with a packet of this kind. The event is
// optional for drivers.
func (n *Node) Previews(kind *PacketKind) bool {
	_, isPreviewer := n.behavior.(Previewer)
	return isPreviewer && kind == Relay
}

// preview passes on only a message that Receive would get as a new one.
func (n *Node) preview(from NodeID, p *Packet) {
	if !n.Previews(p.Kind) || n.hasMembership && !n.IsPeer(from) {
		return
	}
	m := p.Message
	isWanted := n.Subscribes(m.Topic) && !n.store.declines(m.Key)
	if _, known := n.store.Find(m.Key); !known && isWanted && n.IsAuthentic(m) {
		n.behavior.(Previewer).Preview(n.env(), from, m)
	}
}
