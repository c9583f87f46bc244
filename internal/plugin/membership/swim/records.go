package swim

import (
	"iter"
	"time"

	"gossip/internal/core/gossip"
)

// record is what a node needs of a member to ignore an update about it. Under loss, each packet has
// dozens of updates, so records are small.
type record struct {
	id          gossip.NodeID // 0 in a free slot
	incarnation uint32
	accuser     gossip.NodeID // the latest node whose probe the member has missed, while it has a suspicion; or 0
	state       gossip.MemberState
	cause       gossip.Cause
}

// details is what else a node stores of a member.
type details struct {
	since     time.Duration
	by        gossip.NodeID
	alarm     uint32     // the number of its alarm; those with other numbers have been replaced
	suspicion *suspicion // nil if there is none
}

func (r *record) descriptor() gossip.Descriptor {
	return gossip.Descriptor{ID: r.id, Number: r.incarnation, State: r.state, Accuser: r.accuser}
}

// records is a hash table with linear probing, which never loses an entry. Once it has a slot for each ID, the ID is
// the position. The zero value is empty.
type records struct {
	slots   []record
	details []details // in the same order
	used    int
	maxID   gossip.NodeID // of the members, as far as it is known
	isByID  bool
}

// find returns the record of a member and its details, or nil. They are valid until the next add.
func (t *records) find(id gossip.NodeID) (*record, *details) {
	if i := t.slotOf(id); i < len(t.slots) && t.slots[i].id != 0 {
		return &t.slots[i], &t.details[i]
	}
	return nil, nil
}

// has reports whether an update only repeats a record, as most do. It does not search, and so may miss the record.
func (t *records) has(d gossip.Descriptor) bool {
	return int(d.ID) < len(t.slots) && t.slots[d.ID].descriptor() == d
}

// slotOf returns the slot of a member, or the free one where it belongs, which may be beyond the end.
func (t *records) slotOf(id gossip.NodeID) int {
	if t.isByID || t.used == 0 {
		return int(id)
	}
	const goldenRatio = 0x9e3779b9 // Fibonacci hashing
	i := int(uint64(uint32(id)*goldenRatio) * uint64(len(t.slots)) >> 32)
	for t.slots[i].id != id && t.slots[i].id != 0 {
		if i++; i == len(t.slots) {
			i = 0
		}
	}
	return i
}

// add stores the record of a member that has none yet.
func (t *records) add(r record, d details) {
	t.used, t.maxID = t.used+1, max(t.maxID, r.id)
	if t.isByID && int(r.id) >= len(t.slots) || !t.isByID && 4*t.used > 3*len(t.slots) {
		t.grow()
	}
	i := t.slotOf(r.id)
	t.slots[i], t.details[i] = r, d
}

func (t *records) grow() {
	old, size := *t, 2*t.used
	if t.isByID = 4*t.used > int(t.maxID); t.isByID {
		size = int(t.maxID) + 1 + int(t.maxID)/16 // members that join have the next IDs
	}
	t.slots, t.details = make([]record, size), make([]details, size)
	for r, d := range old.all() {
		i := t.slotOf(r.id)
		t.slots[i], t.details[i] = *r, *d
	}
}

// all yields the records in no particular order.
func (t *records) all() iter.Seq2[*record, *details] {
	return func(yield func(*record, *details) bool) {
		for i := range t.slots {
			if t.slots[i].id != 0 && !yield(&t.slots[i], &t.details[i]) {
				return
			}
		}
	}
}
