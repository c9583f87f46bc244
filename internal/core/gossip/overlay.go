package gossip

import (
	"gossip/protocol"
)

// Overlay returns the noun for what the eager links of a protocol.Splitter form, and "" for other protocols.
func (p *Protocol) Overlay() string {
	switch _, splits := p.setup.New().(protocol.Splitter); {
	case !splits:
		return ""
	case p.info.FormsTree:
		return "tree"
	}
	return "mesh"
}

// SplitPeers asks a protocol.Splitter. It may be called between two Steps. With another protocol, no peer is lazy.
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

// Describe asks a protocol.Describer, and is zero with another protocol. It may be called between two Steps.
func (n *Node) Describe() protocol.State {
	if d, ok := n.behavior.(protocol.Describer); ok {
		return d.Describe(n.env())
	}
	return protocol.State{}
}

// KeepsMesh reports whether the Behavior is a protocol.Settler.
func (p *Protocol) KeepsMesh() bool {
	_, keeps := p.setup.New().(protocol.Settler)
	return keeps
}

// IsGrafting asks a protocol.Settler, and is false with another protocol. It may be called between two Steps.
func (n *Node) IsGrafting() bool {
	m, keeps := n.behavior.(protocol.Settler)
	return keeps && m.IsSettling(n.env())
}
