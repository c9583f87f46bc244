package crdt

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// Replica is the state as one node has it.
type Replica struct {
	self      Owner
	clock     int64 // the latest time of all entries that were seen
	seen      ranges
	forgotten map[Owner]uint64 // the version of each owner's last tombstone that has expired
	entries   index
	hash      Hash
	usage     Usage

	// For counters, see counter.go.
	undos           int // entries with that operation
	history         history
	deleted         []*Entry // the additions of others that a deletion has replaced in the last Merge
	hasEarlierLives bool
}

// Hash is the same at replicas that have nothing to tell each other.
type Hash struct {
	Versions uint64 `json:"versions"` // of the digest
	Entries  uint64 `json:"entries"`  // without the tombstones, which each replica forgets by itself
}

// Usage estimates the memory of a replica, in bytes.
type Usage struct {
	Total      int64
	Tombstones int64 // a part of Total
	Removed    int64 // all entries that the replica has ever dropped; a clone keeps those after it in memory
}

// New returns an empty replica that writes as the given owner.
func New(self Owner) *Replica { return &Replica{self: self, entries: newIndex()} }

// Clone returns a snapshot that later changes do not affect. It shares the entries with the replica, and takes
// time only in proportion to the owners. The two must not be used concurrently, and only one may write.
func (r *Replica) Clone() *Replica {
	c := *r
	c.seen, c.forgotten, c.entries = slices.Clone(r.seen), maps.Clone(r.forgotten), r.entries.clone()
	c.history = history{}
	return &c
}

// Self returns the last write of this replica. Its version is 0 before the first.
func (r *Replica) Self() ID {
	if own := r.seen.of(r.self); len(own) > 0 {
		return own[len(own)-1].ID
	}
	return ID{Owner: r.self}
}

// Hash returns the zero value until the replica has seen an entry.
func (r *Replica) Hash() Hash { return r.hash }

// Bytes returns Usage().Total.
func (r *Replica) Bytes() int64 { return r.Usage().Total }

// Usage returns what the entries and the digest take.
func (r *Replica) Usage() Usage {
	u := r.usage
	u.Total += idBytes * int64(len(r.seen))
	return u
}

// Prepare returns the delta that makes a write, at a time in Unix ns. The caller has to merge it, and its
// FollowUp, before it prepares the next one.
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
			e.Saw = append(append(e.Saw, old.ID), old.Saw...)
		}
		e.Saw = lastOfEach(e.Saw)
	}
	return r.stamp(now, []*Entry{e}), nil
}

// stamp gives new entries the next versions and times.
func (r *Replica) stamp(now int64, entries []*Entry) Delta {
	id, time := r.Self(), max(now, r.clock+1)
	for i, e := range entries {
		id.Version++
		e.ID, e.Time = id, time+int64(i)
	}
	return Delta{Entries: entries}
}

// checkKind refuses a write to a key that has another kind of value.
func (r *Replica) checkKind(w Write) error {
	wanted := kinds[w.Op]
	if wanted == "" {
		return nil
	}
	if has := r.read(w.Key, 1).Kind; has != "" && has != wanted {
		return fmt.Errorf("%q is a %s, but %s needs a %s; delete the key first", w.Key, has, w.Op, wanted)
	}
	return nil
}

// lastOfEach keeps the highest version of each owner.
func lastOfEach(ids []ID) []ID {
	slices.SortFunc(ids, func(a, b ID) int {
		return cmp.Or(a.compare(b.Owner), cmp.Compare(b.Version, a.Version))
	})
	return slices.CompactFunc(ids, func(a, b ID) bool { return a.Owner == b.Owner })
}

// Holds reports whether a Delete or a RemoveElement would remove a value.
func (r *Replica) Holds(w Write) bool {
	if w.Op == RemoveElement {
		entries := r.entries.ofElement(w.Key, w.Value)
		return len(entries) > 0 && entries[0].Op == AddElement
	}
	return r.read(w.Key, 1).Kind != ""
}

// insert adds an entry, unless it is replaced already, and removes those that it replaces. It reports whether
// the value of the key may have changed.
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
	r.count(e, 1)
	return e.Op != Undo || sameTotal(related, e, Add) != nil
}

func (r *Replica) remove(e *Entry) {
	r.entries.remove(e)
	r.count(e, -1)
	r.usage.Removed += int64(e.size())
}

// count notes an entry that comes (1) or goes (-1).
func (r *Replica) count(e *Entry, sign int) {
	r.usage.Total += int64(sign * e.size())
	if e.isTombstone() {
		r.usage.Tombstones += int64(sign * e.size())
	} else {
		r.hash.Entries ^= e.hash()
	}
	if e.Op == Undo {
		r.undos += sign
	}
}

// Forget discards the tombstones from before a time in Unix ns. It returns a delta that does the same when a
// journal is read; without rows if there were none.
func (r *Replica) Forget(before int64) Delta {
	d := Delta{Reset: true}
	for {
		e, exists := r.entries.tombstones.Min()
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

// TrimDigest is for a replica whose journal has lost records. One of them may have replaced an entry that
// a peer still holds, and that would now count as deleted. So the replica drops the versions that it does not
// hold from its digest, and peers send them again if they have them. After a tombstone has expired it does
// nothing, since that could bring back what was deleted.
func (r *Replica) TrimDigest() {
	const maxRows = 1 << 15 // so that a digest of all of them fits into a packet
	if len(r.forgotten) > 0 {
		return
	}
	var held ranges
	r.hash.Versions = 0
	for _, row := range r.seen {
		for e := range r.entries.within(row) {
			if len(held) >= maxRows {
				r.hash.Versions ^= held.add(Seen{ID: row.ID, After: e.Version - 1})
				break
			}
			r.hash.Versions ^= held.add(seenOf(e))
		}
	}
	r.seen = held
}
