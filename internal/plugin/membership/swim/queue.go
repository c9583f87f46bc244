package swim

import (
	"slices"

	"gossip/internal/core/gossip"
)

// newsQueue has the updates that a node forwards, at most one for each member. It is ordered by the number of
// transmissions, highest first. Among updates with equal numbers, the most recently sent or added comes last. So the
// next updates to send are at the end. The queue is nil if no update is waiting.
type newsQueue []update

// update is a gossip.Descriptor with the number of times that the node has sent it.
type update struct {
	id, accuser gossip.NodeID
	incarnation uint32
	state       gossip.MemberState
	sent        uint16
}

// maxNews is the number of updates that fit into a datagram, together with the addresses of their members.
const maxNews = 24

// maxAppended is the maximum number of entries that swim.send appends to a list: the node's own entry, an accusation
// against the receiver, and the updates.
const maxAppended = 2 + maxNews

// add queues an update, which replaces any earlier update about the same member.
func (q *newsQueue) add(d gossip.Descriptor) {
	if i := q.index(d.ID); i >= 0 {
		*q = slices.Delete(*q, i, i+1)
	}
	*q = append(*q, update{id: d.ID, accuser: d.Accuser, incarnation: d.Number, state: d.State})
}

// index returns the position of the update about a member, or -1. It searches from the end, because an update that is
// replaced at all is usually replaced soon.
func (q newsQueue) index(id gossip.NodeID) int {
	i := len(q) - 1
	for i >= 0 && q[i].id != id {
		i--
	}
	return i
}

// take appends updates to list: those that were sent least often, and at most maxNews. It counts one more transmission
// for each, and removes from the queue the updates that have now been sent limit times.
func (q *newsQueue) take(list []gossip.Descriptor, limit int) []gossip.Descriptor {
	all := *q
	lowest := max(len(all)-maxNews, 0) // the updates before this position do not fit

	// Take the updates from the end, in groups that were sent equally often. The group that was taken last is
	// all[first:end].
	first, end := len(all), len(all)
	for first > lowest && int(all[first-1].sent) < limit {
		end = first
		sent := all[end-1].sent
		for first > lowest && all[first-1].sent == sent {
			first--
		}

		for i := first; i < end; i++ {
			u := &all[i]
			u.sent++
			list = append(list, gossip.Descriptor{ID: u.id, Number: u.incarnation, Accuser: u.accuser, State: u.state})
		}
	}

	// Every taken update has gained one transmission, so the taken groups are still in order among themselves. Only the
	// last group, which has the highest count, needs attention. It may have reached the limit. Or maxNews may have
	// split it: the taken part then has a higher count than the part before it, and must move in front of that part.
	if first < end {
		if int(all[first].sent) == limit {
			all = slices.Delete(all, first, end)
		} else {
			all.moveForward(first, end)
		}
	}

	// The limit falls when the network shrinks, so the queue may hold only updates that are already over it.
	if len(all) == 0 || int(all[len(all)-1].sent) >= limit {
		all = nil
	}
	*q = all
	return list
}

// moveForward moves the updates q[first:end] toward the start of the queue, past all updates that were sent less often.
func (q newsQueue) moveForward(first, end int) {
	to := first
	for to > 0 && q[to-1].sent < q[first].sent {
		to--
	}

	if to < first {
		moved := make([]update, 0, maxNews) // a constant capacity keeps the copy on the stack
		moved = append(moved, q[first:end]...)
		copy(q[to+len(moved):], q[to:first]) // shifts the overtaken updates toward the end
		copy(q[to:], moved)
	}
}
