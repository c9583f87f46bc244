package crdt

import (
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"
)

// readInPages joins the pages of a cursor, and calls between after each.
func readInPages(r *Replica, c Cursor, size int, between func()) (all []Value) {
	for ; !c.Done(); between() {
		for _, v := range c.Next(r, size) {
			if last := len(all) - 1; last >= 0 && all[last].Key == v.Key {
				all[last].Value = append(all[last].Value.([]string), v.Value.([]string)...)
			} else {
				all = append(all, v)
			}
		}
	}
	return all
}

func TestPagesAddUpToTheValues(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		all, _ := randomHistory(t, true, func(*Replica) {})
		r, size := merged(all...), rapid.IntRange(1, 4).Draw(t, "size")
		var want []Value
		for _, key := range []string{"a", "b", "never deleted"} {
			var one []Value
			if v := r.Read(key); v.Kind != "" {
				one = []Value{v}
			}
			assert.Equal(t, one, readInPages(r, Cursor{Only: key}, size, func() {}))
			want = append(want, one...)
		}
		assert.Equal(t, want, readInPages(r, Cursor{}, size, func() {}))
	})
}

func TestACloneDoesNotChange(t *testing.T) {
	r := filled(t, 200, "set key%d old")
	want, hash, clone := r.ReadAll(), r.Hash(), r.Clone()
	got := readInPages(clone, Cursor{}, 7, func() {
		write(t, r, 2, "delete key199", "set key99 new", "set z new")
	})
	assert.Equal(t, want, got)
	assert.Equal(t, hash, merged(clone).Hash())
}
