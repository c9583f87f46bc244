package node

import (
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/test/overlays"
)

// seededDriver returns the driver of a node that does not run. Its clock stands at 0.
func seededDriver(t *testing.T, seed uint64, id int) *driver {
	cfg := testConfig()
	cfg.ID, cfg.Seed, cfg.Log = id, seed, slog.New(slog.DiscardHandler)
	d := must(newDriver(cfg))(t)
	d.clock.now = 0
	d.processing.alarm = time.NewTimer(time.Hour)
	return d
}

// newOnlyPeer replaces the peers of a node with a new entry that has a new link.
func newOnlyPeer(d *driver, id gossip.NodeID, c wire.Conditions) *peer {
	p := &peer{id: id, link: newLink(id, nil, nil)}
	p.setConditions(c)
	d.peers = peerList{p}
	return p
}

// relayOver sends one relay over a new link with the given conditions, and returns the link.
func relayOver(d *driver, to gossip.NodeID, c wire.Conditions) *link {
	p := newOnlyPeer(d, to, c)
	d.line = []byte("x")
	d.carry(p, &gossip.Packet{Kind: gossip.Relay}, gossip.Ordinary, d.cfg.OutboxLimit)
	return p.link
}

// linkOutcomes has a function for each random property of a link. Each call returns the next outcome.
var linkOutcomes = map[string]func(*driver, gossip.NodeID) any{
	"loss": func(d *driver, id gossip.NodeID) any {
		return relayOver(d, id, wire.Conditions{Loss: 0.5}).out.isEmpty()
	},
	"latency": func(d *driver, id gossip.NodeID) any {
		return relayOver(d, id, wire.Conditions{Latency: "1ms..9ms"}).sentAt
	},
	"processing": func(d *driver, id gossip.NodeID) any {
		l := newOnlyPeer(d, id, wire.Conditions{Processing: "1ms..9ms"}).link
		d.startProcessing(l, nil, relayFrom(id, "x", 1))
		return l.processedAt
	},
	"redial": func(d *driver, id gossip.NodeID) any { return d.drawRedialPause(id, time.Second) },
}

func TestTheSeedAndTheIDsDecideWhatALinkDoes(t *testing.T) {
	t.Parallel()
	for name, next := range linkOutcomes {
		t.Run(name, func(t *testing.T) {
			outcomes := func(seed uint64, node int, peer gossip.NodeID) (all []any) {
				d := seededDriver(t, seed, node)
				for range 64 {
					all = append(all, next(d, peer))
				}
				return all
			}

			first := outcomes(7, 4, 1)
			assert.Equal(t, first, outcomes(7, 4, 1))
			assert.NotEqual(t, first, outcomes(8, 4, 1), "another seed")
			assert.NotEqual(t, first, outcomes(7, 5, 1), "another node")
			assert.NotEqual(t, first, outcomes(7, 4, 2), "another peer")
			assert.NotEqual(t, first[:32], first[32:], "a new entry of the peer continues the stream")
			assert.NotEqual(t, outcomes(0, 4, 1), outcomes(0, 4, 1), "0 is a random seed")
		})
	}
}

func TestALinkDoesNotDependOnOtherDraws(t *testing.T) {
	t.Parallel()
	for name, next := range linkOutcomes {
		quiet, busy := seededDriver(t, 7, 4), seededDriver(t, 7, 4)
		for range 64 {
			next(busy, 2)
			busy.core.Rand().Uint64()
			require.Equal(t, next(quiet, 1), next(busy, 1), name)
		}
	}
}

func TestTheProtocolDoesNotDependOnTheDrawsOfLinks(t *testing.T) {
	t.Parallel()
	quiet, busy := seededDriver(t, 7, 4), seededDriver(t, 7, 4)
	for name, next := range linkOutcomes {
		next(busy, 1)
		assert.Equal(t, quiet.core.Rand().Uint64(), busy.core.Rand().Uint64(), name)
	}
}

func TestTheSameSeedChoosesTheSameKeepers(t *testing.T) {
	t.Parallel()
	keepers := func(d *driver) (ids []gossip.NodeID) {
		for _, p := range d.keepers() {
			ids = append(ids, p.id)
		}
		return ids
	}

	newMember := func() *driver {
		d := driverWith(t, overlays.Cyclon, "rumor")
		const answer = `/XANSWER:[0] [{"ID":3},{"ID":4},{"ID":5},{"ID":6},{"ID":7}]`
		require.NoError(t, d.receiveDatagramBody(2, []byte("/AT:\n"+answer+"\n")))
		return d
	}

	d := newMember()
	first := keepers(d)
	assert.Equal(t, first, keepers(newMember()))
	assert.NotEqual(t, first, keepers(d), "each message gets new keepers")
}
