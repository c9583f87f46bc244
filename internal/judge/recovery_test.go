package judge

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/verdict"
	"gossip/internal/model/link"
)

func reportOf(t *testing.T, r *Result) string {
	t.Helper()
	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	return strings.Join(strings.Fields(out.String()), " ")
}

// TestRecoveryEndsWhenTheReadsAreComplete: a value needs at most 400 ms for the 4 hops across the grid.
func TestRecoveryEndsWhenTheReadsAreComplete(t *testing.T) {
	t.Parallel()
	tr := &trial{behaviors: with(floods), change: func(c *Config) { c.Recovery = time.Hour }}
	r := tr.result(t)
	assert.Equal(t, Valid, r.Outcome)
	assert.Less(t, r.RecoveryMS, 600.0)
	assert.Equal(t, 80+9, r.Operations.Total, "only the last round counts")
	assert.Contains(t, reportOf(t, r), "This run had no faults. To look for a failure under faults, run: "+
		"gossip judge --search -- node")

	tr.change = func(c *Config) { c.Limits.MaxMessagesPerOp, c.Network.Duplicate = new(100.0), 0.1 }
	r = tr.result(t)
	assert.InDelta(t, 3000, r.RecoveryMS, 0, "a limit counts the messages of the whole recovery")
	assert.NotContains(t, reportOf(t, r), "no faults")
}

// TestRecoveryIsExtendedByProgress has values that need 2 s for each of 5 hops.
func TestRecoveryIsExtendedByProgress(t *testing.T) {
	t.Parallel()
	for extends, outcome := range map[bool]Outcome{false: Invalid, true: Valid} {
		var longest time.Duration
		r := (&trial{behaviors: with(floods), nodes: 6, kind: "line", change: func(c *Config) {
			c.Network.Latency = link.Constant(2 * time.Second)
			if extends {
				c.Patience = func(stall Stall) time.Duration {
					longest = max(longest, stall.Length)
					return c.Recovery
				}
			}
		}}).result(t)
		assert.Equal(t, outcome, r.Outcome)
		assert.Less(t, longest, 2*time.Second)
	}
}

// TestReadsDoNotHelpANodeThatPulls: each read moves values by one hop, so one read of each node leaves some missing.
func TestReadsDoNotHelpANodeThatPulls(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(pullsWhenRead), nodes: 3, kind: "line", faults: []string{"partition 1"},
		change: func(c *Config) { c.Recovery = 10 * time.Second }}).result(t)
	assert.Equal(t, []verdict.Kind{verdict.Missing}, kindsOf(r))
	assert.InDelta(t, 10_000, r.RecoveryMS, 0)
}

// TestReadsDoNotRefreshSeqKV: the last read of seq-kv is stale in most runs, but would not be after 20 earlier ones.
func TestReadsDoNotRefreshSeqKV(t *testing.T) {
	t.Parallel()
	invalid := 0
	for seed := range uint64(10) {
		r := (&trial{behaviors: with(countsInService("seq-kv")), nodes: 5, change: func(c *Config) {
			c.Workload, c.Spec.Seed, c.Recovery = "g-counter", seed, 10*time.Second
			c.Network.Latency, c.Duration = link.Constant(0), time.Second
		}}).result(t)
		if r.IsValid {
			assert.Empty(t, r.StaleReads)
			continue
		}
		invalid++
		require.Len(t, r.StaleReads, len(r.Problems[0].Nodes))
		for i, stale := range r.StaleReads {
			read := r.FinalReads[stale.Node-1]
			assert.Regexp(t, `^its read of the key "sum" at 11\.\d+s saw `+text.Thousands(int(*read.Value))+
				`, but the newest value was `+r.Sum.String()+`$`, stale.Text)
			assert.Equal(t, i < explain.MaxDetails, strings.Contains(reportOf(t, r), read.Name+": "+stale.Text))
			assert.Regexp(t, `final reads .*`+text.Thousands(int(*read.Value))+` at n`, reportOf(t, r))
		}
	}
	assert.GreaterOrEqual(t, invalid, 5)
}
