package crdt

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// Replica is one node's copy of the shared state.
type Replica struct {
	self      Owner
	clock     int64            // the latest time of all entries that were seen
	seen      ranges           // the versions that the replica has seen: its digest
	forgotten map[Owner]uint64 // the version of each owner's last tombstone that has expired
	entries   index
	hash      Hash
	usage     Usage

	// For counters, see counter.go.
	undoCount       int // the number of Undo entries
	history         history
	deleted         []*Entry // other owners' Add entries that a deletion replaced during the last Merge
	hasEarlierLives bool     // the replica has all writes of its node's earlier lives; see MarkOwnWritesComplete
}

// Hash summarizes a replica. Two replicas that have nothing to tell each other have the same Hash.
type Hash struct {
	Versions uint64 `json:"versions"` // the hash of the digest
	Entries  uint64 `json:"entries"`  // the hash of the entries, without tombstones: these expire at different times
}

// Usage estimates the memory of a replica, in bytes.
type Usage struct {
	Total      int64
	Tombstones int64 // the part of Total that the tombstones take

	// Removed is the size of all entries that the replica has ever dropped. A clone keeps its entries in memory even if
	// the replica drops them, so the growth of Removed since the Clone bounds that extra memory.
	Removed int64
}

// New returns an empty replica that writes as the given owner.
func New(self Owner) *Replica { return &Replica{self: self, entries: newIndex()} }

// Clone returns a snapshot that later changes do not affect. The snapshot shares the entries with the replica, so the
// cost of Clone depends only on the number of owners. The replica and the snapshot must not be used concurrently, and
// only one of them may accept writes.
func (r *Replica) Clone() *Replica {
	c := *r
	c.seen = slices.Clone(r.seen)
	c.forgotten = maps.Clone(r.forgotten)
	c.entries = r.entries.clone()
	c.history = history{}
	return &c
}

// Self returns the ID of this replica's last write. Before the first write, the version is 0.
func (r *Replica) Self() ID {
	if own := r.seen.of(r.self); len(own) > 0 {
		return own[len(own)-1].ID
	}
	return ID{Owner: r.self}
}

// Hash returns the hash of the replica, which is the zero value until the replica has seen an entry.
func (r *Replica) Hash() Hash { return r.hash }

// Bytes returns Usage().Total.
func (r *Replica) Bytes() int64 { return r.Usage().Total }

// Usage estimates the memory of the entries and the digest.
func (r *Replica) Usage() Usage {
	u := r.usage
	u.Total += idBytes * int64(len(r.seen))
	return u
}

// Prepare returns the delta that carries out a write at the time now (Unix ns). The caller has to merge this delta, and
// its FollowUp, before it prepares the next write.
func (r *Replica) Prepare(now int64, w Write) (Delta, error) {
	if err := cmp.Or(w.Check(), r.checkKind(w)); err != nil {
		return Delta{}, err
	}

	e := &Entry{Write: w}
	switch w.Op {
	case Add:
		if err := r.prepareAdd(e); err != nil {
			return Delta{}, err
		}
	case AddElement, RemoveElement:
		for _, old := range r.entries.ofElement(w.Key, w.Value) {
			e.Saw = append(e.Saw, old.ID)
			e.Saw = append(e.Saw, old.Saw...)
		}
		e.Saw = lastOfEach(e.Saw)
	}
	return r.stamp(now, []*Entry{e}), nil
}

// stamp gives new entries the next versions and times.
func (r *Replica) stamp(now int64, entries []*Entry) Delta {
	id := r.Self()
	firstTime := max(now, r.clock+1)
	for i, e := range entries {
		id.Version++
		e.ID = id
		e.Time = firstTime + int64(i)
	}
	return Delta{Entries: entries}
}

// checkKind refuses a write to a key that has another kind of value.
func (r *Replica) checkKind(w Write) error {
	wanted := kinds[w.Op]
	if wanted == "" {
		return nil
	}
	if has := r.kindOf(w.Key); has != "" && has != wanted {
		return fmt.Errorf("%q is a %s, but %s needs a %s; delete the key first", w.Key, has, w.Op, wanted)
	}
	return nil
}

// lastOfEach keeps the highest version of each owner.
func lastOfEach(ids []ID) []ID {
	// Sort by owner, and then by descending version, because CompactFunc keeps the first ID of each owner.
	slices.SortFunc(ids, func(a, b ID) int {
		return cmp.Or(a.Owner.compare(b.Owner), cmp.Compare(b.Version, a.Version))
	})
	return slices.CompactFunc(ids, func(a, b ID) bool { return a.Owner == b.Owner })
}

// Holds reports whether a Delete or a RemoveElement would remove a value.
func (r *Replica) Holds(w Write) bool {
	if w.Op == RemoveElement {
		entries := r.entries.ofElement(w.Key, w.Value)
		return len(entries) > 0 && entries[0].Op == AddElement // additions come before removals
	}
	return r.kindOf(w.Key) != ""
}

// insert adds e, and removes the stored entries that e replaces. If a stored entry replaces e, then e is not added.
// insert reports whether the value of the key may have changed.
func (r *Replica) insert(e *Entry) bool {
	related := r.entries.related(e)
	if i := slices.IndexFunc(related, func(other *Entry) bool { return other.replaces(e) }); i >= 0 {
		r.noteReplaced(e, related[i])
		return false
	}

	for _, old := range related {
		if e.replaces(old) {
			r.remove(old)
			r.noteReplaced(old, e)
		}
	}

	r.entries.insert(e)
	r.account(e, 1)

	// An Undo affects the value only while there is an Add from which to subtract it.
	return e.Op != Undo || sameTotal(related, e, Add) != nil
}

func (r *Replica) remove(e *Entry) {
	r.entries.remove(e)
	r.account(e, -1)
	r.usage.Removed += int64(e.size())
}

// account updates the usage, the hash and undoCount for an entry that is added (sign 1) or removed (sign -1).
func (r *Replica) account(e *Entry, sign int) {
	r.usage.Total += int64(sign * e.size())
	if e.isTombstone() {
		r.usage.Tombstones += int64(sign * e.size())
	} else {
		r.hash.Entries ^= e.ID.hash() // XOR both adds and removes
	}
	if e.Op == Undo {
		r.undoCount += sign
	}
}

// Forget discards the tombstones from before a time in Unix ns. It returns a delta for the journal: merging the delta
// after a restart discards these tombstones again. The delta is a Reset whose rows cover the versions of the
// tombstones. It lists no entries, and a Reset deletes what it covers but does not list. If no tombstone has expired,
// the delta has no rows.
func (r *Replica) Forget(before int64) Delta {
	d := Delta{Reset: true}
	for {
		e, exists := r.entries.oldestTombstone()
		if !exists || e.Time >= before {
			return d
		}

		d.Seen = append(d.Seen, Seen{ID: e.ID, After: e.Version - 1, Forgotten: e.Version})
		r.remove(e)
		r.noteForgotten(e.Owner, e.Version)
	}
}

func (r *Replica) noteForgotten(owner Owner, version uint64) {
	if version <= r.forgotten[owner] {
		return
	}
	if r.forgotten == nil {
		r.forgotten = make(map[Owner]uint64)
	}
	r.forgotten[owner] = version
}

// TrimDigest repairs a replica whose journal has lost records. It removes from the digest all versions whose entries
// the replica does not hold, so that peers send these entries again if they have them.
//
// A version that is in the digest but has no entry counts as deleted. After a loss this can be wrong: the write that
// replaced the entry may be among the lost records, while a peer still holds the entry.
//
// If any tombstone has expired, TrimDigest does nothing, since trimming could then bring back what was deleted.
func (r *Replica) TrimDigest() {
	const maxRows = 1 << 15 // keeps the digest small enough for one packet
	if len(r.forgotten) > 0 {
		return
	}

	var held ranges
	r.hash.Versions = 0
	for _, row := range r.seen {
		for e := range r.entries.within(row) {
			if len(held) >= maxRows { // keep the rest of the row untrimmed
				r.hash.Versions ^= held.add(Seen{ID: row.ID, After: e.Version - 1})
				break
			}
			r.hash.Versions ^= held.add(seenOf(e))
		}
	}
	r.seen = held
}
