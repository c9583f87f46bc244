package gossiptest

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// CheckWithoutMessages is like CheckProtocol, for a user's protocol that keeps its data in its own packets. The nodes
// go through the same faults, and clients still publish messages, but the protocol must not spread these.
func CheckWithoutMessages(t *testing.T, row gossip.ProtocolInfo, variants ...string) {
	t.Helper()
	require.False(t, row.Reliable, "a Reliable protocol spreads messages: test it with protocoltest.Check")

	s := baseSuite(row)
	s.checks = slices.Concat(ownPacketChecks(), s.checks)
	s.addVariants([]string{lingerVariant})
	s.addVariants(variants)
	s.run(t)
}

// ownPacketChecks returns the checks that replace spreadingChecks for a protocol that spreads no messages.
func ownPacketChecks() []check {
	return []check{
		{"own packets", checkOwnPackets, manySeeds(), allVariants},
		{"lossy links", checkLossyLinks, manySeeds(), allVariants},
		{"reliable links", checkReliableLinks, manySeeds(), allVariants},
		{"endless", checkEndless, once, allVariants},
	}
}

// checkOwnPackets checks that the nodes send packets of the protocol's kinds, because the other checks would pass for
// nodes that do nothing. It also checks that they spread no message, which would need the spreadingChecks.
func checkOwnPackets(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.publishAt(s.drawNode())

	isOwn := func(e example) bool { return slices.Contains(protocol.Info().Packets, e.kind) }
	hasSent := s.ElapseUntil(func() bool { return slices.ContainsFunc(s.codec.examples, isOwn) })
	s.Elapse(10 * max(time.Second, protocol.MaxInterval()))

	hasPayload := func(e example) bool {
		return e.kind == gossip.Relay || e.kind == gossip.Repair || e.kind.CarriesPart()
	}
	require.False(t, slices.ContainsFunc(s.codec.examples, hasPayload),
		"the protocol spreads messages: test it with protocoltest.Check")
	require.True(t, hasSent, "no node sends a packet of Protocol.Kinds: a node may have no peer yet in Start, "+
		"so send in TimerFired or LinkChanged too")
	s.requireSafety()
}
