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
	Seen    []Seen   `json:"seen,omitempty"`    // the versions that the delta covers, besides those of the Entries
	Entries []*Entry `json:"entries,omitempty"` // the entries of each owner ascend by version
	More    bool     `json:"more,omitempty"`    // more entries follow, which did not fit the size budget
	Reset   bool     `json:"reset,omitempty"`   // the receiver asked for all entries, so unlisted ones are deleted
}

// maxVersion bounds versions and times. It is so far below an overflow that both can safely keep growing.
const maxVersion = 1 << 62

// Append adds the next part. All parts must come from the same replica.
func (d *Delta) Append(part Delta) {
	d.Seen = append(d.Seen, part.Seen...)
	d.Entries = append(d.Entries, part.Entries...)
	d.More = part.More
}

// Bytes estimates the size of the delta, in the way that Replica.Delta counts it toward its budget.
func (d Delta) Bytes() int {
	size := idBytes * len(d.Seen)
	for _, e := range d.Entries {
		size += e.size()
	}
	return size
}

// EncodedBytes is like Bytes, but adds an allowance for the escape sequences of ASCII-only JSON.
func (d Delta) EncodedBytes() int {
	size := d.Bytes()
	for _, e := range d.Entries {
		size += escapeBytes(e.Key) + escapeBytes(e.Value)
	}
	return size
}

// escapeBytes returns by how many bytes a string can grow when it is escaped.
func escapeBytes(s string) (extra int) {
	for _, c := range []byte(s) {
		switch {
		case c < ' ' || c == '<' || c == '>' || c == '&':
			extra += len(`\u0000`) - 1
		case c >= utf8.RuneSelf:
			extra += 2 // the escape of a character is at most three times as long as its UTF-8
		case c == '"' || c == '\\':
			extra++
		}
	}
	return extra
}

// Check reports what is wrong with a delta from an untrusted source.
func (d Delta) Check() error {
	isBadRow := func(s Seen) bool { return s.Version <= s.After || max(s.Version, s.Forgotten) > maxVersion }
	if slices.ContainsFunc(d.Seen, isBadRow) {
		return errors.New("delta has a version that is out of range")
	}

	isBadEntry := func(e *Entry) bool {
		return e.Version == 0 || e.Version > maxVersion || e.Time > maxVersion || e.First > maxVersion
	}
	for _, e := range d.Entries {
		if e == nil || isBadEntry(e) {
			return errors.New("entry has a version or time that is out of range")
		}
		if err := e.check(); err != nil {
			return err
		}
	}
	return nil
}

// Split yields a delta in the smallest possible pieces. Each piece is one range of versions, with the entry that has
// the last version of the range, or with nil. The pieces can be merged one by one. If some are lost, the replica knows
// that it has not seen their versions.
func (d Delta) Split() iter.Seq2[Seen, *Entry] {
	return func(yield func(Seen, *Entry) bool) {
		entries := slices.Clone(d.Entries)
		slices.SortFunc(entries, func(a, b *Entry) int { return compareIDs(a.ID, b.ID) })

		for _, row := range d.covered() {
			// Each entry of the row ends a piece. row.After then advances, so row holds the remaining versions.
			for len(entries) > 0 && compareIDs(entries[0].ID, row.ID) <= 0 {
				e := entries[0]
				entries = entries[1:]
				if e.Version > row.After { // false only if the delta lists the entry twice
					piece := Seen{ID: e.ID, After: row.After, Forgotten: row.Forgotten}
					if !yield(piece, e) {
						return
					}
				}
				row.After = e.Version
			}

			// The versions after the last entry form a piece without an entry.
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

// maxGaps limits how many rows of a digest may follow a gap in the versions, so that the digest fits into a packet.
// Only a damaged journal causes gaps. Omitting a row is safe: the peer merely sends entries that the replica already
// has.
const maxGaps = 1 << 12

// Digest returns the versions that a peer need not send: those that the replica has seen, and those in got. got holds
// the parts of the peer's delta that have arrived so far. If got is a Reset, the digest has only the versions in got.
func (r *Replica) Digest(got Delta) []Seen {
	var digest []Seen
	if !got.Reset {
		gaps := 0
		for _, row := range r.seen {
			followsGap := row.After > 0
			if followsGap {
				gaps++
			}
			if !followsGap || gaps <= maxGaps {
				digest = append(digest, row)
			}
		}
	}

	for _, row := range got.Seen {
		digest = append(digest, Seen{ID: row.ID, After: row.After})
	}
	return unionOf(digest)
}

// DigestOf returns the part of the digest about one node. It has one row for each Owner that the node has been. The row
// ends at the version up to which the replica has seen all writes of that owner.
func (r *Replica) DigestOf(node uint32) (rows []Seen) {
	start := r.seen.search(ID{Owner: Owner{Node: node}})
	for _, row := range r.seen[start:] {
		if row.Node != node {
			break
		}
		if row.After == 0 {
			rows = append(rows, row)
		}
	}
	return rows
}

// Delta returns what a replica with the given digest lacks. The result is cut off at a budget in bytes, but the first
// entry is included even if it exceeds the budget.
func (r *Replica) Delta(digest []Seen, budget int) (d Delta) {
	theirs := unionOf(slices.Clone(digest))
	lacking := r.seen.without(theirs)
	slices.SortStableFunc(lacking, compareLacking)

	for _, row := range lacking {
		budget -= idBytes
		if budget < 0 && len(d.Seen) > 0 {
			d.More = true
			break
		}

		for e := range r.entries.within(row) {
			budget -= e.size()
			if budget < 0 && len(d.Entries) > 0 {
				row.Version = e.Version - 1 // the row ends before the entry that does not fit
				d.More = true
				break
			}
			d.Entries = append(d.Entries, e)
		}

		row.Forgotten = r.forgotten[row.Owner]
		if row.Version > row.After {
			d.Seen = append(d.Seen, row)
		}
		if d.More {
			break
		}
	}
	return d
}

// compareLacking orders the ranges that a peer lacks. The owners that the peer does not know come first. Apart from
// that, longer ranges come first, which the paper calls scuttle-depth.
func compareLacking(a, b Seen) int {
	unknownFirst := cmp.Compare(min(a.After, 1), min(b.After, 1)) // After is 0 for an unknown owner
	longestFirst := cmp.Compare(b.Version-b.After, a.Version-a.After)
	return cmp.Or(unknownFirst, longestFirst)
}

// NeedsReset reports whether the sender of a delta may have forgotten a tombstone that this replica has never seen.
// Such a delta must not be merged, because it does not tell what was deleted. The replica has to ask for a Reset.
func (r *Replica) NeedsReset(d Delta) bool {
	// The sender's expired tombstones have versions up to row.Forgotten. The replica must have seen the row that far.
	mayMissTombstone := func(row Seen) bool {
		row.Version = min(row.Version, row.Forgotten)
		return !r.seen.covers(row)
	}
	return !d.Reset && slices.ContainsFunc(d.Seen, mayMissTombstone)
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

// Merge applies a complete delta, and returns the keys whose entries have changed, in ascending order.
func (r *Replica) Merge(d Delta) (changed []string) {
	covered := d.covered()
	r.deleted = nil
	if d.Reset {
		changed = r.removeMissing(covered, d.Entries)
	}

	for _, e := range d.Entries {
		r.clock = max(r.clock, e.Time)
		isKnown := r.seen.covers(seenOf(e)) || r.entries.has(e) // a faulty peer may list an entry twice
		if isKnown {
			continue
		}
		if r.insert(e) {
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

// removeMissing removes the entries that the sender of a reset has deleted, and returns their keys. An entry was
// deleted if the reset covers its version, but does not list it.
func (r *Replica) removeMissing(covered ranges, listed []*Entry) (keys []string) {
	var held []*Entry
	for _, row := range covered {
		held = slices.AppendSeq(held, r.entries.within(row))
	}
	if len(held) == 0 {
		return nil
	}

	isListed := make(map[ID]bool)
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
