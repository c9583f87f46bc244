package gossip

import (
	"slices"
	"time"
)

// MemberState is the state of a member in the list of one node.
type MemberState uint8

// The states of a member.
const (
	Alive   MemberState = iota
	Suspect             // the member has missed a probe, and may still refute the suspicion
	Dead
	Left // the member announced its departure
)

func (s MemberState) String() string { return [...]string{"alive", "suspect", "dead", "left"}[s] }

// Gone reports whether the member is dead or has left.
func (s MemberState) Gone() bool { return s >= Dead }

// Cause says why a node has given a member its state.
type Cause uint8

// The causes.
const (
	Contact     Cause = iota // the member is one of the contacts that the node was given for joining
	Told                     // another node, or the member itself, reported the state
	NoAnswer                 // the member did not answer a probe, a request or a suspicion
	LinkLost                 // the link broke, or could not be opened
	OnlyTCP                  // the member answers on a link, but not to datagrams
	NoHeartbeat              // the member's heartbeat has not increased for too long
	Unconfirmed              // the node has news of the member, but no proof yet that the member is alive
	Restarted                // the member has a new process, and the node had not noticed the end of the old process
)

func (c Cause) String() string {
	return [...]string{
		"contact", "told", "no answer", "link lost", "only TCP", "no heartbeat", "unconfirmed", "restarted",
	}[c]
}

// Member is what a node knows about another node.
type Member struct {
	ID          NodeID
	Incarnation uint32        // the member raises it to refute a suspicion; 0 if the membership does not use it
	Since       time.Duration // when the member got this state or was added to the list, since the Unix epoch
	By          NodeID        // the node that reported the state; 0 if none did
	State       MemberState
	Cause       Cause
}

// Descriptor is what a packet says about a member. The driver adds the address of that member to the packet.
type Descriptor struct {
	ID      NodeID
	Number  uint32 // the membership defines its meaning, such as an age or an incarnation
	Accuser NodeID // a second node that the entry is about, such as the one whose probe was missed; or 0
	State   MemberState
}

// MemberPacket is the content of the packets of all memberships.
type MemberPacket struct {
	List   []Descriptor
	Number uint32 // the meaning depends on the kind of the packet

	// Datagram says that the packet needs no link, and may get lost or overtake other packets. In a packet that has
	// arrived, the driver sets the field according to how the packet came.
	Datagram bool

	// Stream is the connection that the modeled system would use. Only the sender's driver sees this field.
	Stream Stream
}

// Stream says which TCP connection the modeled system uses for a packet that is not a datagram.
type Stream uint8

// The streams. Only packets on a SharedStream wait for each other.
const (
	SharedStream Stream = iota // the one connection between the two nodes
	NewStream                  // a new connection for this packet, which takes a handshake
	ReplyStream                // the connection of the packet that this packet answers
)

// Datagram reports whether the packet travels without a link.
func (p *Packet) Datagram() bool { return p.Kind.OfMembership() && p.Control.Members.Datagram }

// NamedInBody returns the nodes that the body of a packet names, ascending and each once; see PacketKind.AppendIDs.
func (p *Packet) NamedInBody() []NodeID {
	if p.Kind.AppendIDs == nil {
		return nil
	}
	ids := p.Kind.AppendIDs(nil, p.Control.Body)
	slices.Sort(ids)
	return slices.Compact(ids)
}

// The header sizes of one packet in bytes, including the IPv4 header. The TCP header includes the timestamp option, as
// on Linux.
const (
	UDPHeaders = 28
	TCPHeaders = 52
)
