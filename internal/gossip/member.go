package gossip

import (
	"fmt"
	"time"
)

// MemberState is what one node thinks of another.
type MemberState uint8

// The states of a member.
const (
	Alive   MemberState = iota
	Suspect             // it has missed a probe, and may still refute that
	Dead
	Left // it said goodbye
)

func (s MemberState) String() string { return [...]string{"alive", "suspect", "dead", "left"}[s] }

// Gone reports whether the member is dead or has left.
func (s MemberState) Gone() bool { return s >= Dead }

// Cause says why a node thinks so.
type Cause uint8

// The causes.
const (
	Contact  Cause = iota // the node was given this member when it joined
	Told                  // by another node, or by the member itself
	NoAnswer              // to a probe, a request or a suspicion
	LinkLost              // the link broke, or could not be opened
	OnlyTCP               // it answers on a link, but not to datagrams
)

func (c Cause) String() string {
	return [...]string{"contact", "told", "no answer", "link lost", "only TCP"}[c]
}

// Member is what a node knows of another one.
type Member struct {
	ID     NodeID
	Number uint32        // sampling: the age; swim: the incarnation; hyparview: see its views
	Since  time.Duration // when it got this state or entered the view, since the Unix epoch
	By     NodeID        // who told of it; 0 if nobody did
	State  MemberState
	Cause  Cause
}

// Descriptor is what a packet says about a member. Addresses are the business of the driver.
type Descriptor struct {
	ID      NodeID
	Number  uint32 // as in Member
	Accuser NodeID // whose probe it has missed; swim, of the sender itself: see swim_bridges.go
	State   MemberState
}

// MemberPacket is the content of the packets of all memberships.
type MemberPacket struct {
	List     []Descriptor
	Number   uint32 // see the kinds of packets
	Datagram bool   // it needs no link, and may get lost or overtake others; the driver sets it on arrival
}

// Datagram reports whether the packet travels without a link.
func (p *Packet) Datagram() bool { return p.Kind.OfMembership() && p.Control.Members.Datagram }

func (n *Node) sendMembers(kind PacketKind, to NodeID, p MemberPacket) {
	n.send(to, Packet{Kind: kind, Control: &Control{Members: &p}})
}

// noMembers is the content of all packets that say no more than their kind. A Control never changes.
var noMembers = &Control{Members: new(MemberPacket)}

func (n *Node) signal(kind PacketKind, to NodeID) { n.send(to, Packet{Kind: kind, Control: noMembers}) }

func (n *Node) notify(m Member) {
	a := n.addAction(Notify, m.ID)
	a.State, a.Cause = m.State, m.Cause
}

// checkMembers refuses ids that no node of the network can have. That bounds every list of members.
func (n *Node) checkMembers(from NodeID, p *MemberPacket) error {
	largest := NodeID(n.store.shared.cfg.MaxNodes)
	switch {
	case p == nil:
		return errNoContent
	case from < 1 || from > largest || from == n.id:
		return fmt.Errorf("sender %d is not another node of this network", from)
	}
	for _, d := range p.List {
		if d.ID < 1 || max(d.ID, d.Accuser) > largest || d.State > Left {
			return fmt.Errorf("invalid entry for member %d: IDs must be 1 to %d, and states 0 to %d",
				d.ID, largest, Left)
		}
	}
	return nil
}

func descriptors(ids ...NodeID) []Descriptor {
	list := make([]Descriptor, len(ids))
	for i, id := range ids {
		list[i].ID = id
	}
	return list
}
