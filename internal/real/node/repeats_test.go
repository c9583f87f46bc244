package node

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
)

// Rumor mongering sends all hot rumors in each cycle. Encoding those that do not fit once kept a node busy.
func TestDroppedRelaysAreNotEncoded(t *testing.T) {
	t.Parallel()
	d, links := threePeers(t, "rumor")
	d.cfg.OutboxLimit = 10_000
	d.alarm = time.NewTimer(time.Hour)
	d.step(gossip.Event{Kind: gossip.Start})
	for _, l := range links {
		d.step(gossip.Event{Kind: gossip.LinkUp, Peer: l.peer})
		assert.True(t, l.out.append(make([]byte, 4500), d.cfg.OutboxLimit))
	}
	d.step(gossip.Event{Kind: gossip.Publish, Text: strings.Repeat("x", 1000), Relays: 1})
	cycle := func() {
		d.line = d.line[:0]
		d.clock.now += time.Hour
		d.fireTimers()
	}
	cycle()
	assert.Zero(t, len(d.line))
	assert.Zero(t, d.traffic.RelaysSent)
	for _, l := range links {
		takeAll(l)
	}
	cycle()
	assert.Contains(t, string(d.line), "xxx")
	assert.Positive(t, d.traffic.RelaysSent)
}
