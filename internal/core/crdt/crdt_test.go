package crdt

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func replica(node uint32) *Replica { return New(Owner{Node: node, Born: 1}) }

// write makes writes like "set color green".
func write(t testing.TB, r *Replica, now int64, texts ...string) {
	t.Helper()
	for _, text := range texts {
		w, err := ParseWrite(strings.Fields(text))
		require.NoError(t, err)
		d, err := r.Prepare(now, w)
		require.NoError(t, err)
		r.Merge(r.FollowUp(now, d, r.Merge(d)))
	}
}

// fetch is the loop of the package's documentation, with resets. It also counts the entries that moved.
func fetch(to, from *Replica, budget int) (all Delta, moved int) {
	for more := true; more; {
		part := from.Delta(to.Digest(all), budget)
		all.Append(part)
		moved, more = moved+len(part.Entries), part.More
		if to.NeedsReset(all) {
			all, more = Delta{Reset: true}, true
		}
	}
	return all, moved
}

// pull fetches and merges as a node does, and returns the number of entries that moved.
func pull(to, from *Replica, budget int) int {
	all, moved := fetch(to, from, budget)
	to.Merge(to.FollowUp(0, all, to.Merge(all)))
	return moved
}

// merged returns a new replica that has merged the others, in this order, and has written nothing.
func merged(from ...*Replica) *Replica {
	r := replica(99)
	for _, other := range from {
		all, _ := fetch(r, other, math.MaxInt)
		r.Merge(all)
	}
	return r
}

func exchange(a, b *Replica) {
	pull(a, b, 1000)
	pull(b, a, 1000)
}

func reads(r *Replica) string {
	var all []string
	for _, v := range r.ReadAll() {
		all = append(all, v.Key+"="+v.String())
	}
	return strings.Join(all, " ")
}

func TestConflicts(t *testing.T) {
	for name, c := range map[string]struct{ both, first, later, want string }{
		"the later write wins":           {"", "set k tea", "set k coffee", "k=coffee"},
		"a later deletion wins":          {"set k old", "set k tea", "delete k", ""},
		"a later write beats a deletion": {"set k old", "delete k", "set k tea", "k=tea"},
		"additions all count":            {"add k 1", "add k 2", "add k -7", "k=-4"},
		"elements are joined":            {"", "add-element k b", "add-element k a", "k=[a b]"},
		"an element is there once":       {"", "add-element k a", "add-element k a", "k=[a]"},
		"a removal undoes what it saw": {
			"add-element k a", "add-element k b", "remove-element k a", "k=[b]"},
		"but no addition that it missed": {
			"add-element k a", "add-element k a", "remove-element k a", "k=[a]"},
		"a deletion takes a whole set":  {"add-element k a", "add-element k b", "delete k", ""},
		"a deletion takes a counter":    {"add k 1", "add k 2", "delete k", ""},
		"a register replaces a counter": {"", "add k 2", "set k tea", "k=tea"},
		"a counter hides a register":    {"", "set k tea", "add k 2", "k=2"},
		"a set hides a counter":         {"", "add-element k a", "add k 2", "k=[a]"},
	} {
		t.Run(name, func(t *testing.T) {
			a, b := replica(2), replica(1)
			if c.both != "" {
				write(t, a, 10, c.both)
				pull(b, a, 1000)
			}
			write(t, a, 20, c.first)
			write(t, b, 30, c.later)
			exchange(a, b)
			assert.Equal(t, c.want, reads(a))
			assert.Equal(t, c.want, reads(b))
		})
	}
}

func TestAtTheSameTimeTheLargerOwnerWins(t *testing.T) {
	a, b := replica(1), replica(2)
	write(t, a, 10, "set k one")
	write(t, b, 10, "set k two")
	assert.Equal(t, "k=two", reads(merged(a, b)))
}

func TestTheClockDoesNotRunBackwards(t *testing.T) {
	fast, slow := replica(2), replica(1)
	write(t, fast, 1000, "set k first")
	pull(slow, fast, 1000)
	write(t, slow, 5, "set k second")
	assert.Equal(t, "k=second", reads(merged(fast, slow)))
	write(t, slow, 4, "set k third")
	assert.Equal(t, "k=third", reads(slow))
}

// The deleted entries belong to the node that was away, and the deletions to another.
func TestAForgottenDeletionStillDeletes(t *testing.T) {
	away, here := replica(1), replica(2)
	write(t, away, 10, "set color green", "add-element team bob", "add-element team eve", "add n 1")
	pull(here, away, 1000)
	write(t, here, 20, "delete color", "remove-element team bob", "delete n")
	write(t, away, 20, "set new kept")
	here.Forget(100)
	assert.Zero(t, here.Usage().Tombstones, "the deletions take no room any more")

	newcomer := merged(away)
	for _, pair := range [][2]*Replica{{here, away}, {away, here}, {newcomer, away}} {
		pull(pair[0], pair[1], 300)
		assert.Equal(t, "new=kept team=[eve]", reads(pair[0]))
	}
}

func TestForgetKeepsYoungDeletions(t *testing.T) {
	a, b := replica(1), replica(2)
	write(t, a, 10, "set k unseen")
	write(t, b, 20, "delete k")
	b.Forget(20)
	assert.Empty(t, reads(merged(b, a)))
}

func TestUnknownOwnersGoFirst(t *testing.T) {
	few, many, unknown := replica(1), replica(2), replica(3)
	write(t, few, 1, "set a 1")
	write(t, many, 1, "set b 1")
	behind := merged(few, many)
	write(t, few, 2, "set c 1", "set d 1")
	write(t, many, 2, "set e 1", "set f 1", "set g 1")
	write(t, unknown, 2, "set h 1")
	order := ""
	for _, e := range merged(few, many, unknown).Delta(behind.Digest(Delta{}), math.MaxInt).Entries {
		order += e.Key
	}
	assert.Equal(t, "hefgcd", order)
}

func TestRefusedWrites(t *testing.T) {
	r := replica(1)
	write(t, r, 1, "set register x", "add-element set x", fmt.Sprint("add counter ", MaxCount))
	for want, w := range map[string]Write{
		"unknown operation":     {Op: "put", Key: "k"},
		`operation "undo"`:      {Op: Undo, Key: "k"},
		"bytes, not 0":          {Op: Set},
		"bytes, not 1025":       {Op: Set, Key: strings.Repeat("k", MaxKey+1)},
		"control character":     {Op: Set, Key: "a\nb"},
		"UTF-8":                 {Op: Set, Key: "k", Value: "\xff"},
		"has 65537 bytes":       {Op: Set, Key: "k", Value: strings.Repeat("x", MaxValue+1)},
		"element is empty":      {Op: AddElement, Key: "k"},
		"only add takes":        {Op: Set, Key: "k", Amount: 1},
		"must be between":       {Op: Add, Key: "k", Amount: math.MinInt64},
		"would exceed":          {Op: Add, Key: "counter", Amount: 1},
		`"register" is a regis`: {Op: Add, Key: "register"},
		`"set" is a set`:        {Op: Set, Key: "set"},
		`"counter" is a counte`: {Op: RemoveElement, Key: "counter", Value: "x"},
	} {
		_, err := r.Prepare(2, w)
		assert.ErrorContains(t, err, want)
	}
	largest := Write{Op: Set, Key: strings.Repeat("k", MaxKey), Value: strings.Repeat("x", MaxValue)}
	_, err := r.Prepare(2, largest)
	assert.NoError(t, err)
}

func TestImpossibleDeltas(t *testing.T) {
	for _, text := range []string{
		`{"entries":[null]}`, `{"seen":[{"node":1}]}`, `{"seen":[{"version":18446744073709551615}]}`,
		`{"entries":[{"op":"set","key":"k"}]}`, `{"entries":[{"version":1,"op":"set"}]}`,
		`{"entries":[{"version":1,"op":"set","key":"k","time":9223372036854775807}]}`,
		`{"entries":[{"version":1,"op":"undo","key":"k"}]}`, `{"seen":[{"version":2,"after":2}]}`,
	} {
		var d Delta
		require.NoError(t, json.Unmarshal([]byte(text), &d))
		assert.Error(t, d.Check(), text)
	}
}

// randomHistory lets three replicas write few keys and pull from each other at random, with clocks that jump.
// It calls pulled after each pull.
func randomHistory(t *rapid.T, forgets bool, pulled func(r *Replica)) (all []*Replica, added int64) {
	all = []*Replica{replica(1), replica(2), replica(3)}
	some := rapid.SampledFrom(all)
	ops := rapid.SampledFrom([]Op{"pull", AddElement, RemoveElement, Add, Set, Delete, "count", "forget"})
	for range rapid.IntRange(0, 60).Draw(t, "steps") {
		r, now := some.Draw(t, "replica"), rapid.Int64Range(1, 50).Draw(t, "now")
		w := Write{Key: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "key")}
		w.Op = ops.Draw(t, "op")
		switch w.Op {
		case "pull":
			pull(r, some.Draw(t, "from"), rapid.IntRange(1, 2000).Draw(t, "budget"))
			pulled(r)
		case "forget":
			if forgets {
				r.Forget(now)
			}
		case "count":
			w = Write{Op: Add, Key: "never deleted", Amount: now - 20}
			added += w.Amount
		case Add:
			w.Amount = now
		case Set, AddElement, RemoveElement:
			w.Value = rapid.SampledFrom([]string{"x", "y"}).Draw(t, "value")
		}
		if d, err := r.Prepare(now, w); err == nil { // else it is no write, or of another kind
			r.Merge(r.FollowUp(now, d, r.Merge(d)))
		}
	}
	return all, added
}

// assertSame compares all that could ever make a difference.
func assertSame(t *rapid.T, a, b *Replica, law string) {
	assert.Equal(t, a.Delta(nil, math.MaxInt), b.Delta(nil, math.MaxInt), law)
	assert.Equal(t, []any{reads(a), a.Hash(), a.Bytes()}, []any{reads(b), b.Hash(), b.Bytes()}, law)
}

func TestMergeLaws(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		all, added := randomHistory(t, false, func(*Replica) {})
		a, b, c := all[0], all[1], all[2]
		assertSame(t, merged(a, b), merged(b, a), "any order")
		assertSame(t, merged(a, b), merged(a, b, a, merged(b, a), b), "any repetition")
		assertSame(t, merged(merged(a, b), c), merged(a, merged(b, c)), "any grouping")
		count, _ := merged(a, b, c).Read("never deleted").Value.(int64)
		assert.Equal(t, added, count)
	})
}

// A delta may be merged twice, and long after it was made.
func TestLateDeltas(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		var late []Delta
		all, _ := randomHistory(t, false, func(r *Replica) { late = append(late, r.Delta(nil, math.MaxInt)) })
		r := merged(all...)
		for _, d := range late {
			d.Reset = rapid.Bool().Draw(t, "reset")
			assert.Empty(t, r.Merge(d))
		}
		assertSame(t, merged(all...), r, "nothing changes")
	})
}

func TestDeltasAreBoundedAndNeeded(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		all, _ := randomHistory(t, false, func(*Replica) {})
		to, from, budget := all[0], all[1], rapid.IntRange(1000, 3000).Draw(t, "budget")
		var got Delta
		sent := make(map[ID]bool)
		for more := true; more; more = got.More {
			part := from.Delta(to.Digest(got), budget)
			assert.LessOrEqual(t, part.Bytes(), budget)
			for _, e := range part.Entries {
				assert.False(t, sent[e.ID] || to.seen.covers(seenOf(e)), "the peer has %v", e)
				sent[e.ID] = true
			}
			got.Append(part)
		}
		want := merged(to, from)
		to.Merge(got)
		assertSame(t, want, to, "parts bring as much as one delta")
		assert.Zero(t, pull(to, from, budget))
	})
}

// Whenever replicas forget deletions, versions never fall and what is gone stays gone.
func TestNothingComesBack(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		before := make(map[*Replica]Delta)
		all, added := randomHistory(t, true, func(r *Replica) {
			now, had := r.Delta(nil, math.MaxInt), before[r]
			for _, s := range had.Seen {
				assert.True(t, r.seen.covers(s))
				for _, e := range now.Entries {
					if e.Owner == s.Owner && e.Version <= s.Version {
						assert.Contains(t, had.Entries, e)
					}
				}
			}
			before[r] = now
		})
		count, _ := merged(all...).Read("never deleted").Value.(int64)
		assert.Equal(t, added, count)
	})
}

// Forgetting changes nothing if each deletion has seen what it deletes.
func TestForgettingKeepsTheResult(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		all, now := []*Replica{replica(1), replica(2), replica(3)}, int64(0)
		some, want := rapid.SampledFrom(all), map[string]bool{}
		for step := range rapid.IntRange(0, 40).Draw(t, "steps") {
			r, key := some.Draw(t, "replica"), fmt.Sprint("k", step)
			w := Write{Op: Set, Key: key}
			if has := r.ReadAll(); len(has) > 0 && rapid.Bool().Draw(t, "deletes") {
				w = Write{Op: Delete, Key: rapid.SampledFrom(has).Draw(t, "key").Key}
			}
			now++
			d, _ := r.Prepare(now, w)
			r.Merge(d)
			want[w.Key] = w.Op == Set
			pull(some.Draw(t, "to"), some.Draw(t, "from"), 500)
			some.Draw(t, "forgets").Forget(math.MaxInt64)
		}
		for _, i := range []int{1, 2, 1} {
			exchange(all[0], all[i])
		}
		for key, lives := range want {
			for _, r := range all {
				assert.Equal(t, lives, r.Read(key).Kind != "", key)
			}
		}
	})
}
