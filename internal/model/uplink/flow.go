package uplink

import (
	"slices"

	"gossip/internal/core/gossip"
)

// flowTable has the busy flows of a queue by their IDs. A flow is busy while it sends a packet. That packet is in
// Queue.sending, and a *flow holds only the packets that wait behind it. So the *flow of a busy ID is nil until a
// packet has to wait. The zero value is an empty table.
type flowTable[T any] struct {
	// few has up to maxFewFlows flows. Most nodes have few links, which a scan finds faster than a map.
	few  []flowEntry[T]
	many map[uint64]*flow[T] // the flows that did not fit into few
}

type flowEntry[T any] struct {
	id   uint64
	flow *flow[T]
}

const maxFewFlows = 32

// index returns the position of a flow in t.few, or -1.
func (t *flowTable[T]) index(id uint64) int {
	for i := range t.few {
		if t.few[i].id == id {
			return i
		}
	}
	return -1
}

func (t *flowTable[T]) get(id uint64) (f *flow[T], isBusy bool) {
	if i := t.index(id); i >= 0 {
		return t.few[i].flow, true
	}
	f, isBusy = t.many[id]
	return f, isBusy
}

// add adds a flow that was idle.
func (t *flowTable[T]) add(id uint64) {
	if len(t.few) < maxFewFlows {
		t.few = append(t.few, flowEntry[T]{id: id})
		return
	}

	if t.many == nil {
		t.many = make(map[uint64]*flow[T])
	}
	t.many[id] = nil
}

// set stores the packets of a busy flow.
func (t *flowTable[T]) set(id uint64, f *flow[T]) {
	if i := t.index(id); i >= 0 {
		t.few[i].flow = f
	} else {
		t.many[id] = f
	}
}

// remove removes a flow. In t.few, the last entry fills the gap. Each assignment sets two values at once: with separate
// statements, the caller Queue.endFlow would be too large to inline.
func (t *flowTable[T]) remove(id uint64) {
	i, last := t.index(id), len(t.few)-1
	if i >= 0 {
		t.few[i], t.few = t.few[last], t.few[:last]
	} else {
		delete(t.many, id)
	}
}

// flow has the packets that wait behind the packet that is being sent.
type flow[T any] struct {
	ordinary backlog[T]
	ahead    *priorities[T] // nil until a packet is Urgent or Immediate
}

// priorities has the packets of a flow that may overtake ordinary packets.
type priorities[T any] struct {
	immediate, urgent backlog[T]
	share             Share
}

// backlogOf returns the backlog for packets of a priority.
func (f *flow[T]) backlogOf(priority gossip.Priority) *backlog[T] {
	if priority < gossip.Urgent {
		return &f.ordinary
	}

	if f.ahead == nil {
		f.ahead = new(priorities[T])
	}
	if priority == gossip.Urgent {
		return &f.ahead.urgent
	}
	return &f.ahead.immediate
}

// backlog is a FIFO queue of packets.
type backlog[T any] struct {
	packets []queuedPacket[T]
	taken   int // how many packets at the front of the slice have been taken already
}

type queuedPacket[T any] struct {
	size          int32
	isAfterUrgent bool   // see gossip.AfterUrgent
	number        uint32 // the sequence number; see Queue.added
	item          T
}

// first returns the next packet, or nil.
func (b *backlog[T]) first() *queuedPacket[T] {
	if b.taken == len(b.packets) {
		return nil
	}
	return &b.packets[b.taken]
}

// nextSize returns the size of the next packet whose size is not 0. It returns 0 if there is no such packet.
func (b *backlog[T]) nextSize() int {
	for i := b.taken; i < len(b.packets); i++ {
		if size := b.packets[i].size; size > 0 {
			return int(size)
		}
	}
	return 0
}

// take removes and returns the next packet.
func (b *backlog[T]) take() (p queuedPacket[T], ok bool) {
	if b.taken == len(b.packets) {
		return p, false
	}
	p = b.packets[b.taken]
	b.taken++

	if 2*b.taken >= len(b.packets) { // compact the slice once half of it has been taken
		b.packets = slices.Delete(b.packets, 0, b.taken)
		b.taken = 0
	}
	return p, true
}

func (b *backlog[T]) update(change func(item *T)) {
	for i := b.taken; i < len(b.packets); i++ {
		change(&b.packets[i].item)
	}
}

func (f *flow[T]) update(change func(item *T)) {
	f.ordinary.update(change)
	if f.ahead != nil {
		f.ahead.urgent.update(change)
		f.ahead.immediate.update(change)
	}
}

// take removes and returns the packet that leaves next. f may be nil.
func (f *flow[T]) take() (queuedPacket[T], bool) {
	if f == nil {
		return queuedPacket[T]{}, false
	}
	if f.ahead == nil {
		return f.ordinary.take()
	}
	if p, ok := f.ahead.immediate.take(); ok {
		return p, true
	}

	// A packet of size 0 is the rest of the previous packet of its priority (see Queue.AddWith). It goes first, so that
	// no packet of the other priority comes between the two.
	urgent, ordinary := f.ahead.urgent.first(), f.ordinary.first()
	if ordinary != nil && ordinary.size == 0 {
		return f.ordinary.take()
	}
	if urgent != nil && urgent.size == 0 {
		return f.ahead.urgent.take()
	}

	if ordinary == nil {
		return f.ahead.urgent.take()
	}

	// An ordinary packet waits. An urgent packet overtakes it, unless the ordinary packets are due for their share.
	if urgent != nil {
		urgentIsOlder := int32(urgent.number-ordinary.number) < 0 // the numbers may wrap around
		ordinaryMustWait := ordinary.isAfterUrgent && urgentIsOlder
		if ordinaryMustWait || !f.ahead.share.IsDue(int(ordinary.size)) {
			f.ahead.share.Overtake(1, int(urgent.size))
			return f.ahead.urgent.take()
		}
	}

	p, _ := f.ordinary.take()
	f.ahead.share.Serve(int(p.size), f.ordinary.nextSize())
	return p, true
}
