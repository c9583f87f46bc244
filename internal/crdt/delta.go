package crdt

import (
	"cmp"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/cespare/xxhash/v2"
)

// Delta is what one replica has and another lacks.
type Delta struct {
	Seen    []Seen   `json:"seen,omitempty"`    // how far it goes for each owner; later rows go further
	Entries []*Entry `json:"entries,omitempty"` // those of one owner ascend by version
	More    bool     `json:"more,omitempty"`    // the budget was too small for the rest
	Reset   bool     `json:"reset,omitempty"`   // the receiver has asked for all, so what it lacks is gone
}

// Append adds the next part. All parts must come from the same replica.
func (d *Delta) Append(part Delta) {
	d.Seen, d.Entries, d.More = append(d.Seen, part.Seen...), append(d.Entries, part.Entries...), part.More
}

// Bytes estimates the size, as the budget counts it.
func (d Delta) Bytes() int {
	size := idBytes * len(d.Seen)
	for _, e := range d.Entries {
		size += e.size()
	}
	return size
}

// Check reports what is wrong with a delta from outside.
func (d Delta) Check() error {
	const never = 1 << 62 // far enough below an overflow for clocks and versions to go on
	isBad := func(s Seen) bool { return s.Version < 1 || max(s.Version, s.Forgotten) > never }
	if slices.ContainsFunc(d.Seen, isBad) {
		return errors.New("delta has a version that is out of range")
	}
	for _, e := range d.Entries {
		if e == nil || isBad(Seen{ID: e.ID}) || e.Time > never {
			return errors.New("entry has a version or time that is out of range")
		}
		if err := e.Check(); err != nil {
			return err
		}
	}
	return nil
}

// Digest returns the last version of each owner that the replica has seen, or that is in the parts of a delta
// which it has got so far. For a reset only these parts count.
func (r *Replica) Digest(got Delta) []ID {
	var digest []ID
	if !got.Reset {
		for _, o := range r.owners {
			digest = append(digest, o.ID)
		}
	}
	for _, s := range got.Seen {
		digest = append(digest, s.ID)
	}
	return lastOfEach(digest)
}

// DigestOf returns the rows of the digest that are about the lives of one node.
func (r *Replica) DigestOf(node uint32) (lives []ID) {
	for i, _ := r.find(Owner{Node: node}); i < len(r.owners) && r.owners[i].Node == node; i++ {
		lives = append(lives, r.owners[i].ID)
	}
	return lives
}

// Delta returns what a replica with this digest lacks, as far as a budget in bytes allows, and at least one
// entry. Owners that it does not know go first, and then those of which it lacks the most (scuttle-depth).
func (r *Replica) Delta(digest []ID, budget int) (d Delta) {
	has := make(map[Owner]uint64, len(digest))
	for _, id := range digest {
		has[id.Owner] = id.Version
	}
	hasNoNews := func(o *owner) bool { return o.Version <= has[o.Owner] }
	ahead := slices.DeleteFunc(slices.Clone(r.owners), hasNoNews)
	slices.SortStableFunc(ahead, func(a, b *owner) int {
		hasA, hasB := has[a.Owner], has[b.Owner]
		return cmp.Or(cmp.Compare(min(hasA, 1), min(hasB, 1)), cmp.Compare(b.Version-hasB, a.Version-hasA))
	})
	for _, o := range ahead {
		if budget -= idBytes; budget < 0 && len(d.Seen) > 0 {
			d.More = true
			break
		}
		seen := o.Seen
		for _, e := range o.entries[o.after(has[o.Owner]):] {
			if budget -= e.size(); budget < 0 && len(d.Entries) > 0 {
				seen.Version, d.More = e.Version-1, true
				break
			}
			d.Entries = append(d.Entries, e)
		}
		if seen.Version > has[o.Owner] {
			d.Seen = append(d.Seen, seen)
		}
		if d.More {
			break
		}
	}
	return d
}

// NeedsReset reports whether the sender of a delta has forgotten a deletion that this replica has never seen.
// Then the delta must not be merged, since it does not tell what was deleted. Only a Reset does.
func (r *Replica) NeedsReset(d Delta) bool {
	isMissed := func(s Seen) bool { return s.Forgotten > r.version(s.Owner) }
	return !d.Reset && slices.ContainsFunc(d.Seen, isMissed)
}

// Merge takes a complete delta, and returns the keys whose entries have changed, ascending.
func (r *Replica) Merge(d Delta) (changed []string) {
	if d.Reset {
		changed = r.removeMissing(d)
	}
	for _, e := range d.Entries {
		r.clock = max(r.clock, e.Time)
		if o := r.owner(e.Owner); r.noteSeen(o, e.Version) && r.insert(o, e) {
			changed = append(changed, e.Key)
		}
	}
	for _, s := range d.Seen {
		o := r.owner(s.Owner)
		r.noteSeen(o, s.Version)
		o.Forgotten = max(o.Forgotten, s.Forgotten)
	}
	slices.Sort(changed)
	return slices.Compact(changed)
}

// removeMissing removes the entries that the sender of a reset has seen and no longer has. It returns their
// keys.
func (r *Replica) removeMissing(reset Delta) (keys []string) {
	isListed := make(map[ID]bool, len(reset.Entries))
	for _, e := range reset.Entries {
		isListed[e.ID] = true
	}
	for _, last := range r.Digest(reset) { // that of the sender
		o := r.owner(last.Owner)
		seen := slices.Clone(o.entries[:o.after(last.Version)])
		keys = append(keys, r.remove(seen, func(e *Entry) bool { return !isListed[e.ID] })...)
	}
	return keys
}

// hash returns 0 for version 0: an owner without entries makes no difference.
func (id ID) hash() uint64 {
	if id.Version == 0 {
		return 0
	}
	b := binary.BigEndian.AppendUint32(make([]byte, 0, 20), id.Node)
	b = binary.BigEndian.AppendUint64(b, uint64(id.Born))
	return xxhash.Sum64(binary.BigEndian.AppendUint64(b, id.Version))
}
