package crdt

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Op is what a write does. Each is named after its command.
type Op string

// The operations.
const (
	Set           Op = "set"
	Delete        Op = "delete"
	Add           Op = "add"
	AddElement    Op = "add-element"
	RemoveElement Op = "remove-element"
)

// kinds says which kind of value each operation is for.
var kinds = map[Op]string{
	Set: "register", Delete: "", Add: "counter", AddElement: "set", RemoveElement: "set",
}

// Limits of a write.
const (
	MaxKey   = 1 << 10   // bytes
	MaxValue = 64 << 10  // bytes of a value or an element
	MaxCount = 1<<53 - 1 // of a counter, in both directions: every reader of JSON gets it exactly
)

// Write is what a client asks for.
type Write struct {
	Op     Op     `json:"op"`
	Key    string `json:"key"`
	Value  string `json:"value,omitempty"`  // of Set, or the element
	Amount int64  `json:"amount,omitempty"` // of Add; in an Entry: all that its owner has added
}

// ParseWrite reads the words of a command, like add visits 5.
func ParseWrite(words []string) (w Write, err error) {
	if len(words) < 2 || len(words) > 3 || len(words) == 2 && words[0] != string(Delete) {
		return w, errors.New("expected a write such as 'set color green', 'add visits 5' or 'delete color'")
	}
	w = Write{Op: Op(words[0]), Key: words[1], Value: strings.Join(words[2:], "")}
	if w.Op == Add {
		digits := strings.TrimSpace(w.Value)
		if w.Amount, err = strconv.ParseInt(digits, 10, 64); err != nil {
			return w, fmt.Errorf("the amount %.40q is not an integer between -%d and %[2]d", digits, MaxCount)
		}
		w.Value = ""
	}
	return w, w.Check()
}

// Check reports why no replica would take the write.
func (w Write) Check() error {
	_, isKnown := kinds[w.Op]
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
	case w.Value != "" && (w.Op == Add || w.Op == Delete), w.Amount != 0 && w.Op != Add:
		return errors.New("only add takes an amount, and add and delete take no value")
	case w.Amount < -MaxCount || w.Amount > MaxCount:
		return fmt.Errorf("the amount must be between -%d and %[1]d", MaxCount)
	}
	return nil
}

// Owner is one life of a node. A restarted node is a new owner: it cannot know which versions it has given
// out before, since the only peer that has the last one may be out of reach.
type Owner struct {
	Node uint32 `json:"node"`
	Born int64  `json:"born"` // Unix ns
}

func (o Owner) compare(other Owner) int {
	return cmp.Or(cmp.Compare(o.Node, other.Node), cmp.Compare(o.Born, other.Born))
}

// ID names an entry. In a digest it stands for all entries of the owner up to this one.
type ID struct {
	Owner
	Version uint64 `json:"version"` // from 1
}

// Entry is a write that a node has accepted. It never changes, so replicas may share it.
type Entry struct {
	ID
	Write
	Time int64 `json:"time"`          // Unix ns; later than that of all entries that the owner had seen
	Saw  []ID  `json:"saw,omitempty"` // the last writes of each owner to this element that the owner had seen
}

// replaces reports whether e makes another entry of its key needless. The relation is transitive, so a
// replica ends with the same entries in whatever order they come.
func (e *Entry) replaces(old *Entry) bool {
	switch e.Op {
	case Set, Delete:
		return cmp.Or(cmp.Compare(e.Time, old.Time), e.compare(old.Owner)) > 0
	case Add:
		return old.Op == Add && e.Owner == old.Owner && e.Version > old.Version
	}
	covers := func(saw ID) bool { return saw.Owner == old.Owner && saw.Version >= old.Version }
	return e.element() == old.element() && slices.ContainsFunc(e.Saw, covers)
}

// element returns "" for an entry that is not about an element of a set.
func (e *Entry) element() string {
	if e.Op == AddElement || e.Op == RemoveElement {
		return e.Value
	}
	return ""
}

func (e *Entry) isDeletion() bool { return e.Op == Delete || e.Op == RemoveElement }

// idBytes is a bound for an ID in JSON, and about what it takes in memory with its surroundings.
const idBytes = 128

// size estimates the bytes of an entry, in memory and in a delta.
func (e *Entry) size() int { return len(e.Key) + len(e.Value) + idBytes*(2+len(e.Saw)) }

// Value is what a key reads as.
type Value struct {
	Key   string `json:"key"`
	Kind  string `json:"kind"`  // register, counter or set; "" if the key has no value
	Value any    `json:"value"` // a string, an int64 or an ascending []string; nil if the key has no value
}

// valueOf merges the entries of a key, but at most so many elements. Nodes that knew nothing of each other
// may have written different kinds. Then a set hides a counter, and both hide a register. The register is the
// oldest, or it would have replaced them.
func valueOf(key string, entries []*Entry, maxElements int) Value {
	v, count := Value{Key: key}, int64(0)
	var elements []string
	for _, e := range entries {
		if len(elements) == maxElements {
			break
		}
		switch {
		case e.Op == AddElement:
			elements = append(elements, e.Value)
		case e.Op == Add:
			count += e.Amount
			v.Kind, v.Value = kinds[Add], count
		case e.Op == Set && v.Kind == "":
			v.Kind, v.Value = kinds[Set], e.Value
		}
	}
	if elements != nil {
		v.Kind, v.Value = kinds[AddElement], slices.Compact(elements)
	}
	return v
}

// String writes the value for people; also one that was read from JSON.
func (v Value) String() string {
	if count, isNumber := v.Value.(float64); isNumber {
		return fmt.Sprint(int64(count))
	}
	return fmt.Sprint(v.Value)
}
