package gossiptest

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/protocol/aggregate"
	"gossip/internal/plugin/protocol/epidemic"
	"gossip/protocol"
)

// defective is an announcer of which a test replaces some methods.
type defective struct {
	*announcer
	defects
}

// defects has functions that run in place of the methods of an announcer, unless they are nil.
type defects struct {
	published  func(a *announcer, e protocol.Env, i int)
	receive    func(a *announcer, e protocol.Env, from gossip.NodeID, p protocol.Packet)
	timerFired func(a *announcer, e protocol.Env)
	parse      func(text []byte) (any, error) // of announcements
}

func (d defective) Delivered(e protocol.Env, from gossip.NodeID, i int) {
	if d.published == nil || from != 0 {
		d.announcer.Delivered(e, from, i)
	} else {
		d.published(d.announcer, e, i)
	}
}

func (d defective) Receive(e protocol.Env, from gossip.NodeID, p protocol.Packet) {
	if d.receive == nil {
		d.announcer.Receive(e, from, p)
	} else {
		d.receive(d.announcer, e, from, p)
	}
}

func (d defective) TimerFired(e protocol.Env, _ gossip.Timer) {
	if d.timerFired != nil {
		d.timerFired(d.announcer, e)
	}
}

func requireRejected(t *testing.T, checkName, want string, d defects) {
	t.Helper()
	row := announcerRow(func(a *announcer) protocol.Behavior { return defective{a, d} })
	if d.parse != nil {
		row.Packets[0].Parse = d.parse
	}
	require.Contains(t, failuresOf(t, protocolSuite(row, nil), checkName), want)
}

func TestLostMessagesAreNoticed(t *testing.T) {
	requireRejected(t, "no faults", "no message reaches a second node", defects{
		published: func(*announcer, protocol.Env, int) {},
	})
	dropsSome := defects{published: func(a *announcer, e protocol.Env, i int) {
		if e.Rand().IntN(2) == 0 {
			a.Delivered(e, 0, i)
		}
	}}
	requireRejected(t, "no faults", "is not Reliable", dropsSome)
}

func TestDefectiveBodiesAreNoticed(t *testing.T) {
	announcing := func(body keyBody) defects {
		return defects{published: func(a *announcer, e protocol.Env, _ int) {
			announceToPeers(e, body, 0)
		}}
	}
	requireRejected(t, "no faults", "not one line of valid UTF-8", announcing(keyBody{text: "1@2\n"}))
	requireRejected(t, "no faults", "not one line of valid UTF-8", announcing(keyBody{text: "1@2\xff"}))
	requireRejected(t, "no faults", "the receiver refuses the packet", announcing(keyBody{text: "no key"}))
	requireRejected(t, "no faults", "when it is parsed and written again", defects{
		parse: func([]byte) (any, error) { return keyBody{}, nil },
	})
}

// A simulation passes on all fields of a body, and real nodes only those that it encodes.
func TestFieldsThatAreNotEncodedAreNoticed(t *testing.T) {
	requireRejected(t, "determinism", "through the wire format", defects{
		published: func(a *announcer, e protocol.Env, i int) {
			announceToPeers(e, keyBody{Key: e.Message(i).Key, isMarked: true}, 0)
		},
		receive: func(a *announcer, e protocol.Env, from gossip.NodeID, p protocol.Packet) {
			if p.Kind != announce || p.Body.(keyBody).isMarked {
				a.Receive(e, from, p)
			}
		},
	})
}

func TestPanicsOnBadInputAreNoticed(t *testing.T) {
	requireRejected(t, "bad input", "panic: runtime error: slice bounds", defects{
		parse: func(text []byte) (any, error) {
			_ = text[:bytes.IndexByte(text, '@')]
			var k keyBody
			err := k.UnmarshalText(text)
			return k, err
		},
	})
	requireRejected(t, "bad input", "panic: runtime error: index out of range", defects{
		receive: func(a *announcer, e protocol.Env, from gossip.NodeID, p protocol.Packet) {
			peers := gossip.PeerIDs(e.Peers())
			_ = peers[slices.Index(peers, int(from))] // it takes each sender for a peer
			a.Receive(e, from, p)
		},
	})
}

func TestSharedMutableStateIsNoticed(t *testing.T) {
	calls := 0
	requireRejected(t, "determinism", "two runs with the same seed differ", defects{
		published: func(a *announcer, e protocol.Env, _ int) {
			calls++
			announceToPeers(e, keyBody{Key: gossip.Key{Origin: 1, Time: int64(calls)}}, 0)
		},
	})
}

func TestDefectiveTimersAreNoticed(t *testing.T) {
	relayAll := func(_ *announcer, e protocol.Env) { e.Flood(0, 0) }
	requireRejected(t, "outdated timers", "must check Alarm.Due", defects{timerFired: relayAll})

	repeating := func(next func(e protocol.Env) time.Duration) defects {
		return defects{
			published: func(_ *announcer, e protocol.Env, _ int) { new(gossip.Alarm).Set(e, 0, next(e)) },
			timerFired: func(a *announcer, e protocol.Env) {
				new(gossip.Alarm).Set(e, 0, next(e))
				if next(e) > e.Now() {
					relayAll(a, e)
				}
			},
		}
	}
	requireRejected(t, "endless", "set Setup.Endless",
		repeating(func(e protocol.Env) time.Duration { return e.Now() + time.Minute }))
	requireRejected(t, "endless", "to a time that has passed",
		repeating(func(protocol.Env) time.Duration { return time.Minute }))
}

func TestUnaccountedMassIsNoticed(t *testing.T) {
	row := aggregate.PushSum
	row.Prepare = func(v protocol.Values) (protocol.Setup, error) {
		setup, err := aggregate.PushSum.Prepare(v)
		create := setup.New
		setup.New = func() protocol.Behavior {
			b := create()
			return massLoser{b, b.(gossip.Aggregator)}
		}
		return setup, err
	}
	require.Contains(t, failuresOf(t, protocolSuite(row, nil), "mass"), "has changed the total mass")
}

// massLoser is an aggregation that ignores the mass that it receives.
type massLoser struct {
	protocol.Behavior
	gossip.Aggregator
}

func (massLoser) Receive(protocol.Env, gossip.NodeID, protocol.Packet) {}

// neverJoined is a membership that never finishes joining.
type neverJoined struct{ *greeter }

func (neverJoined) Joined() bool { return false }

// forgetful is a membership that drops all members when a link fails, and never finds others.
type forgetful struct{ *greeter }

func (forgetful) TimerFired(gossip.MemberEnv, gossip.Timer) {}

func (forgetful) Receive(gossip.MemberEnv, gossip.NodeID, *gossip.Packet) {}

func (f forgetful) LinkFailed(gossip.MemberEnv, gossip.NodeID) { f.PeerList = nil }

func TestDefectiveMembershipsAreRejected(t *testing.T) {
	failures := func(row gossip.MembershipInfo, checkName string) string {
		return failuresOf(t, membershipSuite(row, epidemic.AntiEntropy, nil), checkName)
	}
	row := greeterRow(func(g *greeter) gossip.Membership { return neverJoined{g} })
	assert.Contains(t, failures(row, "joins and departures"), "has not joined")
	row = greeterRow(func(g *greeter) gossip.Membership { return forgetful{g} })
	assert.Contains(t, failures(row, "faults"), "without faults")

	row = greeterRow(nil)
	row.Packets[0].Content = gossip.BodyContent
	assert.Contains(t, failures(row, "row"), "set the Content of hello to MembersContent")

	row = greeterRow(nil)
	setup, err := row.Setup(nil)
	require.NoError(t, err)
	row.Prepare = func(param.Values) (gossip.MembershipSetup, error) { return setup, nil }
	setup.StandingLinks = true // but a greeter keeps dead peers
	assert.Contains(t, failures(row, "joins and departures"), "StandingLinks promises mutual peers")
	setup.Period = 0
	assert.Contains(t, failures(row, "setup"), "must set MembershipSetup.Period")
}
