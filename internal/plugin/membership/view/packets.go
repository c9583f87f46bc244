package view

import "gossip/internal/core/gossip"

// NewKind declares a packet kind of a membership.
func NewKind(name, verb string) *gossip.PacketKind {
	return &gossip.PacketKind{Name: name, Verb: verb, Content: gossip.MembersContent}
}

// The packet kinds that several memberships use. List and Number are the fields of gossip.MemberPacket.
var (
	// Shuffle offers some members. The first member of the List wants other members in return. Number is the number
	// of hops that remain.
	Shuffle = NewKind("shuffle", "/SHUFFLE")
	// Shuffled is the reply to a Shuffle.
	Shuffled = NewKind("shuffled", "/SHUFFLED")
	// Neighbor asks the receiver to become a peer. Number is the priority of the request.
	Neighbor = NewKind("neighbor", "/NEIGHBOR")
	// Accept says that the receiver is a peer of the sender.
	Accept = NewKind("accept", "/ACCEPT")
	// Disconnect says that the receiver is not a peer of the sender.
	Disconnect = NewKind("disconnect", "/DISCONNECT")
	// Goodbye says that the sender is leaving the network.
	Goodbye = NewKind("goodbye", "/GOODBYE")
	// Ping asks for an Ack with the same Number.
	Ping = NewKind("ping", "/PING")
	// Ack shows that a member is alive.
	Ack = NewKind("ack", "/ACK")
	// PingFor names members that the receiver should contact, because the sender may be unable to reach them.
	PingFor = NewKind("ping-for", "/PINGFOR")
	// News carries changes of members, and needs no reply.
	News = NewKind("news", "/NEWS")
)

// The priorities of a Neighbor request.
const (
	IfRoom = 0 // the receiver accepts only if it has room
	Urgent = 1 // the receiver drops a peer if it has no room
)

// Descriptors returns a list of descriptors that have only their IDs set.
func Descriptors(ids ...gossip.NodeID) []gossip.Descriptor {
	list := make([]gossip.Descriptor, len(ids))
	for i, id := range ids {
		list[i].ID = id
	}
	return list
}
