package catalog

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

func TestNamesAreUnique(t *testing.T) {
	var names []string
	for _, row := range Protocols() {
		names = append(names, row.Name)
	}
	for _, row := range Memberships() {
		names = append(names, row.Name)
	}
	for i, name := range names {
		assert.NotContains(t, names[:i], name, "two rows have the same name")
	}
}

// A node has the kinds of one protocol and one membership, and tells them apart by their verbs.
func TestProtocolsAndMembershipsShareNoVerb(t *testing.T) {
	for _, a := range PacketKinds() {
		for _, b := range PacketKinds() {
			if a.OfMembership() && !b.OfMembership() {
				assert.NotEqual(t, a.Verb, b.Verb, "change the Verb of %s or of %s", a, b)
			}
		}
	}
}

// TestProtocolsIgnoreTheKindsOfOthers uses the real kinds. The conformance suite uses invented ones, which
// also cover bodies.
func TestProtocolsIgnoreTheKindsOfOthers(t *testing.T) {
	for _, row := range Protocols() {
		protocol, err := NewProtocol(row.Name, nil)
		require.NoError(t, err)
		for _, other := range Protocols() {
			for _, kind := range other.Packets {
				if kind.Parse == nil && !slices.Contains(row.Packets, kind) {
					gossiptest.RequireIgnored(t, protocol, gossip.Packet{
						Kind: kind, Control: new(gossip.Control), SumWeight: gossip.SumWeight{Sum: 2, Weight: 1},
					})
				}
			}
		}
	}
}

// TestGoalsAndActivity keeps a weaker goal from going unnoticed: the conformance suite would only check less. A
// new protocol needs no entry.
func TestGoalsAndActivity(t *testing.T) {
	for name, want := range map[string]struct {
		goal                           gossip.ProtocolGoal
		isActive, isActiveWithAMessage bool
	}{
		"flood":       {goal: gossip.Reliable},
		"dedup":       {goal: gossip.Reliable},
		"plumtree":    {goal: gossip.Reliable},
		"rumor":       {goal: gossip.BestEffort, isActiveWithAMessage: true},
		"antientropy": {goal: gossip.Reliable, isActive: true, isActiveWithAMessage: true},
		"hybrid":      {goal: gossip.Reliable, isActive: true, isActiveWithAMessage: true},
		"serf":        {goal: gossip.Reliable, isActive: true, isActiveWithAMessage: true},
		"bimodal":     {goal: gossip.BestEffort},
		"pushsum":     {goal: gossip.Aggregation, isActive: true, isActiveWithAMessage: true},
		"median":      {goal: gossip.Aggregation, isActive: true, isActiveWithAMessage: true},
		"averaging":   {goal: gossip.Aggregation, isActive: true, isActiveWithAMessage: true},
	} {
		protocol, err := NewProtocol(name, nil)
		require.NoError(t, err)
		assert.Equal(t, want.goal, protocol.Info().Goal, name)
		node := gossiptest.NewSingleNode(t, protocol, 2, 3)
		assert.Equal(t, want.isActive, node.Active(), name)
		node.Publish("x")
		assert.Equal(t, want.isActiveWithAMessage, node.Active(), "%s with a message", name)
	}
}
