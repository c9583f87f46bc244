package crdt

import (
	"slices"
	"sort"
)

// Seen is a range of the versions of one owner: the versions above After, up to and including Version. So the embedded
// ID is the end of the range. In a digest or a delta, such a range is called a row. A replica normally has one row per
// owner, which starts at 0. An owner has several rows only if a damaged journal has lost some versions.
type Seen struct {
	ID
	After uint64 `json:"after,omitempty"`

	// Forgotten is the version of the owner's last expired tombstone. It is set only in a Delta.
	Forgotten uint64 `json:"forgotten,omitempty"`
}

// seenOf returns the range that has only the version of one entry.
func seenOf(e *Entry) Seen { return Seen{ID: e.ID, After: e.Version - 1} }

// lowerBound returns the ID just before the first version of the range.
func (s Seen) lowerBound() ID { return ID{Owner: s.Owner, Version: s.After} }

// hash returns the range's contribution to Hash.Versions. The XOR of the hashes of two adjacent ranges is the hash of
// their union, because the hash of their common bound cancels out.
func (s Seen) hash() uint64 { return s.ID.hash() ^ s.lowerBound().hash() }

// ranges is a set of IDs. Its rows ascend by owner and version. The rows of one owner neither overlap nor touch.
type ranges []Seen

// unionOf sorts and joins rows in place.
func unionOf(rows []Seen) ranges {
	slices.SortFunc(rows, func(a, b Seen) int { return compareIDs(a.lowerBound(), b.lowerBound()) })

	union := rows[:0]
	for _, row := range rows {
		last := len(union) - 1
		switch {
		case row.Version <= row.After:
			// The row is empty.
		case last >= 0 && union[last].Owner == row.Owner && row.After <= union[last].Version:
			// The row overlaps or touches the previous row.
			union[last].Version = max(union[last].Version, row.Version)
			union[last].Forgotten = max(union[last].Forgotten, row.Forgotten)
		default:
			union = append(union, row)
		}
	}
	return union
}

// search returns the position of the first row that ends at or after an ID.
func (rs ranges) search(id ID) int {
	return sort.Search(len(rs), func(i int) bool { return compareIDs(rs[i].ID, id) >= 0 })
}

// covers reports whether the set has all versions of a range.
func (rs ranges) covers(s Seen) bool {
	if s.Version <= s.After {
		return true // the range is empty
	}
	i := rs.search(s.ID)
	return i < len(rs) && rs[i].Owner == s.Owner && rs[i].After <= s.After
}

// of returns the rows of one owner.
func (rs ranges) of(owner Owner) ranges {
	first := rs.search(ID{Owner: owner})
	end := rs.search(ID{Owner: owner, Version: maxVersion + 1})
	return rs[first:end]
}

// add adds a range. It returns the value to XOR into the combined hash of all rows.
func (rs *ranges) add(s Seen) (hashChange uint64) {
	if rs.covers(s) {
		return 0
	}

	// Extend s over the rows that it overlaps or touches. These rows are (*rs)[from:to].
	from := rs.search(s.lowerBound())
	to := from
	for _, old := range (*rs)[from:] {
		if old.Owner != s.Owner || old.After > s.Version {
			break
		}
		s.After = min(s.After, old.After)
		s.Version = max(s.Version, old.Version)
		hashChange ^= old.hash()
		to++
	}

	*rs = slices.Replace(*rs, from, to, Seen{ID: s.ID, After: s.After})
	return hashChange ^ s.hash()
}

// without returns the versions that are in rs, but not in other.
func (rs ranges) without(other ranges) (rest ranges) {
	for _, row := range rs {
		// Cut the rows of other out of this row, from its start to its end.
		for len(other) > 0 && row.After < row.Version {
			cut := other[0]
			startsAfterRow := compareIDs(cut.lowerBound(), row.ID) >= 0
			if startsAfterRow {
				break
			}

			if cut.Owner == row.Owner && cut.Version > row.After { // the cut overlaps the row
				if cut.After > row.After { // keep the part of the row before the cut
					rest = append(rest, Seen{ID: ID{row.Owner, cut.After}, After: row.After})
				}
				row.After = cut.Version
			}

			// Drop the cut, unless it ends after this row. In that case it may reach into the next row.
			if compareIDs(cut.ID, row.ID) <= 0 {
				other = other[1:]
			}
		}

		if row.After < row.Version {
			rest = append(rest, row)
		}
	}
	return rest
}
