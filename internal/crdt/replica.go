package crdt

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"sort"
)

// Replica is the state as one node has it.
type Replica struct {
	self   Owner
	clock  int64               // the latest time of all entries that were seen
	owners []*owner            // ascending
	keys   map[string][]*Entry // ascending by element, so those without one come first
	bytes  int64
	hash   Hash
}

// owner is what a replica has of one owner.
type owner struct {
	Seen
	entries []*Entry // ascending by version
}

// Seen says how far a replica knows an owner.
type Seen struct {
	ID
	Forgotten uint64 `json:"forgotten,omitempty"` // the version of the last deletion that is forgotten
}

// Hash is the same at replicas that have nothing to tell each other.
type Hash struct {
	Versions uint64 `json:"versions"` // of the digest
	Entries  uint64 `json:"entries"`  // without the deletions, which each replica forgets by itself
}

// New returns an empty replica that writes as the given owner.
func New(self Owner) *Replica { return &Replica{self: self, keys: make(map[string][]*Entry)} }

// Self returns the last write of this replica. Its version is 0 before the first.
func (r *Replica) Self() ID { return ID{r.self, r.version(r.self)} }

// Hash returns the zero value until the replica has seen an entry.
func (r *Replica) Hash() Hash { return r.hash }

// Bytes estimates the memory of all entries.
func (r *Replica) Bytes() int64 { return r.bytes }

// Read returns the value of a key.
func (r *Replica) Read(key string) Value { return valueOf(key, r.keys[key], math.MaxInt) }

// Excerpt returns the kind of a key and the beginning of its value as text; both are "" if it has no value.
func (r *Replica) Excerpt(key string) (kind, text string) {
	const maxRunes = 200
	if v := valueOf(key, r.keys[key], maxRunes); v.Kind != "" {
		return v.Kind, fmt.Sprintf("%.*s", maxRunes, v)
	}
	return "", ""
}

// ReadAll returns the values of all keys that have one, ascending by key.
func (r *Replica) ReadAll() []Value {
	all := []Value{}
	for _, key := range slices.Sorted(maps.Keys(r.keys)) {
		if v := r.Read(key); v.Kind != "" {
			all = append(all, v)
		}
	}
	return all
}

// Prepare returns the delta that makes a write, at a time in Unix ns. The caller has to merge it before it
// prepares the next one.
func (r *Replica) Prepare(now int64, w Write) (Delta, error) {
	if err := cmp.Or(w.Check(), r.checkKind(w)); err != nil {
		return Delta{}, err
	}
	e := &Entry{ID: r.Self(), Write: w, Time: max(now, r.clock+1)}
	e.Version++
	from, to := positionOf(r.keys[w.Key], e.element())
	for _, old := range r.keys[w.Key][from:to] {
		if e.element() != "" {
			e.Saw = append(append(e.Saw, old.ID), old.Saw...)
		}
		if w.Op == Add && old.Owner == r.self {
			e.Amount += old.Amount
		}
	}
	if w.Op == Add {
		count, _ := r.Read(w.Key).Value.(int64)
		if abs(count+w.Amount) > max(MaxCount, abs(count)) || abs(e.Amount) > MaxCount {
			return Delta{}, fmt.Errorf(
				"counter %q, or this node's contribution to it, would exceed ±%d", w.Key, MaxCount)
		}
	}
	e.Saw = lastOfEach(e.Saw)
	return Delta{Entries: []*Entry{e}}, nil
}

func abs(x int64) int64 { return max(x, -x) }

// checkKind refuses a write to a key that has another kind of value.
func (r *Replica) checkKind(w Write) error {
	has, wanted := valueOf(w.Key, r.keys[w.Key], 1).Kind, kinds[w.Op]
	if has != "" && wanted != "" && has != wanted {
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

// positionOf returns where the entries of an element are among those of a key.
func positionOf(entries []*Entry, element string) (from, to int) {
	return sort.Search(len(entries), func(i int) bool { return entries[i].element() >= element }),
		sort.Search(len(entries), func(i int) bool { return entries[i].element() > element })
}

// insert adds the next entry of an owner, and removes those that it replaces. It reports false, and changes
// nothing, if the entry is replaced itself.
func (r *Replica) insert(o *owner, e *Entry) bool {
	entries := r.keys[e.Key]
	_, plain := positionOf(entries, "")
	from, to := positionOf(entries, e.element())
	wins := func(other *Entry) bool { return other.replaces(e) }
	if slices.ContainsFunc(entries[:plain], wins) || slices.ContainsFunc(entries[from:to], wins) {
		return false
	}
	if e.Op == Set || e.Op == Delete {
		to = len(entries)
	}
	r.remove(slices.Clone(entries[from:to]), e.replaces)
	_, at := positionOf(r.keys[e.Key], e.element())
	r.keys[e.Key], o.entries = slices.Insert(r.keys[e.Key], at, e), append(o.entries, e)
	r.count(e, 1)
	return true
}

// remove removes some of the candidates, which are entries of the replica, and returns their keys.
func (r *Replica) remove(candidates []*Entry, goes func(*Entry) bool) (keys []string) {
	for _, e := range slices.Backward(candidates) { // so that less has to move
		if !goes(e) {
			continue
		}
		entries, o := r.keys[e.Key], r.owner(e.Owner)
		at, _ := positionOf(entries, e.element())
		at += slices.Index(entries[at:], e)
		if r.keys[e.Key] = slices.Delete(entries, at, at+1); len(entries) == 1 {
			delete(r.keys, e.Key)
		}
		at = o.after(e.Version - 1)
		o.entries = slices.Delete(o.entries, at, at+1)
		r.count(e, -1)
		keys = append(keys, e.Key)
	}
	return keys
}

// count notes an entry that comes (1) or goes (-1).
func (r *Replica) count(e *Entry, sign int64) {
	r.bytes += sign * int64(e.size())
	if !e.isDeletion() {
		r.hash.Entries ^= e.hash()
	}
}

// Forget forgets the deletions from before a time in Unix ns.
func (r *Replica) Forget(before int64) {
	for _, o := range r.owners {
		var old []*Entry
		for _, e := range o.entries {
			if e.isDeletion() && e.Time < before {
				old, o.Forgotten = append(old, e), max(o.Forgotten, e.Version)
			}
		}
		r.remove(old, (*Entry).isDeletion)
	}
}

func (r *Replica) find(who Owner) (int, bool) {
	return slices.BinarySearchFunc(r.owners, who, func(o *owner, who Owner) int { return o.compare(who) })
}

// version returns the last version of an owner that was seen; 0 if there is none.
func (r *Replica) version(who Owner) uint64 {
	if i, known := r.find(who); known {
		return r.owners[i].Version
	}
	return 0
}

// owner adds the owner if it is new.
func (r *Replica) owner(who Owner) *owner {
	i, known := r.find(who)
	if !known {
		r.owners = slices.Insert(r.owners, i, &owner{Seen: Seen{ID: ID{Owner: who}}})
	}
	return r.owners[i]
}

// noteSeen notes that all entries of an owner up to a version were seen, and reports whether that is new.
func (r *Replica) noteSeen(o *owner, version uint64) bool {
	if version <= o.Version {
		return false
	}
	r.hash.Versions ^= o.hash() ^ ID{o.Owner, version}.hash()
	o.Version = version
	return true
}

// after returns the position of the first entry with a higher version.
func (o *owner) after(version uint64) int {
	return sort.Search(len(o.entries), func(i int) bool { return o.entries[i].Version > version })
}
