package view

import (
	"time"

	"gossip/internal/core/gossip"
)

// A node that leaves cannot know in whose views it is. It says Goodbye to its peers, and these flood the news
// through the overlay. Otherwise the other nodes would declare it dead when they next contact it.
//
// The news is unverified, so it only removes a member from a view that holds samples, and keeps it out until it
// answers a Ping. A member is listed as left only if it has said so itself, or cannot be reached.
const (
	// departureHops bounds the path of the news. An overlay of a million nodes with 3 peers each needs about 25.
	departureHops = 32
	// departureFanout is the number of peers to which a node passes the news. If they are random, it misses
	// one node in e^departureFanout.
	departureFanout = 12
	// departureEcho is how long further news of a member counts as a duplicate, not as another departure.
	departureEcho = 5 * time.Second
)

// DepartureIn returns the member of whose departure a packet tells, and how many hops that news may still
// travel. The member is 0 if the packet tells of none.
func DepartureIn(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) (id gossip.NodeID, hops uint32) {
	switch {
	case kind == Goodbye:
		return from, departureHops
	case kind == News && len(p.List) == 1 && p.List[0].State == gossip.Left && p.List[0].ID != e.ID():
		return p.List[0].ID, min(p.Number, departureHops)
	}
	return 0, 0
}

// NoteDeparture remembers that a member has left, and passes that on unless it is a duplicate.
func (v *Partial) NoteDeparture(e gossip.MemberEnv, by, id gossip.NodeID, hops uint32, asDatagram bool) {
	if i := v.Lost.Index(id); i >= 0 && v.Lost[i].State == gossip.Dead {
		v.Lost[i] = Entry[Loss]{ID: id, Since: e.Now(), By: by, State: gossip.Left, Cause: gossip.Told}
		e.Notify(v.Lost[i].Member())
	}
	if at, known := v.departed[id]; known && e.Now()-at < departureEcho {
		return
	}
	if v.departed == nil {
		v.departed = make(map[gossip.NodeID]time.Duration)
	}
	v.departed[id] = e.Now()
	if hops == 0 {
		return
	}
	news := gossip.MemberPacket{
		List: []gossip.Descriptor{{ID: id, State: gossip.Left}}, Number: hops - 1, Datagram: asDatagram,
	}
	for _, peer := range e.DrawSome(e.Peers(), departureFanout, by) {
		if peer != id {
			e.SendMembers(peer, News, news)
		}
	}
}
