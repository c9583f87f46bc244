package swim

import (
	"iter"
	"time"

	"gossip/internal/core/gossip"
)

// record is what a node needs of a member to ignore an update about it. Under loss, each packet has dozens of updates,
// so records are small.
type record struct {
	id          gossip.NodeID // 0 in a free slot
	incarnation uint32
	accuser     gossip.NodeID // the latest node whose probe the member has missed, while it has a suspicion; or 0
	state       gossip.MemberState
	cause       gossip.Cause
	isFinal     bool // its suspicion has all confirmations that the parameters ask for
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

// covers reports whether an update says nothing new about the member, as most do. It may miss some that do not.
func (r *record) covers(d gossip.Descriptor) bool {
	if d.Number != r.incarnation {
		return r.id == d.ID && d.Number < r.incarnation && r.state != gossip.Dead // see isForgotten
	}
	return r.id == d.ID && d.State == r.state && (d.Accuser == r.accuser || r.isFinal)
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

// countCovered returns how many of the first updates their records cover, and are not about the sender. It does not
// search, so that the processor can fetch many records at once.
func (t *records) countCovered(updates []gossip.Descriptor, sender gossip.NodeID) int {
	for k, d := range updates {
		if i := t.home(d.ID); i >= len(t.slots) || !t.slots[i].covers(d) || d.ID == sender {
			return k
		}
	}
	return len(updates)
}

// home returns the slot where the search for a member begins, which may be beyond the end.
func (t *records) home(id gossip.NodeID) int {
	const goldenRatio = 0x9e3779b9 // Fibonacci hashing
	if t.isByID {
		return int(id)
	}
	return int(uint64(uint32(id)*goldenRatio) * uint64(len(t.slots)) >> 32)
}

// slotOf returns the slot of a member, or the free one where it belongs, which may be beyond the end.
func (t *records) slotOf(id gossip.NodeID) int {
	i := t.home(id)
	for i < len(t.slots) && t.slots[i].id != id && t.slots[i].id != 0 {
		if i++; i == len(t.slots) {
			i = 0
		}
	}
	return i
}

// add stores the record of a member that has none yet.
func (t *records) add(r record, d details) {
	t.used, t.maxID = t.used+1, max(t.maxID, r.id)
	if t.isByID && int(r.id) >= len(t.slots) || !t.isByID && 2*t.used > len(t.slots) {
		t.grow()
	}
	i := t.slotOf(r.id)
	t.slots[i], t.details[i] = r, d
}

func (t *records) grow() {
	old, size := *t, 3*t.used
	if t.isByID = 5*t.used > int(t.maxID); t.isByID {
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
