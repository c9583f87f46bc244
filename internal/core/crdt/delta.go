package crdt

import (
	"cmp"
	"errors"
	"iter"
	"slices"
	"unicode/utf8"
)

// Delta is what one replica has and another lacks.
type Delta struct {
	Seen    []Seen   `json:"seen,omitempty"`    // the versions that it covers, besides those of its entries
	Entries []*Entry `json:"entries,omitempty"` // those of one owner ascend by version
	More    bool     `json:"more,omitempty"`    // the budget was too small for the rest
	Reset   bool     `json:"reset,omitempty"`   // the receiver has asked for all, so what it lacks is gone
}

// maxVersion is far enough below an overflow for clocks and versions to go on.
const maxVersion = 1 << 62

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

// EncodedBytes is Bytes with an allowance for the escapes of ASCII JSON.
func (d Delta) EncodedBytes() int {
	size := d.Bytes()
	for _, e := range d.Entries {
		size += escapeBytes(e.Key) + escapeBytes(e.Value)
	}
	return size
}

func escapeBytes(s string) (extra int) {
	for _, c := range []byte(s) {
		switch {
		case c < ' ' || c == '<' || c == '>' || c == '&':
			extra += len(`\u0000`) - 1
		case c >= utf8.RuneSelf:
			extra += 2 // an escape is at most three times as long as the UTF-8
		case c == '"' || c == '\\':
			extra++
		}
	}
	return extra
}

// Check reports what is wrong with a delta from outside.
func (d Delta) Check() error {
	isBad := func(s Seen) bool { return s.Version <= s.After || max(s.Version, s.Forgotten) > maxVersion }
	if slices.ContainsFunc(d.Seen, isBad) {
		return errors.New("delta has a version that is out of range")
	}
	for _, e := range d.Entries {
		if e == nil || isBad(Seen{ID: e.ID}) || e.Time > maxVersion || e.First > maxVersion {
			return errors.New("entry has a version or time that is out of range")
		}
		if err := e.check(); err != nil {
			return err
		}
	}
	return nil
}

// Split yields a delta in the smallest pieces: each has one range, with at most one entry at its end. The
// pieces can be merged one by one. If some are lost, the replica knows that it has not seen their versions.
func (d Delta) Split() iter.Seq2[Seen, *Entry] {
	return func(yield func(Seen, *Entry) bool) {
		entries := slices.Clone(d.Entries)
		slices.SortFunc(entries, func(a, b *Entry) int { return compareIDs(a.ID, b.ID) })
		for _, row := range d.covered() {
			for ; len(entries) > 0 && compareIDs(entries[0].ID, row.ID) <= 0; entries = entries[1:] {
				e := entries[0]
				piece := Seen{ID: e.ID, After: row.After, Forgotten: row.Forgotten}
				if e.Version > row.After && !yield(piece, e) {
					return
				}
				row.After = e.Version
			}
			if row.After < row.Version && !yield(row, nil) {
				return
			}
		}
	}
}

// covered returns all versions that the delta covers.
func (d Delta) covered() ranges {
	listed := unionOf(slices.Clone(d.Seen))
	all := listed
	for _, e := range d.Entries {
		if !listed.covers(seenOf(e)) {
			all = append(all, seenOf(e))
		}
	}
	return unionOf(all)
}

// maxGaps bounds the rows of a digest that are due to damage, so that it fits into a packet. To omit a row is
// safe: the peer then sends entries that the replica has already.
const maxGaps = 1 << 12

// Digest returns the versions that the replica has seen, or that are in the parts of a delta which it has got
// so far. For a reset only these parts count.
func (r *Replica) Digest(got Delta) []Seen {
	var digest []Seen
	gaps := 0
	for _, row := range r.seen {
		if row.After > 0 {
			gaps++
		}
		if !got.Reset && (row.After == 0 || gaps <= maxGaps) {
			digest = append(digest, row)
		}
	}
	for _, row := range got.Seen {
		digest = append(digest, Seen{ID: row.ID, After: row.After})
	}
	return unionOf(digest)
}

// DigestOf returns, for each life of one node, up to which version the replica has seen all writes.
func (r *Replica) DigestOf(node uint32) (lives []Seen) {
	for _, row := range r.seen[r.seen.search(ID{Owner: Owner{Node: node}}):] {
		if row.Node != node {
			break
		}
		if row.After == 0 {
			lives = append(lives, row)
		}
	}
	return lives
}

// Delta returns what a replica with this digest lacks, as far as a budget in bytes allows, and at least one
// entry. Owners that it does not know go first, and then those of which it lacks the most (scuttle-depth).
func (r *Replica) Delta(digest []Seen, budget int) (d Delta) {
	lacking := r.seen.without(unionOf(slices.Clone(digest)))
	slices.SortStableFunc(lacking, func(a, b Seen) int {
		return cmp.Or(
			cmp.Compare(min(a.After, 1), min(b.After, 1)), cmp.Compare(b.Version-b.After, a.Version-a.After))
	})
	for _, row := range lacking {
		if budget -= idBytes; budget < 0 && len(d.Seen) > 0 {
			d.More = true
			break
		}
		for e := range r.entries.within(row) {
			if budget -= e.size(); budget < 0 && len(d.Entries) > 0 {
				row.Version, d.More = e.Version-1, true
				break
			}
			d.Entries = append(d.Entries, e)
		}
		if row.Forgotten = r.forgotten[row.Owner]; row.Version > row.After {
			d.Seen = append(d.Seen, row)
		}
		if d.More {
			break
		}
	}
	return d
}

// NeedsReset reports whether the sender of a delta may have forgotten a tombstone that this replica has never
// seen. Then the delta must not be merged, since it does not tell what was deleted. Only a Reset does.
func (r *Replica) NeedsReset(d Delta) bool {
	isMissed := func(s Seen) bool {
		s.Version = min(s.Version, s.Forgotten)
		return !r.seen.covers(s)
	}
	return !d.Reset && slices.ContainsFunc(d.Seen, isMissed)
}

// Fits reports whether merging a delta leaves the replica within a limit in bytes, or at least no larger.
func (r *Replica) Fits(d Delta, limit int64) bool {
	if r.Bytes()+int64(d.Bytes()) <= limit {
		return true
	}
	trial := r.Clone()
	trial.Merge(d)
	return trial.Bytes() <= max(limit, r.Bytes())
}

// Merge takes a complete delta, and returns the keys whose entries have changed, ascending.
func (r *Replica) Merge(d Delta) (changed []string) {
	covered := d.covered()
	if r.deleted = nil; d.Reset {
		changed = r.removeMissing(covered, d.Entries)
	}
	for _, e := range d.Entries {
		r.clock = max(r.clock, e.Time)
		isNew := !r.seen.covers(seenOf(e)) && !r.entries.byID.Has(e) // a faulty peer may list it twice
		if isNew && r.insert(e) {
			changed = append(changed, e.Key)
		}
	}
	for _, row := range covered {
		r.hash.Versions ^= r.seen.add(row)
		r.noteForgotten(row.Owner, row.Forgotten)
	}
	slices.Sort(changed)
	return slices.Compact(changed)
}

// removeMissing removes the entries that the sender of a reset has seen and does not list. It returns their
// keys.
func (r *Replica) removeMissing(covered ranges, listed []*Entry) (keys []string) {
	var held []*Entry
	isListed := make(map[ID]bool)
	for _, row := range covered {
		held = slices.AppendSeq(held, r.entries.within(row))
	}
	if len(held) == 0 {
		return nil
	}
	for _, e := range listed {
		isListed[e.ID] = true
	}
	for _, e := range held {
		if !isListed[e.ID] {
			r.remove(e)
			keys = append(keys, e.Key)
		}
	}
	return keys
}
