package gossip

import (
	"gossip/protocol"
)

// MemberEnv is a Node as its membership sees it. A membership may send to any node, not only to peers.
type MemberEnv struct{ InnerEnv }

// SendMembers sends a packet of the membership. The caller must not change p.List afterwards.
func (e MemberEnv) SendMembers(to NodeID, kind *PacketKind, p MemberPacket) {
	e.SendBody(to, kind, p, nil)
}

// SendBody is like SendMembers, for a kind that has a Parse function. Such a packet has a body after its list.
func (e MemberEnv) SendBody(to NodeID, kind *PacketKind, p MemberPacket, body any) {
	content := NewMemberContent(p)
	content.Body = body
	e.SendPacket(to, &Packet{Kind: kind, Control: content})
}

// SendDeclared sends a packet of a user's membership, whose kind was made from p.Kind. It panics like Env.Send.
func (e MemberEnv) SendDeclared(to NodeID, kind *PacketKind, p protocol.Packet, isDatagram bool) {
	hasDeclaredBody := p.Body == nil
	if kind.IsBody != nil {
		hasDeclaredBody = kind.IsBody(p.Body)
	}
	if p.Notices != nil || p.Part != nil || !hasDeclaredBody {
		panic(wrongContent(p))
	}

	sent := e.addPacket(to)
	sent.Kind = kind
	sent.Control = NewMemberContent(MemberPacket{Datagram: isDatagram})
	sent.Control.Body = p.Body
}

// NewMemberContent returns the content of a packet of a membership, which several packets may share.
func NewMemberContent(p MemberPacket) *Control {
	both := new(struct { // one allocation instead of two
		control Control
		members MemberPacket
	})
	both.members = p
	both.control.Members = &both.members
	return &both.control
}

// noMembers is the content that all empty packets share. Sharing is safe because a Control never changes.
var noMembers = &Control{Members: new(MemberPacket)}

// Signal sends an empty packet of the membership over a link.
func (e MemberEnv) Signal(to NodeID, kind *PacketKind) {
	e.SendPacket(to, &Packet{Kind: kind, Control: noMembers})
}

// SendToPeers sends a packet to all peers but except. If except is 0, it sends to all peers.
func (e MemberEnv) SendToPeers(p Packet, except NodeID) { e.node().sendToPeers(p, except) }

// Notify tells the driver that the state of a member has changed.
func (e MemberEnv) Notify(m Member) {
	a := e.node().addAction(Notify, m.ID)
	a.State, a.Cause = m.State, m.Cause
}

// ProbeFailed tells the driver that a member has not answered a probe; see MembershipInfo.SendsProbes.
func (e MemberEnv) ProbeFailed(member NodeID) { e.node().addAction(ProbeFailed, member) }

// ProbeOnlyTCP tells the driver that a probe has ended with an answer on a link, but with none as a datagram.
func (e MemberEnv) ProbeOnlyTCP(member NodeID) { e.node().addAction(ProbeOnlyTCP, member) }

// Refute tells the driver that the node has refuted a report about itself.
func (e MemberEnv) Refute(report Descriptor) {
	a := e.node().addAction(Refute, report.Accuser)
	a.State = report.State
}

// PeersChanged tells the driver that the list of peers has changed.
func (e MemberEnv) PeersChanged() { e.node().addAction(NewPeers, 0) }

// LinkUp tells the protocol, reconciliation and the shared state that the standing link to a peer is up.
func (e MemberEnv) LinkUp(peer NodeID) {
	const areEmpty = false // either end may have messages, see Event.AreEmpty
	e.node().linkUp(peer, areEmpty)
}

// ResetLink aborts all exchanges that the protocol, reconciliation and the shared state have in progress with another
// node. If they send to that node again, the driver opens a new link.
func (e MemberEnv) ResetLink(id NodeID) { e.node().linkDown(id, protocol.WasReset) }

// IsFounder reports whether a node is one of those that started the network, and so is known to exist.
func (e MemberEnv) IsFounder(id NodeID) bool {
	founders := e.arena.cfg.Founders
	return founders == 0 || int(id) <= founders
}

// LargestID returns the largest ID that a node of the network can have.
func (e MemberEnv) LargestID() NodeID { return NodeID(e.arena.cfg.MaxNodes) }
