package sim

import (
	"time"

	"gossip/internal/core/gossip"
)

// prefetchable is a membership that can read ahead what its next event will need. Both methods change nothing,
// and their results mean nothing; see prefetcher. A membership does not have to implement them.
type prefetchable interface {
	// PrefetchFields reads the membership's own fields.
	PrefetchFields() int
	// PrefetchLists reads the lists that the fields point to, as far as the packet p will need them. If p is nil, the
	// event is a timer that fires at the given time, and it reads what that timer will need.
	PrefetchLists(p *gossip.Packet, at time.Duration) int
}

// memberEvent is a packet for a node with a membership, or a timer of that membership.
type memberEvent struct {
	membership prefetchable
	packet     *gossip.Packet // nil for a timer
	at         time.Duration  // since the Unix epoch
}

// memberLookahead is how many events to prefetch at a time if the nodes have an overlay. The memory that an event needs
// is about a kilobyte.
const memberLookahead = 48

// memberships prefetches what the given events need, in a run whose nodes have an overlay. Each of its three loops
// follows the pointers one step further: to the nodes and packets, to the memberships, and to their lists.
func (p *prefetcher) memberships(events []event) {
	s := p.sim
	sum := 0
	for i := range events {
		e := &events[i]
		if !e.byNode() {
			continue
		}
		sum += int(s.nodes[e.to].ID())
		if !e.isTimer() {
			sum += int(s.packets.packet(e.index).Relays)
		}
	}

	p.selectMemberEvents(events)
	for i := range p.memberEvents {
		e := &p.memberEvents[i]
		sum += e.membership.PrefetchFields()
		if e.packet != nil && e.packet.Control != nil && e.packet.Control.Members != nil {
			sum++ // the count means nothing; the purpose is to read Control.Members
		}
	}

	for i := range p.memberEvents {
		e := &p.memberEvents[i]
		sum += e.membership.PrefetchLists(e.packet, e.at)
		if e.packet != nil && e.packet.Kind.OfMembership() {
			sum += prefetchDescriptors(e.packet.Control.Members.List)
		}
	}
	p.sum += sum
}

// selectMemberEvents sets p.memberEvents to the packets and the membership timers among events, for nodes whose
// membership is prefetchable.
func (p *prefetcher) selectMemberEvents(events []event) {
	s := p.sim
	p.memberEvents = resized(p.memberEvents, len(events))
	count := 0
	for i := range events {
		e := &events[i]
		if !e.byNode() {
			continue
		}
		if e.isTimer() && timerOf(e.index) < gossip.FirstMembershipTimer {
			continue // a timer of the protocol
		}
		membership, ok := s.nodes[e.to].Peers().(prefetchable)
		if !ok {
			continue
		}

		selected := &p.memberEvents[count]
		selected.membership = membership
		selected.packet = nil
		selected.at = s.epoch + time.Duration(e.at)
		if !e.isTimer() {
			selected.packet = s.packets.packet(e.index)
		}
		count++
	}
	p.memberEvents = p.memberEvents[:count]
}

// prefetchDescriptors reads the first cache lines of a list. In a long list, the processor itself reads further ahead.
func prefetchDescriptors(list []gossip.Descriptor) (sum int) {
	const perLine, lines = 4, 4 // the descriptors in a cache line, and the number of lines to read
	for i := min(len(list), perLine*lines) - 1; i >= 0; i -= perLine {
		sum += int(list[i].ID)
	}
	return sum
}
