package judge

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/judge/verdict"
	"gossip/internal/model/fault"
)

// TestErrorWithoutCodeIsATimeout: the value is stored, so the request may and does take effect.
func TestErrorWithoutCodeIsATimeout(t *testing.T) {
	t.Parallel()
	timesOut := at("n0", on("broadcast", func(n *testNode, m *testMessage) {
		n.store("", m.Body.Message)
		n.reply(m, body{"type": "error", "text": "timed out"})
	}))
	r := (&trial{behaviors: with(timesOut, syncs()), nodes: 2}).result(t)
	assert.Empty(t, r.Problems)
	assert.Empty(t, r.Warnings)
	assert.Positive(t, r.Operations.TimedOut)
	assert.Equal(t, r.Values.Attempted-r.Values.Acknowledged, r.Operations.TimedOut)
}

func TestUnknownRequestToAServiceIsOnlyReported(t *testing.T) {
	t.Parallel()
	deletes := func(n *testNode, m *testMessage) bool {
		if m.Body.Type == "topology" {
			n.send("lin-kv", body{"type": "delete"})
		}
		return false
	}
	r := (&trial{behaviors: with(deletes), nodes: 1}).result(t)
	assert.True(t, r.IsValid)
	assert.Equal(t, []string{"services did not answer 1 request that they do not know; the first was line 2 of n0: " +
		`{"body":{"type":"delete"},"dest":"lin-kv","src":"n0"}`}, r.Warnings)
}

// TestConcurrency has nodes that take 1 s for each echo, so all clients are busy.
func TestConcurrency(t *testing.T) {
	t.Parallel()
	for word, want := range map[string][3]int32{"1n": {1, 1, 1}, "3n": {3, 3, 3}, "4": {2, 1, 1}, "2": {1, 1, 0}} {
		var open, most [3]atomic.Int32
		delays := on("echo", func(n *testNode, m *testMessage) {
			i := n.name[1] - '0'
			most[i].Store(max(most[i].Load(), open[i].Add(1)))
			n.after(time.Second, func() bool {
				open[i].Add(-1)
				n.handle(m)
				return false
			})
		})
		concurrency, err := ParseConcurrency(word)
		require.NoError(t, err)
		r := (&trial{behaviors: with(delays), nodes: 3, change: func(c *Config) {
			c.Workload, c.Concurrency = "echo", concurrency
		}}).result(t)
		assert.Empty(t, r.Problems)
		assert.Equal(t, want, [3]int32{most[0].Load(), most[1].Load(), most[2].Load()}, word)
		assert.Equal(t, word, concurrency.String())
	}
}

func TestNemesis(t *testing.T) {
	t.Parallel()
	cfg := (&trial{}).config(t)
	cfg.Duration = time.Minute
	nemesis := Nemesis{Kinds: NemesisKinds(), Interval: 2 * time.Second}
	active, sizes := make(map[string]time.Duration), make(map[int]bool)
	const seeds = 50
	for seed := range uint64(seeds) {
		cfg.Spec.Seed = seed
		plan, err := nemesis.Draw(&cfg)
		require.NoError(t, err)
		again, _ := nemesis.Draw(&cfg)
		require.Equal(t, fmt.Sprint(plan), fmt.Sprint(again))
		line, err := plan.Timeline(9, seed)
		require.NoError(t, err)
		for _, span := range line.Spans(time.Hour) {
			require.LessOrEqual(t, span.Until, cfg.Duration)
			if active[span.Fault()] += span.Until - span.At; span.Kind == fault.Split {
				sizes[len(span.Groups[0])] = true
			}
		}
	}
	assert.Equal(t, map[int]bool{1: true, 3: true, 4: true}, sizes)
	for _, kind := range []string{"partition", "crash", "pause"} {
		assert.InDelta(t, 0.5, float64(active[kind])/float64(seeds*cfg.Duration), 0.03, kind)
	}

	cfg.Duration, nemesis = time.Second, Nemesis{Kinds: []string{"partition"}, Interval: time.Hour}
	plan, err := nemesis.Draw(&cfg)
	require.NoError(t, err)
	assert.Len(t, plan, 1, "even a short run has a fault")
}

func TestNodesHaveTheGivenNames(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(floods), nodes: 2, faults: []string{"cut 1 -> 2"},
		change: func(c *Config) { c.Names = []string{"left", "right"} }}).result(t)
	require.Equal(t, []verdict.Kind{verdict.Missing}, kindsOf(r))
	report := reportOf(t, r)
	assert.Contains(t, report, "(nodes: left -> right)")
	assert.Contains(t, report, "right: left had it")
	assert.NotRegexp(t, `\bn\d`, report)
	var trace strings.Builder
	require.NoError(t, r.WriteTrace(&trace))
	assert.Contains(t, trace.String(), `"names":["left","right"]`)
}

func TestEachLostValueHasATrace(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(floods), nodes: 2, faults: []string{"cut 1 -> 2"}}).result(t)
	values := r.TracedValues()
	require.Len(t, values, r.Values.Lost)
	require.Greater(t, len(values), 1)
	assert.Equal(t, r.Shown.Value, values[0])
	for _, value := range values {
		var trace strings.Builder
		require.NoError(t, r.WriteTraceOf(value, &trace))
		assert.Contains(t, trace.String(), fmt.Sprintf(`"value":%d,`, value))
		assert.Contains(t, trace.String(), `"missing":[{"node":2,"kind":"dropped"`)
	}
}

func TestEveryMessageIsObserved(t *testing.T) {
	t.Parallel()
	counts := make(map[string]int)
	r := (&trial{behaviors: with(floods), nodes: 2, faults: []string{"cut 1 -> 2 to 5s"}, change: func(c *Config) {
		c.Recovery = 0
		c.Observe = func(e MessageEvent) { counts[fmt.Sprint(e.Event, " ", e.Src[:1], e.Dest[:1], " ", e.Fault)]++ }
	}}).result(t)
	requests := r.Operations.Total + 4 // with init and topology
	assert.Equal(t, map[string]int{"recv cn ": requests, "send nc ": requests, "send nn ": r.Messages.Total,
		"recv nn ": r.Messages.Total - r.Messages.Dropped, "drop nn cut 1 -> 2 from 0s to 5s": r.Messages.Dropped}, counts)
}

func TestValidRunHasNoFirstLostValue(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(syncs()), nodes: 2, faults: []string{"cut 1 -> 2 to 2s", "crash 1 at 1s for 1s"}}).
		result(t)
	require.True(t, r.IsValid)
	assert.Contains(t, reportOf(t, r), "The first excused value")
}
