package crdt

import (
	"iter"
	"slices"
	"strings"

	"github.com/tidwall/btree"
)

// index holds the entries of a replica in three orders. Each change takes logarithmic time, and a clone
// takes constant time, because the trees are copied on write.
type index struct {
	byKey      hiddenTree // ordered by key, class, element and ID
	byID       hiddenTree // ordered by owner and version
	tombstones hiddenTree // only the tombstones, ordered by time
}

// hiddenTree holds a *btree.BTreeG[*Entry]. If a field had that type, every package that can reach a Replica through
// its imports would compile the tree's 200 functions again. An interface with the tree's methods would hide the type
// too, but would move the state of each iteration to the heap.
type hiddenTree any

func asTree(t hiddenTree) *btree.BTreeG[*Entry] { return t.(*btree.BTreeG[*Entry]) }

func newIndex() index {
	options := btree.Options{Degree: 16, NoLocks: true}
	return index{
		byKey:      btree.NewBTreeGOptions(lessByKey, options),
		byID:       btree.NewBTreeGOptions(lessByID, options),
		tombstones: btree.NewBTreeGOptions(lessByTime, options),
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
	return index{
		byKey:      asTree(x.byKey).Copy(),
		byID:       asTree(x.byID).Copy(),
		tombstones: asTree(x.tombstones).Copy(),
	}
}

func (x index) insert(e *Entry) {
	asTree(x.byKey).Set(e)
	asTree(x.byID).Set(e)
	if e.isTombstone() {
		asTree(x.tombstones).Set(e)
	}
}

func (x index) remove(e *Entry) {
	asTree(x.byKey).Delete(e)
	asTree(x.byID).Delete(e)
	if e.isTombstone() {
		asTree(x.tombstones).Delete(e)
	}
}

// has reports whether the index has an entry with the ID of e.
func (x index) has(e *Entry) bool {
	_, exists := asTree(x.byID).Get(e)
	return exists
}

// oldestTombstone returns the tombstone with the earliest time, if there is one.
func (x index) oldestTombstone() (e *Entry, exists bool) { return asTree(x.tombstones).Min() }

// from yields the entries in the order of byKey, from the key, class and element of w to the end of the index. To start
// at the first entry of a key, pass the operation Set, which has the lowest class. The index must not change during
// the iteration.
func (x index) from(w Write) iter.Seq[*Entry] {
	return func(yield func(*Entry) bool) {
		lowestID := ID{Owner: Owner{Born: -1 << 63}}
		first := &Entry{ID: lowestID, Write: w}
		asTree(x.byKey).Ascend(first, yield)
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
		asTree(x.byID).Ascend(first, func(e *Entry) bool { return lessByID(e, end) && yield(e) })
	}
}
