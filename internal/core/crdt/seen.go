package crdt

import (
	"cmp"
	"slices"
	"sort"
)

// Seen is a range of the versions of one owner: those above After, up to Version. A replica normally has
// seen one range of each owner, which starts at 0. It has several only if a damaged journal has lost some
// versions.
type Seen struct {
	ID
	After     uint64 `json:"after,omitempty"`
	Forgotten uint64 `json:"forgotten,omitempty"` // in a Delta: the owner's last tombstone that has expired
}

// seenOf returns the range that has only the version of one entry.
func seenOf(e *Entry) Seen { return Seen{ID: e.ID, After: e.Version - 1} }

// hash is part of Hash.Versions. The hashes of two adjacent ranges combine to that of their union.
func (s Seen) hash() uint64 { return s.ID.hash() ^ ID{s.Owner, s.After}.hash() }

// ranges is a set of IDs. Its rows ascend by owner and version, and those of one owner do not touch.
type ranges []Seen

// unionOf sorts and joins rows in place.
func unionOf(rows []Seen) ranges {
	slices.SortFunc(rows, func(a, b Seen) int { return compareIDs(ID{a.Owner, a.After}, ID{b.Owner, b.After}) })
	union := rows[:0]
	for _, row := range rows {
		last := len(union) - 1
		switch {
		case row.Version <= row.After:
		case last >= 0 && union[last].Owner == row.Owner && row.After <= union[last].Version:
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
	i := rs.search(s.ID)
	return s.Version <= s.After || i < len(rs) && rs[i].Owner == s.Owner && rs[i].After <= s.After
}

// of returns the rows of one owner.
func (rs ranges) of(owner Owner) ranges {
	return rs[rs.search(ID{Owner: owner}):rs.search(ID{owner, maxVersion + 1})]
}

// add adds a range, and returns by what the XOR of the hashes of all rows changes.
func (rs *ranges) add(s Seen) (hashChange uint64) {
	if rs.covers(s) {
		return 0
	}
	from := rs.search(ID{s.Owner, s.After})
	to := from
	for ; to < len(*rs) && (*rs)[to].Owner == s.Owner && (*rs)[to].After <= s.Version; to++ {
		old := (*rs)[to]
		s.After, s.Version = min(s.After, old.After), max(s.Version, old.Version)
		hashChange ^= old.hash()
	}
	*rs = slices.Replace(*rs, from, to, Seen{ID: s.ID, After: s.After})
	return hashChange ^ s.hash()
}

// without returns the versions of the set that another one lacks.
func (rs ranges) without(other ranges) (rest ranges) {
	for _, row := range rs {
		for len(other) > 0 && row.After < row.Version {
			cut := other[0]
			if cmp.Or(cut.compare(row.Owner), cmp.Compare(cut.After, row.Version)) >= 0 {
				break // it starts after the row
			}
			if cut.Owner == row.Owner && cut.Version > row.After {
				if cut.After > row.After {
					rest = append(rest, Seen{ID: ID{row.Owner, cut.After}, After: row.After})
				}
				row.After = cut.Version
			}
			if compareIDs(cut.ID, row.ID) <= 0 { // else it may reach into the next row
				other = other[1:]
			}
		}
		if row.After < row.Version {
			rest = append(rest, row)
		}
	}
	return rest
}
