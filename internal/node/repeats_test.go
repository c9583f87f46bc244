package node

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/gossip"
)

// Rumor mongering sends all hot rumors in each cycle. Encoding those that do not fit once kept a node busy.
func TestDroppedRelaysAreNotEncoded(t *testing.T) {
	t.Parallel()
	s, links := threePeers(t, "rumor")
	s.cfg.OutboxLimit = 10_000
	s.alarm = time.NewTimer(time.Hour)
	s.step(gossip.Event{Kind: gossip.Start})
	for _, l := range links {
		s.step(gossip.Event{Kind: gossip.LinkUp, Peer: l.peer})
		assert.True(t, l.out.append(make([]byte, 4500), s.cfg.OutboxLimit))
	}
	s.step(gossip.Event{Kind: gossip.Publish, Text: strings.Repeat("x", 1000), Relays: 1})
	cycle := func() {
		s.line = s.line[:0]
		s.clock.now += time.Hour
		s.fireTimers()
	}
	cycle()
	assert.Zero(t, len(s.line))
	assert.Zero(t, s.traffic.RelaysSent)
	for _, l := range links {
		takeAll(l)
	}
	cycle()
	assert.Contains(t, string(s.line), "xxx")
	assert.Positive(t, s.traffic.RelaysSent)
}
