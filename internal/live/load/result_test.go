package load

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// TestResultsOfOneNode prints results about a single node.
func TestResultsOfOneNode(t *testing.T) {
	var out strings.Builder
	result := Result{Nodes: 1, Messages: 1, Protocol: "flood", LatencyMS: newLatency([]float64{1})}
	require.NoError(t, result.WriteText(text.Page{Writer: &out}))
	assert.Contains(t, out.String(), "; 0 of 1 message reached all 1 node\n")
}

func TestAnInterruptedResultSaysSo(t *testing.T) {
	var out strings.Builder
	require.NoError(t, Result{Interrupted: true}.WriteText(text.Page{Writer: &out}))
	assert.Contains(t, out.String(), "interrupted: the figures cover only the messages so far\n")
}

func TestLatency(t *testing.T) {
	l := newLatency([]float64{1, 2, 3, 4})
	assert.Equal(t, []float64{2, 4, 4}, []float64{*l.P50, *l.P99, *l.Max})
	assert.Equal(t, Latency{}, newLatency(nil))
}

func TestShareText(t *testing.T) {
	for want, share := range map[string]float64{"100%": 1, "99.999%": 0.9999999, "0%": 0} {
		assert.Equal(t, want, shareText(share))
	}
}

// What the system does not tell is left out.
func TestUnknownProcessorTime(t *testing.T) {
	var out strings.Builder
	r := run{network: ClusterNetwork{new(cluster.Network)}}
	result := r.result(false)
	assert.Nil(t, result.CPUSecondsPer1000)
	assert.Nil(t, result.OwnCPUFractionOfAll)
	require.NoError(t, result.WriteText(text.Page{Writer: &out}))
	assert.Regexp(t, `(?m)^node CPU +-$`, out.String())
	assert.Regexp(t, `(?m)^bench CPU +0 s$`, out.String())
}

func TestRounded(t *testing.T) {
	for want, x := range map[string]float64{
		"0": 0, "0.00123": 0.00123, "1.23": 1.2345, "12.3": 12.34, "123": 123.4,
		"1,235": 1234.6, "1,234,567": 1234567,
	} {
		assert.Equal(t, want, text.Rounded(x))
	}
}

// Two messages of the run (from node 1 at 100, planned at 90; from node 2 at 200) and one of another client,
// at three nodes. The second one does not reach node 3.
func TestLedger(t *testing.T) {
	l := messageTable{}
	for _, m := range []*message{
		{Key: gossip.Key{Origin: 1, Time: 100e6}, planned: 90e6},
		{Key: gossip.Key{Origin: 2, Time: 200e6}, planned: 200e6},
	} {
		l[m.Key] = m
	}
	assert.Equal(t, 2, l.add(1, []wire.Delivery{{1, 100e6, 100e6, 1}, {7, 100e6, 101e6, 1},
		{2, 200e6, 260e6, 2}}))
	assert.Equal(t, 1, l.add(2, []wire.Delivery{{1, 100e6, 130e6, 1}}))
	assert.Equal(t, 1, l.add(2, []wire.Delivery{{2, 200e6, 200e6, 1}}), "the rest of what came to node 2")
	assert.Equal(t, 1, l.add(3, []wire.Delivery{{1, 100e6, 150e6, 3}, {1, 101e6, 150e6, 3}}))

	all := l.totals(map[int]bool{1: true, 2: true, 3: true})
	assert.Equal(t, totals{deliveries: 3, expected: 4, span: 160 * time.Millisecond,
		latencies: []float64{50}, latenciesFromPlan: []float64{60}}, all)
	without := l.totals(map[int]bool{1: true, 3: true})
	assert.Equal(t, 3, without.expected,
		"node 2 has died: its message is expected at two nodes, the other at one")
	assert.Equal(t, []float64{50}, without.latencies)
	assert.Equal(t, []float64{50, 60}, l.totals(map[int]bool{1: true, 2: true}).latencies)
}

func TestLedgerOfNothing(t *testing.T) {
	assert.Zero(t, messageTable{}.add(1, []wire.Delivery{{1, 100, 100, 1}}))
	assert.Equal(t, totals{}, messageTable{}.totals(map[int]bool{1: true, 2: true}))
}
