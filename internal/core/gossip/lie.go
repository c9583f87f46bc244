package gossip

import (
	"gossip/protocol"
)

// Liar is a Behavior or a Membership that has a way to lie. Unlike dropping and corrupting, a lie depends on what
// the packets mean, so the core cannot produce it.
type Liar interface {
	// SetLying is called when the node starts or stops lying, and when its claim changes. The call may come before
	// Join and Start. The claim is the value that an Aggregator reports while it lies.
	SetLying(e protocol.Env, isLying bool, claim float64)
}

// Liars returns the nodes that are currently lying, in ascending order. The list may omit the calling node. Only a
// Liar that is currently lying may call this method.
func (e InnerEnv) Liars() *PeerList {
	if liars := e.arena.cfg.Liars; liars != nil {
		return liars
	}
	return new(PeerList)
}

// IsLiar reports whether a fault makes a node lie. Only protocol.Measurer.Measure may call this method, because a real
// protocol could not know the answer.
func (e InnerEnv) IsLiar(id NodeID) bool { return e.arena.cfg.IsLiar != nil && e.arena.cfg.IsLiar(id) }

// setLying calls SetLying of the protocol if it is a Liar, and likewise of the membership.
func (n *Node) setLying(isLying bool, claim float64) error {
	if err := checkValue(claim); err != nil {
		return err
	}

	for _, part := range []any{n.behavior, n.peers} { // n.peers is the Membership, if the node has one
		if liar, ok := part.(Liar); ok {
			liar.SetLying(n.env(), isLying, claim)
		}
	}
	return nil
}

// CanLie reports whether the protocol is a Liar.
func (info ProtocolInfo) CanLie() bool {
	p, err := NewProtocol(Selection{Protocol: info})
	if err != nil {
		return false
	}
	_, isLiar := p.setup.New().(Liar)
	return isLiar
}

// CanLie reports whether the membership is a Liar.
func (m MembershipInfo) CanLie() bool {
	setup, err := m.Setup(nil) // with the default parameters
	if err != nil || setup.New == nil {
		return false
	}
	_, isLiar := setup.New(new(PeerList)).(Liar)
	return isLiar
}
