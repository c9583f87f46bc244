package crdt

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
)

// A counter has one Add entry for each owner, with the running total of that owner's additions. A Delete
// removes the entry, but an owner that has not learned of the deletion continues its total, and so would bring
// the deleted additions back. Undo entries prevent that: each names an addition, and its Amount is the total up
// to that addition, which readers subtract.
//
//   - A node writes an Undo when a deletion removes another owner's addition that no Undo covers yet. Usually
//     that is the deleting node.
//   - An owner that learns of a deletion too late writes an Undo for its additions from before the deletion.
//   - An Undo does not expire while its total can have later additions, however long these are out of reach.
//     When the owner knows that there are none, it writes the Undo again as Final, which makes it a tombstone.

// last returns the last addition in the total of an Add or an Undo.
func (e *Entry) last() ID {
	if e.Op == Undo {
		return e.Saw[0]
	}
	return e.ID
}

// first returns the first addition in the total of an Add or an Undo. It identifies the total.
func (e *Entry) first() ID { return ID{e.last().Owner, cmp.Or(e.First, e.last().Version)} }

// replacesInCounter is replaces for an Add or an Undo.
func (e *Entry) replacesInCounter(old *Entry) bool {
	if old.Op != Add && old.Op != Undo || e.last().Owner != old.last().Owner {
		return false
	}
	ours, theirs := e.last().Version, old.last().Version
	switch {
	case e.Op == Add:
		return old.Op == Add && ours > theirs
	case old.Op == Add:
		return ours >= theirs
	}
	return ours > theirs || ours == theirs && e.isLater(old.Time, old.Owner)
}

// sameTotal returns the Add or the Undo among entries that is about the same total as e, or nil.
func sameTotal(entries []*Entry, e *Entry, op Op) *Entry {
	for _, other := range entries {
		if other.Op == op && other.first() == e.first() {
			return other
		}
	}
	return nil
}

// maxSum is where the value of a counter saturates. Only hundreds of nodes that each add MaxCount at the same
// time can reach it.
const maxSum = 1 << 62

// sumOf returns the value of a counter with these entries.
func sumOf(entries []*Entry) int64 {
	var undone map[ID]int64 // nil nearly always
	for _, e := range entries {
		if e.Op == Undo {
			if undone == nil {
				undone = make(map[ID]int64)
			}
			undone[e.first()] = e.Amount
		}
	}
	exact, rough := int64(0), 0.0 // the first can wrap around, and the second tells when
	for _, e := range entries {
		if e.Op == Add {
			amount := e.Amount - undone[e.first()]
			exact, rough = exact+amount, rough+float64(amount)
		}
	}
	if math.Abs(rough) > maxSum {
		return int64(math.Copysign(maxSum, rough))
	}
	return exact
}

// prepareAdd turns the amount of a new addition into the running total of this replica.
func (r *Replica) prepareAdd(e *Entry) error {
	entries := r.entries.ofKey(e.Key, undoClass)
	before := sumOf(entries)
	after := before + e.Amount
	if own := r.ownAddition(entries); own != nil {
		e.Amount, e.First = e.Amount+own.Amount, own.first().Version
	}
	if abs(after) > max(MaxCount, abs(before)) || abs(e.Amount) > MaxCount {
		return fmt.Errorf("counter %q, or this node's contribution to it, would exceed ±%d", e.Key, MaxCount)
	}
	return nil
}

func abs(x int64) int64 { return max(x, -x) }

func (r *Replica) ownAddition(entries []*Entry) *Entry {
	if i := slices.IndexFunc(entries, func(e *Entry) bool { return e.Op == Add && e.Owner == r.self }); i >= 0 {
		return entries[i]
	}
	return nil
}

// undoOf returns an Undo, without ID and time, for the total of an Add or of another Undo.
func undoOf(e *Entry, final bool) *Entry {
	return &Entry{Write: Write{Op: Undo, Key: e.Key, Amount: e.Amount}, Saw: []ID{e.last()}, First: e.First,
		Final: final}
}

// MarkOwnWritesComplete tells the replica that it has all writes of the earlier lives of its node, because
// they were in its journal.
func (r *Replica) MarkOwnWritesComplete() { r.hasEarlierLives = true }

// knowsAllOf reports whether the replica has seen all writes of an owner.
func (r *Replica) knowsAllOf(o Owner) bool {
	return o == r.self || r.hasEarlierLives && o.Node == r.self.Node
}

// noteReplaced is called for each entry that another one replaces during a Merge.
func (r *Replica) noteReplaced(old, by *Entry) {
	switch {
	case old.Op != Add:
	case by.Op == Add && old.Owner == r.self:
		r.history.add(old)
	case by.class() == registerClass && old.Owner != r.self && old.Owner != by.Owner:
		r.deleted = append(r.deleted, old)
	}
}

// FollowUp returns the Undo entries that this replica has to write right after it has merged a delta that has
// changed some keys. They are nearly always none. The caller merges them like a delta from Prepare.
func (r *Replica) FollowUp(now int64, merged Delta, changed []string) Delta {
	var undos []*Entry
	for _, e := range r.deleted {
		isUndone := func(other *Entry) bool { return other.Op == Undo && other.replaces(e) }
		if !slices.ContainsFunc(r.entries.ofKey(e.Key, undoClass), isUndone) {
			undos = append(undos, undoOf(e, r.knowsAllOf(e.Owner)))
		}
	}
	if r.undos > 0 || !r.history.isEmpty() {
		keys := slices.Clone(changed)
		for _, e := range merged.Entries {
			if e.Op == Undo {
				keys = append(keys, e.Key)
			}
		}
		slices.Sort(keys)
		for _, key := range slices.Compact(keys) {
			undos = append(undos, r.undosAsOwner(r.entries.ofKey(key, undoClass))...)
		}
	}
	return r.stamp(now, undos)
}

// undosAsOwner returns the Undo entries that only this replica can write for a key with these entries.
func (r *Replica) undosAsOwner(entries []*Entry) (undos []*Entry) {
	if undo := r.undoEarlierAdditions(entries); undo != nil {
		undos = append(undos, undo)
	}
	for _, e := range entries {
		if e.Op == Undo && !e.Final && r.knowsAllOf(e.last().Owner) && sameTotal(entries, e, Add) == nil {
			undos = append(undos, undoOf(e, true))
		}
	}
	return undos
}

// undoEarlierAdditions returns an Undo if the replica's total has additions from before the key's Set or
// Delete that are not undone yet, and else nil.
func (r *Replica) undoEarlierAdditions(entries []*Entry) *Entry {
	own := r.ownAddition(entries)
	if own == nil || entries[0].class() != registerClass {
		return nil
	}
	undone := own.first().Version - 1
	if undo := sameTotal(entries, own, Undo); undo != nil {
		undone = undo.last().Version
	}
	last := r.history.lastBefore(entries[0], own)
	if last.version <= undone {
		return nil
	}
	earlier := *own
	earlier.Version, earlier.Amount = last.version, last.total
	return undoOf(&earlier, false)
}

// history has the times and totals of a replica's own additions that later ones have replaced. It keeps two
// generations, so at least the last maxHistory.
type history struct {
	older, newer map[ID][]addition // by the first of their total, ascending
	count        int               // in newer
}

const maxHistory = 1 << 15

type addition struct {
	version     uint64
	time, total int64
}

func (h *history) isEmpty() bool { return h.newer == nil }

func (h *history) add(e *Entry) {
	if h.newer == nil || h.count == maxHistory {
		h.older, h.newer, h.count = h.newer, make(map[ID][]addition), 0
	}
	h.newer[e.first()] = append(h.newer[e.first()], addition{e.Version, e.Time, e.Amount})
	h.count++
}

// lastBefore returns the last addition of a total that a Set or a Delete replaces. Its version is 0 if there
// is none.
func (h *history) lastBefore(deletion, total *Entry) (last addition) {
	for _, additions := range [][]addition{h.older[total.first()], h.newer[total.first()]} {
		deleted := sort.Search(len(additions), func(i int) bool {
			return !deletion.isLater(additions[i].time, total.Owner)
		})
		if deleted > 0 {
			last = additions[deleted-1]
		}
	}
	return last
}
