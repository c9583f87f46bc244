package crdt

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cespare/xxhash/v2"
)

// Op is what a write does. Each is named after its command.
type Op string

// The operations of clients.
const (
	Set           Op = "set"
	Delete        Op = "delete"
	Add           Op = "add"
	AddElement    Op = "add-element"
	RemoveElement Op = "remove-element"
)

// Undo is the operation of an entry that deletes one owner's additions to a counter, see counter.go. Replicas
// write it, not clients.
const Undo Op = "undo"

// kinds says which kind of value each operation of a client is for. Delete has "", because it works on any kind.
var kinds = map[Op]string{
	Set: "register", Delete: "", Add: "counter", AddElement: "set", RemoveElement: "set",
}

// Limits of a write.
const (
	MaxKey   = 1 << 10  // bytes
	MaxValue = 64 << 10 // bytes of a value or an element

	// MaxCount is the largest absolute value to which a write may take a counter. Every JSON parser reads it exactly.
	MaxCount int64 = 1<<53 - 1
)

// Write is what a client asks for.
type Write struct {
	Op     Op     `json:"op"`
	Key    string `json:"key"`
	Value  string `json:"value,omitempty"`  // Set: the value; AddElement and RemoveElement: the element
	Amount int64  `json:"amount,omitempty"` // Add: the amount to add; in an Entry, the owner's running total
}

// ParseWrite reads the words of a command, such as "add visits 5".
func ParseWrite(words []string) (w Write, err error) {
	isComplete := len(words) == 3 || (len(words) == 2 && words[0] == string(Delete))
	if !isComplete {
		return w, errors.New("expected a write such as 'set color green', 'add visits 5' or 'delete color'")
	}

	w = Write{Op: Op(words[0]), Key: words[1]}
	if len(words) == 3 {
		w.Value = words[2]
	}

	if w.Op == Add {
		digits := strings.TrimSpace(w.Value)
		if w.Amount, err = strconv.ParseInt(digits, 10, 64); err != nil {
			return w, fmt.Errorf("the amount %.40q is not an integer between -%d and %[2]d", digits, MaxCount)
		}
		w.Value = ""
	}
	return w, w.Check()
}

// Check returns an error if the write is invalid, whatever the state of the replica is.
func (w Write) Check() error {
	_, isKnown := kinds[w.Op]
	hasStrayValue := w.Value != "" && (w.Op == Add || w.Op == Delete)
	hasStrayAmount := w.Amount != 0 && w.Op != Add

	switch {
	case !isKnown:
		return fmt.Errorf(
			"unknown operation %.40q; use set, delete, add, add-element or remove-element", w.Op)
	case w.Key == "" || len(w.Key) > MaxKey:
		return fmt.Errorf("a key must have 1 to %d bytes, not %d", MaxKey, len(w.Key))
	case !utf8.ValidString(w.Key) || !utf8.ValidString(w.Value):
		return errors.New("keys and values must be UTF-8")
	case strings.ContainsFunc(w.Key, unicode.IsControl):
		return fmt.Errorf("the key %.40q has a control character", w.Key)
	case len(w.Value) > MaxValue:
		return fmt.Errorf("the value has %d bytes, the limit is %d (64 KiB)", len(w.Value), MaxValue)
	case w.Value == "" && kinds[w.Op] == "set":
		return errors.New("the element is empty")
	case hasStrayValue, hasStrayAmount:
		return errors.New("only add takes an amount, and add and delete take no value")
	case w.Amount < -MaxCount || w.Amount > MaxCount:
		return fmt.Errorf("the amount must be between -%d and %[1]d", MaxCount)
	}
	return nil
}

// Owner is one life of a node: the time from a start to the next stop. A restarted node is a new owner, because it
// cannot know which versions it has already used: the only peer that has its last write may be unreachable.
type Owner struct {
	Node uint32 `json:"node"`
	Born int64  `json:"born"` // Unix ns
}

func (o Owner) compare(other Owner) int {
	return cmp.Or(cmp.Compare(o.Node, other.Node), cmp.Compare(o.Born, other.Born))
}

// ID names an entry.
type ID struct {
	Owner
	Version uint64 `json:"version"` // an owner's first entry has version 1
}

func compareIDs(a, b ID) int {
	if a.Owner != b.Owner {
		return a.Owner.compare(b.Owner)
	}
	return cmp.Compare(a.Version, b.Version)
}

// hash returns the hash of the ID, but 0 for version 0, so that an owner without entries does not affect Hash.
func (id ID) hash() uint64 {
	if id.Version == 0 {
		return 0
	}

	b := make([]byte, 0, 20)
	b = binary.BigEndian.AppendUint32(b, id.Node)
	b = binary.BigEndian.AppendUint64(b, uint64(id.Born))
	b = binary.BigEndian.AppendUint64(b, id.Version)
	return xxhash.Sum64(b)
}

// Entry is a write that a node has accepted. It never changes, so replicas may share it.
type Entry struct {
	ID
	Write

	// Time is the time of the write in Unix ns. It is later than the time of every entry that the owner had seen.
	Time int64 `json:"time"`

	// Saw names, for a write to a set element, the writes to that element that the writer had seen. It has only the
	// last such write of each owner. In an Undo, Saw instead names the last addition that is deleted.
	Saw []ID `json:"saw,omitempty"`
	// First is the version of the first addition in the running total of an Add or an Undo; see counter.go. It is 0 if
	// the total consists of one addition.
	First uint64 `json:"first,omitempty"`
	// Final marks an Undo whose running total has no additions after the deleted ones. Such an Undo is a tombstone.
	Final bool `json:"final,omitempty"`
}

// check reports what is wrong with an entry from an untrusted source.
func (e *Entry) check() error {
	w := e.Write
	if w.Op == Undo {
		if len(e.Saw) != 1 {
			return errors.New("an undo entry must name one addition in saw")
		}
		w.Op = Add // apart from Saw, the same rules apply as for an Add
	}
	return w.Check()
}

// replaces reports whether e makes another entry of the same key obsolete. The relation is transitive, so the entries
// that a replica ends up with do not depend on the order of arrival.
func (e *Entry) replaces(old *Entry) bool {
	switch e.class() {
	case registerClass:
		return old.Op != Undo && e.isLater(old.Time, old.Owner)
	case addClass, undoClass:
		return e.replacesInCounter(old)
	}

	// e adds or removes a set element, and replaces only the writes to that element which its writer had seen.
	covers := func(saw ID) bool { return saw.Owner == old.Owner && saw.Version >= old.Version }
	return e.element() == old.element() && slices.ContainsFunc(e.Saw, covers)
}

// isLater reports whether e is later than a write with the given time and owner. The owner breaks ties.
func (e *Entry) isLater(time int64, owner Owner) bool {
	return cmp.Or(cmp.Compare(e.Time, time), e.Owner.compare(owner)) > 0
}

// class groups the entries of a key by their operation. A replica keeps the entries of a key sorted by class.
type class int

const (
	registerClass class = iota // Set and Delete; a key has at most one such entry
	addClass                   // Add
	undoClass                  // Undo
	elementClass               // AddElement
	removalClass               // RemoveElement
)

func (e *Entry) class() class {
	switch e.Op {
	case Add:
		return addClass
	case Undo:
		return undoClass
	case AddElement:
		return elementClass
	case RemoveElement:
		return removalClass
	}
	return registerClass
}

// element returns the set element that the entry adds or removes, and "" for all other entries.
func (e *Entry) element() string {
	if e.Op == AddElement || e.Op == RemoveElement {
		return e.Value
	}
	return ""
}

// isTombstone reports whether the entry expires, see Replica.Forget.
func (e *Entry) isTombstone() bool {
	return e.Op == Delete || e.Op == RemoveElement || (e.Op == Undo && e.Final)
}

// idBytes is an upper bound for the size of an ID in JSON, and roughly its size in memory, including overhead.
const idBytes = 128

// size estimates the bytes of an entry, in memory and in a delta.
func (e *Entry) size() int {
	const fixedBytes = 2 * idBytes // the ID, and as much again for the other fields of fixed size

	if e.Op == Undo { // Saw is left out, because an Undo must not count for more than the Add that it replaces
		return fixedBytes + len(e.Key)
	}
	return fixedBytes + len(e.Key) + len(e.Value) + idBytes*len(e.Saw)
}

// MaxGrowth returns an upper bound for what the given Set and Delete writes add to Replica.Bytes.
func MaxGrowth(writes []Write) int64 {
	size := idBytes // the row of the writer in the digest
	for _, w := range writes {
		e := Entry{Write: w}
		size += e.size()
	}
	return int64(size)
}
