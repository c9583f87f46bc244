package swim

import (
	"iter"
	"time"

	"gossip/internal/core/gossip"
)

// record is the part of a member's state that a node needs to decide that an update is not new. Records are kept small,
// because under packet loss each packet has dozens of updates.
type record struct {
	id               gossip.NodeID // 0 in a free slot
	incarnation      uint32
	accuser          gossip.NodeID // the latest node whose probe the suspected member has missed; or 0
	state            gossip.MemberState
	cause            gossip.Cause
	isFullyConfirmed bool // the member's suspicion has all confirmations that the parameters ask for
}

// details is the rest of a member's state, besides its record.
type details struct {
	since     time.Duration // when the member got its state, since the Unix epoch
	by        gossip.NodeID // the node that reported the state; 0 if none did
	review    uint32        // the number of the member's current entry in swim.reviews; its other entries are stale
	suspicion *suspicion    // nil if there is none
}

func (r *record) descriptor() gossip.Descriptor {
	return gossip.Descriptor{ID: r.id, Number: r.incarnation, State: r.state, Accuser: r.accuser}
}

// covers reports whether an update certainly says nothing new about the member. Most updates say nothing new. covers is
// only a quick filter: if it returns false, the update may or may not be new.
func (r *record) covers(d gossip.Descriptor) bool {
	if r.id != d.ID {
		return false
	}
	if d.Number != r.incarnation {
		// An older incarnation is not new, except that it can revive a dead member; see isForgotten.
		return d.Number < r.incarnation && r.state != gossip.Dead
	}
	return d.State == r.state && (d.Accuser == r.accuser || r.isFullyConfirmed)
}

// records is a hash table with linear probing, from which entries are never removed. When it holds a large fraction of
// all IDs, it becomes an array that is indexed by ID. The zero value is empty.
type records struct {
	slots   []record
	details []details     // details[i] belongs to slots[i]
	used    int           // the number of records
	maxID   gossip.NodeID // the highest ID of a member, as far as it is known
	isByID  bool          // the slot of a member is its ID
}

// find returns the record of a member and its details, or nil. The pointers are valid until the next add.
func (t *records) find(id gossip.NodeID) (*record, *details) {
	if i := t.slotOf(id); i < len(t.slots) && t.slots[i].id != 0 {
		return &t.slots[i], &t.details[i]
	}
	return nil, nil
}

// countCovered returns how many updates at the start of a list can be skipped, because their records cover them and
// they are not about the sender. It looks only at the home slot of each member, and stops if the record is elsewhere.
// Leaving out the search of slotOf lets the processor fetch many records at once.
func (t *records) countCovered(updates []gossip.Descriptor, sender gossip.NodeID) int {
	for k, d := range updates {
		i := t.home(d.ID)
		if i >= len(t.slots) || !t.slots[i].covers(d) || d.ID == sender {
			return k
		}
	}
	return len(updates)
}

// home returns the slot where the search for a member begins. That slot is beyond the end of the table if the table is
// empty, or is indexed by ID and too short for this ID.
func (t *records) home(id gossip.NodeID) int {
	const goldenRatio = 0x9e3779b9 // Fibonacci hashing
	if t.isByID {
		return int(id)
	}

	hash := uint64(uint32(id) * goldenRatio)
	return int((hash * uint64(len(t.slots))) >> 32) // scales the 32-bit hash to the number of slots
}

// slotOf returns the slot of a member, or the free slot where the member belongs. That slot may be beyond the end of
// the table.
func (t *records) slotOf(id gossip.NodeID) int {
	i := t.home(id)
	for i < len(t.slots) && t.slots[i].id != id && t.slots[i].id != 0 {
		i++
		if i == len(t.slots) {
			i = 0
		}
	}
	return i
}

// add stores the record of a member that has none yet.
func (t *records) add(r record, d details) {
	t.used++
	t.maxID = max(t.maxID, r.id)
	if t.mustGrowFor(r.id) {
		t.grow()
	}

	i := t.slotOf(r.id)
	t.slots[i], t.details[i] = r, d
}

func (t *records) mustGrowFor(id gossip.NodeID) bool {
	if t.isByID {
		return int(id) >= len(t.slots)
	}
	return 2*t.used > len(t.slots) // more than half full
}

func (t *records) grow() {
	old := *t
	t.isByID = 5*t.used > int(t.maxID) // more than a fifth of all IDs have records
	size := 3 * t.used                 // a hash table starts one third full
	if t.isByID {
		spare := int(t.maxID) / 16 // for members that join, which get the next IDs
		size = int(t.maxID) + 1 + spare
	}

	t.slots = make([]record, size)
	t.details = make([]details, size)
	for r, d := range old.all() {
		i := t.slotOf(r.id)
		t.slots[i], t.details[i] = *r, *d
	}
}

// all yields the records in no particular order.
func (t *records) all() iter.Seq2[*record, *details] {
	return func(yield func(*record, *details) bool) {
		for i := range t.slots {
			if t.slots[i].id == 0 {
				continue
			}
			if !yield(&t.slots[i], &t.details[i]) {
				return
			}
		}
	}
}
