package node

import (
	"log/slog"
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/internal/test/overlays"
	"gossip/protocol"
)

// driverWith returns the driver of node 1 with a user's membership. Its contact is node 2, and its links never come up.
func driverWith(t *testing.T, membership protocol.Protocol, protocolName string) *driver {
	selection := gossip.Selection{
		Protocol:   must(catalog.LookupProtocol(protocolName))(t),
		Membership: must(declare.AddedMembership(membership))(t),
	}
	cfg := testConfig()
	cfg.ID, cfg.Addr, cfg.MaxNodes, cfg.Log = 1, "127.0.0.1:1", 9, slog.New(slog.DiscardHandler)
	cfg.Protocol = must(gossip.NewProtocol(selection))(t)

	d := must(newDriver(cfg))(t)
	d.alarm, d.overlay.dial = time.NewTimer(time.Hour), func(*link, string) {}
	d.join([]wire.Peer{{ID: 2, Addr: "127.0.0.1:2"}})
	return d
}

func TestAddressesTravelWithBodies(t *testing.T) {
	t.Parallel()
	d := driverWith(t, overlays.Mutual, "dedup")
	const datagram = "/AT:3=127.0.0.1:3 4=127.0.0.1:4\n/XREFUSE:[0] [4,5]\n"
	require.NoError(t, d.receiveDatagramBody(3, []byte(datagram)))
	d.sweep() // none of the nodes is in the view

	p := must(d.parser.Line([]byte("/XSAMPLE:[0] [5,4,0,1,3,4,2]")))(t)
	assert.Equal(t, "/AT:1=127.0.0.1:1 2=127.0.0.1:2 3=127.0.0.1:3 4=127.0.0.1:4\n", string(d.appendAddresses(nil, &p)),
		"each known address comes once; node 3 had not heard of node 5")
}

func TestBodiesNameOnlyNodesOfTheNetwork(t *testing.T) {
	t.Parallel()
	d := driverWith(t, overlays.Cyclon, "rumor")
	err := d.receiveDatagramBody(2, []byte("/AT:\n/XANSWER:[0] [{\"ID\":3},{\"ID\":10}]\n"))
	assert.EqualError(t, err, "the body of /XANSWER names node 10, but the largest ID is 9")
	assert.Equal(t, []int{2}, gossip.PeerIDs(d.core.Peers()))

	assert.NoError(t, d.receiveDatagramBody(2, []byte("/AT:\n/XANSWER:[0] [{\"ID\":9}]\n")))
	assert.Equal(t, []int{2, 9}, gossip.PeerIDs(d.core.Peers()))
}

// timerless is a membership that does nothing.
type timerless struct{ protocol.Base }

func (timerless) View() []protocol.NodeID { return nil }

func TestSweepsNeedNoTimerOfTheMembership(t *testing.T) {
	t.Parallel()
	d := driverWith(t, protocol.Protocol{Name: "none", New: func() protocol.Behavior { return timerless{} }}, "dedup")
	for range 2 {
		at, isSet := d.timers.Next()
		require.True(t, isSet)
		d.clock.now = at
		d.fireTimers()
		assert.Greater(t, d.overlay.nextSweep, at)
	}
}

// explosive is a body that can be neither sent nor received.
type explosive struct{ Ratio float64 }

func (explosive) Validate() error { panic("no luck") }

func TestPanicsOfBodiesNameTheMembership(t *testing.T) {
	t.Parallel()
	d := driverWith(t, protocol.Protocol{
		Name:  "fragile",
		Kinds: []*protocol.Kind{{Name: "odd", Body: explosive{}}},
		New:   func() protocol.Behavior { return timerless{} },
	}, "dedup")
	assert.PanicsWithError(t, "membership fragile panicked: no luck", func() {
		_ = d.receiveDatagramBody(2, []byte("/AT:\n/XODD:[0] {}\n"))
	})

	kind := d.cfg.Protocol.Membership().Packets[0]
	p := gossip.Packet{Kind: kind, Control: gossip.NewMemberContent(gossip.MemberPacket{})}
	p.Control.Body = explosive{Ratio: math.NaN()}
	const want = "membership fragile sends a packet of kind odd that does not survive the wire: " +
		"json: unsupported value: NaN"
	assert.PanicsWithError(t, want, func() { d.sendOfMembership(2, p) })
}
