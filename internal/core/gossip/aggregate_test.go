package gossip

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCheckRefusesInventedShares(t *testing.T) {
	n := newTestNode(t, 2)
	good := []SumWeight{{}, {1, 0}, {-0x1p1000, 0x1p1000}}
	bad := []SumWeight{
		{math.NaN(), 1}, {math.Inf(1), 1}, {math.Inf(-1), 1}, {0x1p1001, 1}, {1, math.NaN()},
		{1, math.Inf(1)}, {1, -5e-324}, {1, 0x1p1001},
	}
	for _, kind := range []*PacketKind{{Content: SumWeightContent}, {Content: ValueContent}} {
		for _, s := range good {
			assert.NoError(t, n.Check(2, Packet{Kind: kind, SumWeight: s}), s)
		}
		for _, s := range bad {
			assert.Error(t, n.Check(2, Packet{Kind: kind, SumWeight: s}), s)
		}
	}
}

func TestValuesAreBounded(t *testing.T) {
	for _, value := range []float64{math.NaN(), math.Inf(1), 2 * MaxValue, -2 * MaxValue} {
		_, err := New(Config{ID: 1, Protocol: testProtocol(), Peers: new(PeerList), Value: value,
			Rand: testRand()})
		assert.ErrorContains(t, err, "value")
	}
}

func TestANodeThatSpreadsMessagesHasNoEstimate(t *testing.T) {
	n, err := New(Config{ID: 2, Protocol: testProtocol(), Peers: new(PeerList), Value: 7, Rand: testRand()})
	require.NoError(t, err)
	estimate, hasEstimate := n.Estimate()
	assert.Zero(t, estimate)
	assert.False(t, hasEstimate)
	assert.False(t, n.Settled())
}
