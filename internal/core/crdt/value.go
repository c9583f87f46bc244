package crdt

import (
	"fmt"
	"iter"
	"math"
	"slices"
	"strings"
)

// Value is what a key reads as.
type Value struct {
	Key   string `json:"key"`
	Kind  string `json:"kind"`  // register, counter or set; "" if the key has no value
	Value any    `json:"value"` // a string, an int64 or an ascending []string; nil if the key has no value
}

// String writes the value for people.
func (v Value) String() string { return fmt.Sprint(v.Value) }

// Read returns the value of a key.
func (r *Replica) Read(key string) Value { return r.read(key, math.MaxInt) }

// Registers yields the keys with a prefix that a Set has written last, ascending, and their values.
func (r *Replica) Registers(prefix string) iter.Seq2[string, string] {
	return func(yield func(key, value string) bool) {
		for e := range r.entries.from(Write{Op: Set, Key: prefix}) {
			if !strings.HasPrefix(e.Key, prefix) || e.Op == Set && !yield(e.Key, e.Value) {
				return
			}
		}
	}
}

// Excerpt returns the kind of a key and the beginning of its value as text; both are "" if it has no value.
func (r *Replica) Excerpt(key string) (kind, text string) {
	const maxRunes = 200
	if v := r.read(key, maxRunes); v.Kind != "" {
		return v.Kind, fmt.Sprintf("%.*s", maxRunes, v)
	}
	return "", ""
}

// read returns the value of a key, with at most so many elements. Nodes that knew nothing of each other may
// have written different kinds. Then a set hides a counter, and both hide a register. The register is the
// oldest, or it would have replaced them.
func (r *Replica) read(key string, maxElements int) Value {
	var plain []*Entry
	for e := range r.entries.from(Write{Op: Set, Key: key}) {
		if e.Key != key || e.class() > elementClass {
			break
		}
		if e.Op == AddElement {
			return Value{key, kinds[AddElement], r.elements(key, "", maxElements)}
		}
		plain = append(plain, e)
	}
	switch {
	case slices.ContainsFunc(plain, func(e *Entry) bool { return e.Op == Add }):
		return Value{key, kinds[Add], sumOf(plain)}
	case len(plain) > 0 && plain[0].Op == Set:
		return Value{key, kinds[Set], plain[0].Value}
	}
	return Value{Key: key}
}

// elements returns up to count elements of a set that sort after a given one.
func (r *Replica) elements(key, after string, count int) (elements []string) {
	for e := range r.entries.from(Write{Op: AddElement, Key: key, Value: after}) {
		if e.Key != key || e.Op != AddElement || len(elements) == count {
			break
		}
		if e.Value != after {
			elements, after = append(elements, e.Value), e.Value
		}
	}
	return elements
}

// Cursor reads values in pages, ascending by key. The zero value reads all keys.
type Cursor struct {
	Only string // if set, the one key to read

	key     string // the last one that was read
	element string // the last one of that key, if more may follow
	done    bool
}

// Done reports whether all pages were read.
func (c *Cursor) Done() bool { return c.done }

// Next returns the next page, which covers up to size keys and elements, and can be empty. A large set is
// continued in the first value of the following page. The pages form a consistent whole if they come from one
// Clone.
func (c *Cursor) Next(r *Replica, size int) (page []Value) {
	for size > 0 && !c.done {
		v := Value{Key: c.key}
		if c.element != "" {
			if rest := r.elements(c.key, c.element, size); rest != nil {
				v.Kind, v.Value = kinds[AddElement], rest
			}
		} else if c.advance(r); !c.done {
			v = r.read(c.key, size)
		}
		elements, _ := v.Value.([]string)
		if c.element = ""; len(elements) == size {
			c.element = elements[size-1]
		}
		if size -= max(len(elements), 1); v.Kind != "" {
			page = append(page, v)
		}
	}
	return page
}

// advance moves the cursor to the next key that has entries.
func (c *Cursor) advance(r *Replica) {
	if c.Only != "" {
		c.key, c.done = c.Only, c.key != ""
		return
	}
	for e := range r.entries.from(Write{Op: Set, Key: c.key + "\x00"}) {
		c.key = e.Key
		return
	}
	c.done = true
}

// ReadAll returns the values of all keys that have one, ascending by key.
func (r *Replica) ReadAll() []Value { return new(Cursor).Next(r, math.MaxInt) }
