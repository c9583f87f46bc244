package swim

import (
	"slices"

	"gossip/internal/core/gossip"
)

// newsQueue has the updates that a node passes on, at most one for each member. Those that were sent most often come
// first, and among equals those that were sent or added last come last. It is nil if no update is waiting.
type newsQueue []update

// update is a gossip.Descriptor, and how often the node has sent it.
type update struct {
	id, accuser gossip.NodeID
	incarnation uint32
	state       gossip.MemberState
	sent        uint16
}

// maxNews is the number of updates that fit into a datagram, together with the addresses of their members.
const maxNews = 24

// add queues an update, in place of any earlier one about the member.
func (q *newsQueue) add(d gossip.Descriptor) {
	if i := q.index(d.ID); i >= 0 {
		*q = slices.Delete(*q, i, i+1)
	}
	*q = append(*q, update{id: d.ID, accuser: d.Accuser, incarnation: d.Number, state: d.State})
}

// index returns the position of the update about a member, or -1. An update is usually replaced soon, if at all.
func (q newsQueue) index(id gossip.NodeID) int {
	i := len(q) - 1
	for i >= 0 && q[i].id != id {
		i--
	}
	return i
}

// take appends the updates that were sent least often to a list, and counts one more transmission for each. It removes
// those that reach limit transmissions.
func (q *newsQueue) take(list []gossip.Descriptor, limit int) []gossip.Descriptor {
	all := *q
	first, end := len(all), len(all) // of the last updates taken, which had all been sent equally often
	for least := max(len(all)-maxNews, 0); first > least && int(all[first-1].sent) < limit; {
		end = first
		for first--; first > least && all[first-1].sent == all[end-1].sent; {
			first--
		}
		for i := first; i < end; i++ {
			u := &all[i]
			u.sent++
			list = append(list, gossip.Descriptor{ID: u.id, Number: u.incarnation, Accuser: u.accuser, State: u.state})
		}
	}
	if first < end && int(all[first].sent) == limit {
		all = slices.Delete(all, first, end)
	} else if first < end {
		all.moveForward(first, end)
	}
	if *q = all; len(all) == 0 || int(all[len(all)-1].sent) >= limit {
		*q = nil
	}
	return list
}

// moveForward moves the updates from first to end before those that were sent less often.
func (q newsQueue) moveForward(first, end int) {
	to := first
	for to > 0 && q[to-1].sent < q[first].sent {
		to--
	}
	if to < first {
		moved := append(make([]update, 0, maxNews), q[first:end]...)
		copy(q[to+len(moved):], q[to:first])
		copy(q[to:], moved)
	}
}
