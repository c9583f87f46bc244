package topology

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDialSizes(t *testing.T) {
	for name, test := range map[string]struct {
		spec                Spec
		outbound, reachable int
	}{
		"the smallest":        {Spec{N: 3}, 1, 3},
		"a reduced default":   {Spec{N: 16}, 7, 16},
		"all pairs":           {Spec{N: 17}, 8, 17},
		"all reachable pairs": {Spec{N: 170, Values: values("reachable", 0.1)}, 8, 17},
		"a number of nodes":   {Spec{N: 1100, Values: values("reachable", 100)}, 8, 100},
	} {
		t.Run(name, func(t *testing.T) {
			test.spec.Kind = Dial
			s, err := test.spec.Resolved()
			require.NoError(t, err)
			assert.Equal(t, []int{test.outbound, test.reachable}, []int{s.int("outbound"), reachableCount(s)})
			for s.Seed = range 10 {
				g, err := Generate(s)
				require.NoError(t, err)
				sound(t, g)
				shapes()[Dial](t, s, g)
			}
		})
	}
}

func TestImpossibleDials(t *testing.T) {
	for want, spec := range map[string]Spec{
		"outbound 8: needs at least 17 nodes, because two nodes have at most one link; " +
			"use outbound 7, or a network of 17 nodes": {N: 16, Values: values("outbound", 8)},
		"reachable 0.1: makes 10 of 100 nodes reachable, but outbound 8 needs at least 17; " +
			"use reachable 17, or outbound 4": {N: 100, Values: values("reachable", 0.1)},
		"reachable 101: must be at most the number of nodes, 100; " +
			"use reachable 100, or a network of 101 nodes": {N: 100, Values: values("reachable", 101)},
		"reachable 1.5: must be a fraction up to 1, or a whole number of nodes; " +
			"use reachable 1": {N: 100, Values: values("reachable", 1.5)},
	} {
		spec.Kind = Dial
		_, err := Generate(spec)
		var bad *ParamError
		require.ErrorAs(t, err, &bad)
		assert.Equal(t, "dial: "+want, bad.Error()+"; "+bad.Hint())
	}
}

func TestUnknownDialers(t *testing.T) {
	ring, err := Generate(Spec{Kind: Circular, N: 5})
	require.NoError(t, err)
	assert.False(t, ring.HasDialers())
	assert.Zero(t, ring.Dialer(1, 2))
	g, err := Generate(Spec{Kind: Dial, N: 10, Values: values("outbound", 1, "reachable", 3)})
	require.NoError(t, err)
	assert.True(t, g.HasDialers())
	assert.Zero(t, g.Dialer(9, 10), "they have no link")
	assert.Zero(t, g.Dialer(1, 11), "there is no such node")
}
