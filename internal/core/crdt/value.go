package crdt

import (
	"fmt"
	"iter"
	"math"
	"slices"
	"strings"
)

// Value is the result of reading a key.
type Value struct {
	Key   string `json:"key"`
	Kind  string `json:"kind"`  // register, counter or set; "" if the key has no value
	Value any    `json:"value"` // a string, an int64 or an ascending []string; nil if the key has no value
}

// String formats the value for display.
func (v Value) String() string { return fmt.Sprint(v.Value) }

// Read returns the value of a key.
func (r *Replica) Read(key string) Value { return r.read(key, math.MaxInt) }

// Registers yields the keys that have a prefix and hold a Set entry, in ascending order, with the values that were set.
func (r *Replica) Registers(prefix string) iter.Seq2[string, string] {
	return func(yield func(key, value string) bool) {
		for e := range r.entries.from(Write{Op: Set, Key: prefix}) {
			if !strings.HasPrefix(e.Key, prefix) {
				return
			}
			if e.Op == Set && !yield(e.Key, e.Value) {
				return
			}
		}
	}
}

// Excerpt returns the kind of a key and the beginning of its value as text. Both are "" if the key has no value.
func (r *Replica) Excerpt(key string) (kind, text string) {
	const maxRunes = 200
	if v := r.read(key, maxRunes); v.Kind != "" {
		return v.Kind, fmt.Sprintf("%.*s", maxRunes, v)
	}
	return "", ""
}

// kindOf returns the Value.Kind of a key.
func (r *Replica) kindOf(key string) string {
	const maxElements = 1 // the elements of a set do not matter here
	return r.read(key, maxElements).Kind
}

// read returns the value of a key. For a set, it returns at most maxElements elements.
//
// Nodes that did not know of each other's writes may have written different kinds of values to one key. Then a set
// hides a counter, and both hide a register. A hidden register is always older than the value that hides it, because
// a newer Set would have replaced that value.
func (r *Replica) read(key string, maxElements int) Value {
	var scalars []*Entry // the entries of the register and of the counter
	for e := range r.entries.from(Write{Op: Set, Key: key}) {
		if e.Key != key || e.class() > elementClass { // only the removals of elements sort after elementClass
			break
		}
		if e.Op == AddElement {
			return Value{Key: key, Kind: kinds[AddElement], Value: r.elements(key, "", maxElements)}
		}
		scalars = append(scalars, e)
	}

	switch {
	case slices.ContainsFunc(scalars, func(e *Entry) bool { return e.Op == Add }):
		return Value{Key: key, Kind: kinds[Add], Value: sumOf(scalars)}
	case len(scalars) > 0 && scalars[0].Op == Set:
		return Value{Key: key, Kind: kinds[Set], Value: scalars[0].Value}
	}
	return Value{Key: key}
}

// elements returns up to count elements of the set at key. It starts after the element after, or at the first element
// if after is "".
func (r *Replica) elements(key, after string, count int) (elements []string) {
	previous := after
	for e := range r.entries.from(Write{Op: AddElement, Key: key, Value: after}) {
		if e.Key != key || e.Op != AddElement || len(elements) == count {
			break
		}
		if e.Value != previous { // an element may have several entries
			elements = append(elements, e.Value)
			previous = e.Value
		}
	}
	return elements
}

// Cursor reads values in pages, ascending by key. The zero value reads all keys.
type Cursor struct {
	Only string // the only key to read; "" means all keys

	key     string // the last key that was read
	element string // the last element that was read, if the set at key may have more; otherwise ""
	done    bool
}

// Done reports whether all pages were read.
func (c *Cursor) Done() bool { return c.done }

// Next returns the next page. It reads at most size keys, and each element of a set counts as one key. A key without a
// value counts too, but is left out of the page, so a page can be empty. A set that does not fit continues in the first
// value of the following page. The pages are consistent with each other if they all come from the same Clone.
func (c *Cursor) Next(r *Replica, size int) (page []Value) {
	for size > 0 && !c.done {
		v := c.readNext(r, size)
		if v.Kind != "" {
			page = append(page, v)
		}

		// A set that fills the page may have more elements.
		elements, _ := v.Value.([]string) // nil unless the value is a set
		c.element = ""
		if len(elements) == size {
			c.element = elements[size-1]
		}
		size -= max(len(elements), 1)
	}
	return page
}

// readNext returns the rest of an unfinished set, or else the value of the next key, with at most maxElements
// elements. The Kind of the result is "" if there is no such value.
func (c *Cursor) readNext(r *Replica, maxElements int) Value {
	if c.element != "" {
		rest := r.elements(c.key, c.element, maxElements)
		if rest == nil {
			return Value{}
		}
		return Value{Key: c.key, Kind: kinds[AddElement], Value: rest}
	}

	c.advance(r)
	if c.done {
		return Value{}
	}
	return r.read(c.key, maxElements)
}

// advance moves the cursor to the next key that has entries.
func (c *Cursor) advance(r *Replica) {
	if c.Only != "" {
		c.done = c.key != "" // the only key has been read already
		c.key = c.Only
		return
	}

	successor := c.key + "\x00" // the smallest string after c.key
	for e := range r.entries.from(Write{Op: Set, Key: successor}) {
		c.key = e.Key
		return // only the first entry is needed
	}
	c.done = true // no entry follows
}

// ReadAll returns the values of all keys that have a value, ascending by key.
func (r *Replica) ReadAll() []Value { return new(Cursor).Next(r, math.MaxInt) }
