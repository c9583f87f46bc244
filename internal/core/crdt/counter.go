package crdt

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
)

// A counter has one Add entry for each owner, with the running total of that owner's additions. A deletion, which is a
// Delete or a Set of the same key, removes these entries. But an owner that has not learned of the deletion continues
// its running total, and so would bring the deleted additions back. Undo entries prevent that. An Undo names an
// addition, and its Amount is the running total up to that addition. Readers subtract this amount.
//
//   - A node writes an Undo when a deletion removes another owner's addition that no Undo covers yet. Usually
//     the node that writes the Undo is the one that has accepted the deletion.
//   - An owner that has added more before it learns of a deletion writes an Undo for those of its additions that are
//     older than the deletion.
//   - An Undo does not expire while its running total may have later additions, however long the owner of that total
//     is unreachable. Once the owner knows that the total has no later additions, it rewrites the Undo as Final. A
//     Final Undo is a tombstone.

// lastAddition returns the last addition in the running total of an Add or an Undo.
func (e *Entry) lastAddition() ID {
	if e.Op == Undo {
		return e.Saw[0]
	}
	return e.ID
}

// firstAddition returns the first addition in the running total of an Add or an Undo. It identifies the total.
func (e *Entry) firstAddition() ID {
	last := e.lastAddition()
	return ID{Owner: last.Owner, Version: cmp.Or(e.First, last.Version)}
}

// replacesInCounter implements Entry.replaces if e is an Add or an Undo.
func (e *Entry) replacesInCounter(old *Entry) bool {
	isCounter := old.Op == Add || old.Op == Undo
	if !isCounter || e.lastAddition().Owner != old.lastAddition().Owner {
		return false
	}

	// An Add replaces an earlier Add, but never an Undo. An Undo replaces what it covers, whether Add or Undo.
	version, oldVersion := e.lastAddition().Version, old.lastAddition().Version
	switch {
	case e.Op == Add:
		return old.Op == Add && version > oldVersion
	case old.Op == Add:
		return version >= oldVersion
	case version != oldVersion: // two Undos of different additions
		return version > oldVersion
	default: // two Undos of the same addition
		return e.isLater(old.Time, old.Owner)
	}
}

// sameTotal returns the entry that has the operation op and concerns the same running total as e, or nil.
func sameTotal(entries []*Entry, e *Entry, op Op) *Entry {
	for _, other := range entries {
		if other.Op == op && other.firstAddition() == e.firstAddition() {
			return other
		}
	}
	return nil
}

// maxSum is where the value of a counter saturates. A counter can reach it only if hundreds of nodes each add MaxCount
// at the same time. Values beyond MaxCount are exact, but JSON parsers that use floating-point numbers round them.
const maxSum = 1 << 62

// sumOf returns the value of a counter with these entries.
func sumOf(entries []*Entry) int64 {
	var undone map[ID]int64 // the undone amount of each running total; nil nearly always
	for _, e := range entries {
		if e.Op == Undo {
			if undone == nil {
				undone = make(map[ID]int64)
			}
			undone[e.firstAddition()] = e.Amount
		}
	}

	// The exact sum can overflow. The rough sum in floating point cannot, and so shows when to saturate.
	var exact int64
	var rough float64
	for _, e := range entries {
		if e.Op == Add {
			amount := e.Amount - undone[e.firstAddition()]
			exact += amount
			rough += float64(amount)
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
		e.Amount += own.Amount
		e.First = own.firstAddition().Version
	}

	// Concurrent additions may have taken the counter beyond the limit. It may then still move toward 0.
	exceedsLimit := abs(after) > max(MaxCount, abs(before))
	if exceedsLimit || abs(e.Amount) > MaxCount {
		return fmt.Errorf("counter %q, or this node's contribution to it, would exceed ±%d", e.Key, MaxCount)
	}
	return nil
}

func abs(x int64) int64 { return max(x, -x) }

// ownAddition returns this replica's Add among the entries, or nil.
func (r *Replica) ownAddition(entries []*Entry) *Entry {
	if i := slices.IndexFunc(entries, func(e *Entry) bool { return e.Op == Add && e.Owner == r.self }); i >= 0 {
		return entries[i]
	}
	return nil
}

// undoOf returns an Undo, without ID and time, for the total of an Add or of another Undo.
func undoOf(e *Entry, final bool) *Entry {
	return &Entry{
		Write: Write{Op: Undo, Key: e.Key, Amount: e.Amount},
		Saw:   []ID{e.lastAddition()},
		First: e.First,
		Final: final,
	}
}

// MarkOwnWritesComplete tells the replica that it has all writes of the earlier lives of its node, because
// they were in its journal.
func (r *Replica) MarkOwnWritesComplete() { r.hasEarlierLives = true }

// knowsAllOf reports whether the replica has seen all writes of an owner.
func (r *Replica) knowsAllOf(o Owner) bool {
	return o == r.self || (r.hasEarlierLives && o.Node == r.self.Node)
}

// noteReplaced is called during a Merge for each entry that is replaced. It records the replaced additions for which
// FollowUp may have to write an Undo.
func (r *Replica) noteReplaced(old, by *Entry) {
	if old.Op != Add {
		return
	}

	switch {
	case by.Op == Add && old.Owner == r.self:
		r.history.add(old) // a deletion may still arrive that is later than old, but earlier than by
	case by.class() == registerClass && old.Owner != r.self && old.Owner != by.Owner:
		// A deletion has removed an addition whose owner may not know of the deletion.
		r.deleted = append(r.deleted, old)
	}
}

// FollowUp returns the Undo entries that this replica has to write right after a Merge; usually there are none. merged
// is the argument of that Merge, and changed is the result of that Merge. The caller merges the returned entries like
// a delta from Prepare.
func (r *Replica) FollowUp(now int64, merged Delta, changed []string) Delta {
	// Undo the additions of other owners that a deletion has removed.
	var undos []*Entry
	for _, e := range r.deleted {
		isUndone := func(other *Entry) bool { return other.Op == Undo && other.replaces(e) }
		entries := r.entries.ofKey(e.Key, undoClass)
		if !slices.ContainsFunc(entries, isUndone) {
			undos = append(undos, undoOf(e, r.knowsAllOf(e.Owner)))
		}
	}

	// Look at the keys that have changed or have got an Undo. A replica without Undos and without a history has
	// nothing to write for them.
	if r.undoCount > 0 || !r.history.isEmpty() {
		keys := slices.Clone(changed)
		for _, e := range merged.Entries {
			if e.Op == Undo {
				keys = append(keys, e.Key)
			}
		}

		slices.Sort(keys)
		for _, key := range slices.Compact(keys) {
			entries := r.entries.ofKey(key, undoClass)
			undos = append(undos, r.undosAsOwner(entries)...)
		}
	}
	return r.stamp(now, undos)
}

// undosAsOwner returns the Undo entries that only this replica can write for a key with these entries.
func (r *Replica) undosAsOwner(entries []*Entry) (undos []*Entry) {
	if undo := r.undoEarlierAdditions(entries); undo != nil {
		undos = append(undos, undo)
	}

	// An Undo becomes Final once its total is known to have no later additions.
	for _, e := range entries {
		if e.Op != Undo || e.Final {
			continue
		}
		if r.knowsAllOf(e.lastAddition().Owner) && sameTotal(entries, e, Add) == nil {
			undos = append(undos, undoOf(e, true))
		}
	}
	return undos
}

// undoEarlierAdditions returns an Undo for this replica's additions from before the key's Set or Delete. It returns
// nil if there are no such additions, or if they are undone already.
func (r *Replica) undoEarlierAdditions(entries []*Entry) *Entry {
	own := r.ownAddition(entries)
	if own == nil {
		return nil
	}
	deletion := entries[0] // a Set or Delete sorts first, if the key has one
	if deletion.class() != registerClass {
		return nil
	}

	undoneUpTo := own.firstAddition().Version - 1 // without an Undo, none of the total's additions is undone
	if undo := sameTotal(entries, own, Undo); undo != nil {
		undoneUpTo = undo.lastAddition().Version
	}
	last := r.history.lastBefore(deletion, own)
	if last.version <= undoneUpTo {
		return nil
	}

	// Rebuild the Add entry as it was at that addition.
	earlier := *own
	earlier.Version = last.version
	earlier.Amount = last.total

	const final = false // the total has later additions
	return undoOf(&earlier, final)
}

// history holds the times and totals of a replica's own additions that later additions have replaced. It keeps two
// generations, and so at least the last maxHistory additions. The history does not survive a restart. A replica that
// learns late of a deletion can undo only those of its replaced additions that the history still has.
type history struct {
	// older and newer are the generations. Each maps the Entry.firstAddition of a total to the additions of that total,
	// oldest first.
	older, newer map[ID][]addition
	count        int // the number of additions in newer
}

const maxHistory = 1 << 15

type addition struct {
	version     uint64
	time, total int64
}

func (h *history) isEmpty() bool { return h.newer == nil }

func (h *history) add(e *Entry) {
	if h.newer == nil || h.count == maxHistory {
		h.older = h.newer
		h.newer = make(map[ID][]addition)
		h.count = 0
	}

	first := e.firstAddition()
	h.newer[first] = append(h.newer[first], addition{version: e.Version, time: e.Time, total: e.Amount})
	h.count++
}

// lastBefore looks at the additions in the running total of an Add entry, and returns the last one that is older than
// a deletion. The version of the result is 0 if there is no such addition.
func (h *history) lastBefore(deletion, add *Entry) (last addition) {
	totalID := add.firstAddition()
	for _, additions := range [][]addition{h.older[totalID], h.newer[totalID]} {
		survives := func(i int) bool { return !deletion.isLater(additions[i].time, add.Owner) }
		if firstSurvivor := sort.Search(len(additions), survives); firstSurvivor > 0 {
			last = additions[firstSurvivor-1]
		}
	}
	return last
}
