package gossiptest

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// singleNodeChecks returns the checks that give events to one node of a protocol, and inspect its actions.
func singleNodeChecks(row gossip.ProtocolInfo) []check {
	// A user's protocol is exempt. These checks test the core, or conventions that the public package gossip/protocol
	// does not require.
	if row.IsAdded {
		return nil
	}
	return []check{
		{"outdated timers", checkOutdatedTimers, once, allVariants},
		{"foreign kinds", checkForeignKinds, once, allVariants},
		{"contacts", checkContacts, once, allVariants},
		{"drained link", checkDrainedLink, once, onlyDefaults},
		{"no pairing", checkNoPairing, once, onlyDefaults},
	}
}

// startSingleNode returns a node that has had its first events.
func startSingleNode(t testing.TB, protocol *gossip.Protocol, peers ...gossip.NodeID) *SingleNode {
	node := NewSingleNode(t, protocol, peers...)
	if protocol.HasMembership() {
		node.Do(gossip.Event{Kind: gossip.Join})
	}
	node.Do(gossip.Event{Kind: gossip.Start})
	return node
}

// checkOutdatedTimers fires all timers three times at the same moment. By the third time no timer can be due, so the
// node must send nothing.
func checkOutdatedTimers(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	node := startSingleNode(t, protocol, 2)
	node.Publish("x")
	node.Now += 2 * time.Minute

	const lastRound = 2
	for round := range lastRound + 1 {
		// Fire the timers that the node has set, including those of the core, and then every timer number that a
		// protocol may use. These are the numbers below FirstMembershipTimer.
		timers := slices.Sorted(maps.Keys(node.dueAt))
		for timer := range gossip.FirstMembershipTimer {
			timers = append(timers, timer)
		}

		for _, timer := range timers {
			sent := node.Fire(timer)
			if round == lastRound && len(sent) > 0 {
				t.Fatalf("the node sends a packet of kind %s when timer %d fires without being due: "+
					"TimerFired must check Alarm.Due", sent[0].Packet.Kind, timer)
			}
		}
	}
}

// foreignPackets returns a packet of an unknown kind for each content that a protocol may use.
func foreignPackets() (packets []gossip.Packet) {
	notices := []gossip.Notice{{Key: gossip.Key{Origin: 2, Time: int64(startTime)}, Value: 1}}
	mass := gossip.SumWeight{Sum: 2, Weight: 1}
	byContent := []gossip.Packet{
		gossip.SignalContent:    {},
		gossip.NoticesContent:   {Control: &gossip.Control{Notices: notices}},
		gossip.BodyContent:      {Control: &gossip.Control{Body: "foreign"}},
		gossip.SumWeightContent: {SumWeight: mass},
		gossip.ValueContent:     {SumWeight: mass},
	}

	for content, p := range byContent {
		p.Kind = &gossip.PacketKind{Name: "foreign", Verb: "/FOREIGN", Content: gossip.Content(content)}
		packets = append(packets, p)
	}
	return packets
}

// checkForeignKinds checks that a node ignores the packets of other protocols. A protocol that is not Reliable must
// also ignore a Poke, the request for a reconciliation.
func checkForeignKinds(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	packets := foreignPackets()
	if !protocol.Info().Reliable {
		packets = append(packets, gossip.Packet{Kind: gossip.Poke})
	}
	for _, p := range packets {
		RequireIgnored(t, protocol, p)
	}
}

// RequireIgnored checks that a packet from a peer causes no action at a new node, and does not change its mass.
func RequireIgnored(t testing.TB, protocol *gossip.Protocol, p gossip.Packet) {
	t.Helper()
	node := startSingleNode(t, protocol, 2, 3)
	mass := node.SumWeight()
	require.NoError(t, node.Check(2, p))
	actions := MustStep(node.Node, node.Now, gossip.Event{Kind: gossip.Receive, Peer: 2, Packet: &p}, nil)
	require.True(t, len(actions) == 0 && node.SumWeight() == mass, "%s reacts to a packet of kind %s",
		protocol.Info().Name, p.Kind)
}

// checkContacts checks that Protocol.ContactsPeers is true exactly if CountContacts finds that a node contacts peers.
func checkContacts(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	assert.Equal(t, protocol.ContactsPeers(), CountContacts(t, protocol) > 0, "a protocol must choose peers "+
		"with Env.Contacts if, and only if, it is Periodic; connection limits need that")
}

// CountContacts returns how often a node calls ArenaConfig.AcceptsContact. The node gets a message from a
// client and one from a peer, and then up to ten timers fire.
func CountContacts(t testing.TB, protocol *gossip.Protocol) (contacts int) {
	t.Helper()
	acceptsContact := func(gossip.NodeID) bool {
		contacts++
		return true
	}
	config := gossip.ArenaConfig{Protocol: protocol, Rand: NewRand(), AcceptsContact: acceptsContact}
	arena, err := gossip.NewArena(config)
	require.NoError(t, err)
	node := new(gossip.Node)
	require.NoError(t, arena.Init(node, gossip.NodeConfig{ID: 1, Peers: &gossip.PeerList{2, 3, 4}}))

	// The events happen at 0, 1 and 2 ns. Their actions accumulate.
	actions := MustStep(node, 0, gossip.Event{Kind: gossip.Start}, nil)
	actions = MustStep(node, 1, gossip.Event{Kind: gossip.Publish, Relays: 1, Text: "b"}, actions)
	if protocol.Info().SpreadsMessages() {
		relay := MessagePacket(gossip.Relay, "a", 5, 2)
		actions = MustStep(node, 2, gossip.Event{Kind: gossip.Receive, Peer: 2, Packet: &relay}, actions)
	}

	// The actions serve as a queue: each round fires the first timer in it, and appends the resulting actions.
	now := time.Duration(2)
	for range 10 {
		i := slices.IndexFunc(actions, func(a gossip.Action) bool { return a.Kind == gossip.SetTimer })
		if i < 0 {
			break
		}
		now = max(now, actions[i].At)
		fired := gossip.Event{Kind: gossip.TimerFired, Timer: actions[i].Timer}
		actions = MustStep(node, now, fired, actions[i+1:])
	}
	return contacts
}

// checkDrainedLink checks how a node reacts to LinkDrained, which reports that packets on a link were dropped.
func checkDrainedLink(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	node := startSingleNode(t, protocol, 2, 3)
	sent := node.Do(gossip.Event{Kind: gossip.LinkDrained, Peer: 3})
	if protocol.Info().Reliable {
		assert.Equal(t, []gossip.NodeID{3}, Receivers(sent, gossip.Poke), "the peer must be asked to reconcile")
	} else {
		assert.Empty(t, sent, "only a Reliable protocol repairs dropped packets")
	}
}

// checkNoPairing checks that a node ignores ExchangeWith if its protocol does not let the driver pair nodes.
func checkNoPairing(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	node := startSingleNode(t, protocol, 2)
	actions := MustStep(node.Node, node.Now, gossip.Event{Kind: gossip.ExchangeWith, Peer: 2}, nil)
	assert.Empty(t, actions, "ExchangeWith must do nothing without a Pairing")
}
