package view

import (
	"time"

	"gossip/internal/core/gossip"
)

// A node that leaves cannot know which other nodes have it in their views. So it sends a Goodbye to its peers, and they
// flood the news through the overlay. Without the news, other nodes would declare it dead at their next contact.
//
// Any node can forge such news. So the news only removes the member from the lists that are random samples of the
// network, such as a passive view. The member may enter these lists again when it answers a Ping. A node lists the
// member as Left in only two cases: the node has received the Goodbye from the member itself, or it has heard the news
// and has also failed to reach the member.
const (
	// departureHops is the maximum number of hops that the news travels. An overlay of a million nodes with 3 peers
	// each needs about 25.
	departureHops = 32

	// departureFanout is the number of peers to which a node forwards the news. If the peers are random, the news
	// misses one node in e^departureFanout.
	departureFanout = 12

	// duplicateWindow is the time after the news of a departure in which news of the same member counts as a duplicate.
	duplicateWindow = 5 * time.Second
)

// DepartureIn returns the member whose departure a packet announces, and how many hops that news may still travel.
// The ID is 0 if the packet announces no departure.
func DepartureIn(e gossip.MemberEnv, from gossip.NodeID, kind *gossip.PacketKind,
	p *gossip.MemberPacket) (id gossip.NodeID, hops uint32) {
	if kind == Goodbye {
		return from, departureHops
	}

	if kind == News && len(p.List) == 1 {
		if d := p.List[0]; d.State == gossip.Left && d.ID != e.ID() {
			return d.ID, min(p.Number, departureHops)
		}
	}
	return 0, 0
}

// NoteDeparture records that the member id has left. by is the node that has reported the departure. NoteDeparture
// forwards the news, unless the news is a duplicate or has no hops left.
func (v *Partial) NoteDeparture(e gossip.MemberEnv, by, id gossip.NodeID, hops uint32, asDatagram bool) {
	// If the node has declared the member dead, the news corrects that state.
	if i := v.Lost.Index(id); i >= 0 && v.Lost[i].State == gossip.Dead {
		v.Lost[i] = Entry[Loss]{ID: id, Since: e.Now(), By: by, State: gossip.Left, Cause: gossip.Told}
		e.Notify(v.Lost[i].Member())
	}

	if at, known := v.departed[id]; known && e.Now()-at < duplicateWindow {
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
		List:     []gossip.Descriptor{{ID: id, State: gossip.Left}},
		Number:   hops - 1,
		Datagram: asDatagram,
	}
	for _, peer := range e.DrawSome(e.Peers(), departureFanout, by) {
		if peer != id {
			e.SendMembers(peer, News, news)
		}
	}
}
