package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/model/link"
)

func TestFaultsThatNeedLatency(t *testing.T) {
	t.Parallel()
	tr := &trial{behaviors: with(syncs()), nodes: 2, faults: []string{"slow 1 by 3 from 1s", "reset 2 at 1s"}}
	assert.Empty(t, tr.result(t).Warnings)
	tr.change = func(c *Config) { c.Network.Latency = link.Constant(0) }
	assert.Equal(t, []string{
		`fault "slow 1 by 3 from 1s" has no effect, because messages take no time; add --latency`,
		`fault "reset 2 at 1s" has no effect, because messages take no time; add --latency`,
	}, tr.result(t).Warnings)
}

func TestCrashThatSplitsTheTopology(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(syncs()), nodes: 4, kind: "line", faults: []string{"crash 2 at 1s"}}).result(t)
	assert.False(t, r.IsValid)
	assert.Equal(t, []string{"without the nodes that are down, the topology has no path from n0 to " +
		"n2; a program that sends only to its neighbors cannot pass"}, r.Warnings)

	r = (&trial{nodes: 4, kind: "line", faults: []string{"crash 1 at 1s"}}).result(t)
	assert.False(t, r.IsValid)
	assert.Empty(t, r.Warnings)
}

func TestCrashesThatDestroyEveryCopy(t *testing.T) {
	t.Parallel()
	for words, warnings := range map[string][]string{
		"crash 1,2 at 200ms for 1s": {"crashes destroyed every copy of 1 lost value; to survive that, a node must " +
			"store a value in a service, or at more nodes, before it acknowledges it"},
		"crash 1 at 200ms for 1s": {},
	} {
		r := (&trial{behaviors: with(floods), nodes: 3, kind: "line", faults: []string{words, "cut 2 -> 3"},
			change: func(c *Config) { c.Rate, c.Spec.Seed = 0.25, seedWithOrigin(t, c, 1) }}).result(t)
		assert.Equal(t, 1, r.Values.Lost)
		assert.Equal(t, warnings, r.Warnings)
	}
}

func TestFaultsThatTouchNothing(t *testing.T) {
	t.Parallel()
	faults := []string{"cut all <-> rest from 0s", "cut 1 -> 3 from 0s", "lag 2 by 10ms from 0s"}
	r := (&trial{behaviors: with(floods), nodes: 3, kind: "line", faults: faults}).result(t)
	assert.Equal(t, []string{
		`fault "cut all <-> rest from 0s" has no effect, because no node is left for one of its sides`,
		`fault "cut 1 -> 3 from 0s" affects no packet, because none takes its links while it lasts`,
	}, r.Warnings)
}
