package gossip

import (
	"slices"

	"gossip/protocol"
)

// receive passes a packet to the part of the node that handles its kind. It ignores the kinds of other protocols.
func (n *Node) receive(from NodeID, p *Packet) {
	switch kind := p.Kind; {
	case kind.Content == MessageContent:
		n.receiveCopy(from, p)
	case slices.Contains(n.Protocol().info.Packets, kind):
		if kind.CarriesPart() {
			n.receivePart(from, p)
			return
		}
		if p.Control != nil {
			n.receiveContent(from, p)
			return
		}
		// A packet without Control is a signal, or its kind is one of Extension.InnerKinds. The protocol reads the
		// content of an inner kind from InnerEnv.Received.
		n.arena.received = p
		n.behavior.Receive(n.env(), from, protocol.Packet{Kind: kind.Declared})
	case kind == Sync:
		n.ensureSessions().receive(n, from, p.Control.Sync)
	case kind.Content == StateContent:
		n.ensureSharedState().receive(n, from, kind, p.Control.State)
	case kind == Poke && n.isReliable():
		if p.Number == Dropped { // the peer has dropped packets for this node, because its outbox was full
			n.ensureSessions().restart(n, from)
		} else {
			n.ensureSessions().pullFrom(n, from)
		}
	}
}

// receiveContent gives the protocol a packet with notices or a body.
func (n *Node) receiveContent(from NodeID, p *Packet) {
	if p.ControlPriority == Urgent && p.Kind.Announces() {
		n.noteUrgent(p.Control.Notices)
	}
	n.behavior.Receive(n.env(), from,
		protocol.Packet{Kind: p.Kind.Declared, Notices: p.Control.Notices, Body: p.Control.Body})
}

// receiveCopy handles a Relay or a Repair.
func (n *Node) receiveCopy(from NodeID, p *Packet) {
	if !n.IsAuthentic(p.Message) {
		n.reject(from, p)
		return
	}
	if p.Kind == Repair {
		n.ensureSessions().extendTimeout(n, from)
	}
	if !n.screen(from, p) {
		return
	}

	info := &n.Protocol().info
	i, known := n.store.Find(p.Message.Key)
	switch {
	case p.Kind == Repair && known:
		n.store.countArrival(i) // the node keeps no path for a duplicate repair
	case p.Kind == Repair:
		position := n.accept(from, p)
		spreads := n.behavior.Repaired(n.env(), position)
		if !spreads && info.Goal == Spreading {
			n.ensureSessions().schedulePoke(n, from)
		}
	case info.Goal != Spreading:
		// A protocol that does not spread messages ignores relays.
	case info.RelaysDuplicates:
		// The protocol gets the relay from InnerEnv.Received, and stores it itself.
		n.arena.received = p
		n.behavior.Receive(n.env(), from, protocol.Packet{})
	case known:
		n.store.addArrival(n, i, p.Path, limitPaths)
		n.behavior.Duplicate(n.env(), from, i)
	default:
		position := n.accept(from, p)
		n.behavior.Delivered(n.env(), from, position)
	}
}

// accept stores and delivers a new message, and returns its position.
func (n *Node) accept(from NodeID, p *Packet) int {
	i := n.store.add(p.Message, p.Relays)
	path := n.store.addArrival(n, i, p.Path, limitPaths)

	delivery := &n.addAction(Deliver, from).Packet
	delivery.Kind = p.Kind
	delivery.Message = p.Message
	delivery.Path = path
	delivery.Relays = p.Relays
	return i
}
