package gossip

// PeerSplitter is the Behavior of a protocol that sends whole messages only to some of its peers, the eager ones,
// and at most announces them to the others, the lazy ones. ProtocolInfo.Overlay names what the eager links form.
type PeerSplitter interface {
	// SplitPeers returns either the eager or the lazy peers for the messages of a topic, whichever the protocol
	// stores. All other peers are of the other class. It changes nothing, and the list is valid until the next Step.
	SplitPeers(topic string) (listed []NodeID, areEager bool)
}

// SplitPeers is PeerSplitter.SplitPeers. It may be called between two Steps. With another protocol, no peer is lazy.
func (n *Node) SplitPeers(topic string) (listed []NodeID, areEager bool) {
	if s, ok := n.behavior.(PeerSplitter); ok {
		return s.SplitPeers(topic)
	}
	return nil, false
}

// MeshKeeper is a Behavior that starts to use a new link or subscription only some time later, and does not send
// the messages of that time afterwards. Commands that change a network wait for it.
type MeshKeeper interface {
	// IsGrafting reports whether the node has yet to add peers to a mesh. It changes nothing.
	IsGrafting(e *Env) bool
}

// KeepsMesh reports whether the Behavior is a MeshKeeper.
func (p *Protocol) KeepsMesh() bool {
	_, keeps := p.setup.New().(MeshKeeper)
	return keeps
}

// IsGrafting is MeshKeeper.IsGrafting, and false with another protocol. It may be called between two Steps.
func (n *Node) IsGrafting() bool {
	m, keeps := n.behavior.(MeshKeeper)
	return keeps && m.IsGrafting(n.env())
}
