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

// SplitPeers calls the Behavior's SplitPeers if the Behavior is a protocol.Splitter. Otherwise it returns an empty list
// of lazy peers, which means that all peers are eager. It may be called between two Steps.
func (n *Node) SplitPeers(topic string) (listed []NodeID, areEager bool) {
	if s, ok := n.behavior.(protocol.Splitter); ok {
		return s.SplitPeers(topic)
	}
	return nil, false
}

// DescribesNodes reports whether the Behavior is a protocol.Describer, or the membership describes its state.
func (p *Protocol) DescribesNodes() bool {
	_, describes := p.setup.New().(protocol.Describer)
	return describes || p.membershipSetup.DescribesNodes
}

// Describe returns what the Behavior and the membership say about their state, or the zero State if they say nothing.
// It may be called between two Steps.
func (n *Node) Describe() (state protocol.State) {
	if d, ok := n.behavior.(protocol.Describer); ok {
		state = d.Describe(n.env())
	}
	if !n.Protocol().membershipSetup.DescribesNodes {
		return state
	}

	ofMembership := n.peers.(MemberDescriber).DescribeMember(MemberEnv{n.inner()})
	if state.Text != "" && ofMembership != "" {
		state.Text += "; "
	}
	state.Text += ofMembership
	return state
}

// KeepsMesh reports whether the Behavior is a protocol.Settler. The usual Settler keeps a mesh, and needs time to graft
// (add) a new peer to that mesh. KeepsMesh and IsGrafting are named after this case.
func (p *Protocol) KeepsMesh() bool {
	_, keeps := p.setup.New().(protocol.Settler)
	return keeps
}

// IsGrafting reports whether the Behavior is a protocol.Settler that is still settling. It may be called between two
// Steps.
func (n *Node) IsGrafting() bool {
	settler, ok := n.behavior.(protocol.Settler)
	return ok && settler.IsSettling(n.env())
}
