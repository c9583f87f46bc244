package crdt

import (
	"iter"
	"slices"
	"strings"

	"github.com/google/btree"
)

// index holds the entries of a replica in three orders. Each change takes logarithmic time, and a clone
// takes constant time, because the trees are copied on write.
type index struct {
	byKey      *btree.BTreeG[*Entry] // ordered by key, class, element and ID
	byID       *btree.BTreeG[*Entry] // ordered by owner and version
	tombstones *btree.BTreeG[*Entry] // only the tombstones, ordered by time
}

func newIndex() index {
	const degree = 16
	free := btree.NewFreeListG[*Entry](0) // no free list, because a simulation may have a million replicas
	return index{
		byKey:      btree.NewWithFreeListG(degree, lessByKey, free),
		byID:       btree.NewWithFreeListG(degree, lessByID, free),
		tombstones: btree.NewWithFreeListG(degree, lessByTime, free),
	}
}

func lessByKey(a, b *Entry) bool {
	if order := strings.Compare(a.Key, b.Key); order != 0 {
		return order < 0
	}

	classA, classB := a.class(), b.class()
	switch {
	case classA != classB:
		return classA < classB
	case classA >= elementClass && a.Value != b.Value: // in elementClass and removalClass, Value is the element
		return a.Value < b.Value
	}
	return lessByID(a, b)
}

func lessByID(a, b *Entry) bool { return compareIDs(a.ID, b.ID) < 0 }

func lessByTime(a, b *Entry) bool {
	if a.Time != b.Time {
		return a.Time < b.Time
	}
	return lessByID(a, b)
}

func (x index) clone() index {
	return index{byKey: x.byKey.Clone(), byID: x.byID.Clone(), tombstones: x.tombstones.Clone()}
}

func (x index) insert(e *Entry) {
	x.byKey.ReplaceOrInsert(e)
	x.byID.ReplaceOrInsert(e)
	if e.isTombstone() {
		x.tombstones.ReplaceOrInsert(e)
	}
}

func (x index) remove(e *Entry) {
	x.byKey.Delete(e)
	x.byID.Delete(e)
	if e.isTombstone() {
		x.tombstones.Delete(e)
	}
}

// from yields the entries in the order of byKey, from the key, class and element of w to the end of the index. To start
// at the first entry of a key, pass the operation Set, which has the lowest class. The index must not change during
// the iteration.
func (x index) from(w Write) iter.Seq[*Entry] {
	return func(yield func(*Entry) bool) {
		lowestID := ID{Owner: Owner{Born: -1 << 63}}
		first := &Entry{ID: lowestID, Write: w}
		x.byKey.AscendGreaterOrEqual(first, yield)
	}
}

// ofKey returns the entries of a key, sorted by class, up to and including lastClass.
func (x index) ofKey(key string, lastClass class) (entries []*Entry) {
	for e := range x.from(Write{Op: Set, Key: key}) {
		if e.Key != key || e.class() > lastClass {
			break
		}
		entries = append(entries, e)
	}
	return entries
}

// ofElement returns the additions of one element, followed by its removals.
func (x index) ofElement(key, element string) (entries []*Entry) {
	for _, op := range []Op{AddElement, RemoveElement} {
		for e := range x.from(Write{Op: op, Key: key, Value: element}) {
			if e.Key != key || e.Op != op || e.Value != element {
				break
			}
			entries = append(entries, e)
		}
	}
	return entries
}

// related returns the entries that e can replace, or be replaced by.
func (x index) related(e *Entry) []*Entry {
	switch e.class() {
	case registerClass: // all entries of the key
		return x.ofKey(e.Key, removalClass)
	case addClass, undoClass: // the register and the counter
		return x.ofKey(e.Key, undoClass)
	default: // the register and the same element
		return slices.Concat(x.ofKey(e.Key, registerClass), x.ofElement(e.Key, e.Value))
	}
}

// within yields the entries whose versions are in the range s, ascending by version. The index must not change during
// the iteration.
func (x index) within(s Seen) iter.Seq[*Entry] {
	return func(yield func(*Entry) bool) {
		first := &Entry{ID: ID{s.Owner, s.After + 1}}
		end := &Entry{ID: ID{s.Owner, s.Version + 1}}
		x.byID.AscendRange(first, end, yield)
	}
}
