package history

import (
	"slices"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"
)

func TestSetAgreesWithLists(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		indexes := rapid.SliceOf(rapid.Int32Range(0, 30))
		a, b := indexes.Draw(t, "a"), indexes.Draw(t, "b")
		where := func(keep func(inA, inB bool) bool) Set {
			var kept []int32
			for i := range int32(32) {
				if keep(slices.Contains(a, i), slices.Contains(b, i)) {
					kept = append(kept, i)
				}
			}
			return NewSet(kept...)
		}
		setA, setB := NewSet(a...), NewSet(b...)
		assert.Equal(t, where(func(inA, inB bool) bool { return inA || inB }), setA.Union(setB))
		assert.Equal(t, where(func(inA, inB bool) bool { return inA && !inB }), setA.Without(setB))
		assert.Equal(t, where(func(inA, inB bool) bool { return inA && inB }), setA.Intersect(setB))
		assert.Len(t, slices.Collect(setA.All()), setA.Len())
		for i := range 32 {
			assert.Equal(t, slices.Contains(a, int32(i)), setA.Has(i))
		}
	})
}

func TestNamed(t *testing.T) {
	for body, want := range map[string]Set{
		`{"values":[1000002,1000000,1000001,1000002]}`:                 {{0, 3}},
		`{"1000004":true,"id":"n1-1000006"}`:                           {{4, 5}, {6, 7}},
		`{"value":1000003.0}`:                                          {{3, 4}},
		`{"msg_id": 1000001,"in_reply_to" :1000002}`:                   nil,
		`{"time":17.1000001,"a":11000001,"b":"01000001"}`:              nil,
		`{"before":999999,"later":1000010,"c":1000001000000000000000}`: nil,
	} {
		assert.Equal(t, want, Named(body, 1_000_000, 10), body)
	}
}
