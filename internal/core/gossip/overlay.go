package gossip

import (
	"gossip/protocol"
)

// Overlay returns the name of the structure that the eager links of a protocol.Splitter form: "tree" or "mesh". It
// returns "" for other protocols.
func (p *Protocol) Overlay() string {
	_, splits := p.setup.New().(protocol.Splitter)
	switch {
	case !splits:
		return ""
	case p.info.FormsTree:
		return "tree"
	}
	return "mesh"
}

// SplitPeers calls the method of a protocol.Splitter. With any other protocol, it reports that no peer is lazy. It may
// be called between two Steps.
func (n *Node) SplitPeers(topic string) (listed []NodeID, areEager bool) {
	if s, ok := n.behavior.(protocol.Splitter); ok {
		return s.SplitPeers(topic)
	}
	return nil, false
}

// DescribesNodes reports whether the Behavior is a protocol.Describer.
func (p *Protocol) DescribesNodes() bool {
	_, describes := p.setup.New().(protocol.Describer)
	return describes
}

// Describe calls the method of a protocol.Describer. With any other protocol, it returns the zero State. It may be
// called between two Steps.
func (n *Node) Describe() protocol.State {
	if d, ok := n.behavior.(protocol.Describer); ok {
		return d.Describe(n.env())
	}
	return protocol.State{}
}

// KeepsMesh reports whether the Behavior is a protocol.Settler. The name comes from the usual case: a protocol that
// needs time to add a new peer to its mesh, which is called grafting.
func (p *Protocol) KeepsMesh() bool {
	_, keeps := p.setup.New().(protocol.Settler)
	return keeps
}

// IsGrafting reports whether the Behavior is a protocol.Settler that is still settling. It may be called between two
// Steps.
func (n *Node) IsGrafting() bool {
	m, keeps := n.behavior.(protocol.Settler)
	return keeps && m.IsSettling(n.env())
}
