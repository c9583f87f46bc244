package gossip

import (
	"gossip/protocol"
)

// InnerEnv is an Env with the methods that package protocol does not publish.
type InnerEnv struct{ *Env }

// Inner gives a built-in protocol access to more of the core than package protocol offers. It is the only way to get
// that access. A protocol that calls Inner cannot be copied to another module. The row of such a protocol in package
// catalog may have an Extension.
func Inner(e protocol.Env) InnerEnv { return InnerEnv{e.(*Env)} }

func (n *Node) inner() InnerEnv { return InnerEnv{n.env()} }

// Store returns the messages of the node.
func (e InnerEnv) Store() *Store { return &e.store }

// Received returns the packet of the current call of Behavior.Receive. A protocol needs it for the packets that have no
// protocol.Kind: the packets of Extension.InnerKinds and, if RelaysDuplicates is set, each Relay.
func (e InnerEnv) Received() *Packet { return e.arena.received }

// SendPacket sends a packet of any kind.
func (e InnerEnv) SendPacket(to NodeID, p *Packet) { e.node().addAction(Send, to).Packet.Set(p) }

// SendSumWeight sends a packet of a kind with SumWeightContent or ValueContent. number becomes Packet.Number.
func (e InnerEnv) SendSumWeight(to NodeID, kind *PacketKind, number uint16, s SumWeight) {
	p := &e.node().addAction(Send, to).Packet
	p.Kind = kind
	p.Number = number
	p.SumWeight.Sum, p.SumWeight.Weight = s.Sum, s.Weight
}

// AcceptCopy stores a Relay with its path, and delivers the message if it is new. It returns the path extended to
// this node. A protocol that RelaysDuplicates must pass each copy to AcceptCopy or Discard, and must itself bound the
// number of copies that it accepts.
func (e InnerEnv) AcceptCopy(from NodeID, p *Packet) *Path {
	i, known := e.store.Find(p.Message.Key)
	if !known {
		position := e.node().accept(from, p)
		return e.store.record(position).Arrivals[0].Path
	}

	if path := e.store.addArrival(e.node(), i, p.Path, keepAllPaths); path != nil {
		return path
	}
	return e.arena.paths.Append(p.Path, e.id) // the store has no room for the path, but the peers need it
}

// Discard counts a duplicate of the message at position i without keeping its path.
func (e InnerEnv) Discard(i int) { e.store.countArrival(i) }
