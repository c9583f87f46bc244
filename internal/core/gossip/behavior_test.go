package gossip_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/test/gossiptest"
	"gossip/protocol"
)

// recorder is a protocol that records the timers and link changes that reach it.
type recorder struct {
	protocol.Base
	alarm   gossip.Alarm
	timers  []gossip.Timer
	changes []protocol.LinkChange
}

const highestProtocolTimer = gossip.FirstMembershipTimer - 1

func (r *recorder) Start(e protocol.Env) { r.alarm.Set(e, highestProtocolTimer, e.Now()+time.Second) }

func (r *recorder) TimerFired(_ protocol.Env, timer gossip.Timer) { r.timers = append(r.timers, timer) }

func (r *recorder) LinkChanged(_ protocol.Env, _ gossip.NodeID, change protocol.LinkChange) {
	r.changes = append(r.changes, change)
}

// memberRecorder is a membership that records the timers and failed links that reach it. It has no other
// methods than those that these tests call.
type memberRecorder struct {
	gossip.Membership
	timers []gossip.Timer
	failed []gossip.NodeID
}

func (m *memberRecorder) TimerFired(_ gossip.MemberEnv, timer gossip.Timer) {
	m.timers = append(m.timers, timer)
}

func (m *memberRecorder) LinkFailed(_ gossip.MemberEnv, id gossip.NodeID) {
	m.failed = append(m.failed, id)
}

// newRecordingNode returns a node with a recorder, over a membership unless that is nil.
func newRecordingNode(t *testing.T, membership *memberRecorder) (*gossiptest.SingleNode, *recorder) {
	behavior := new(recorder)
	row := gossiptest.Row(protocol.Protocol{Name: "recorder", New: func() protocol.Behavior { return behavior }})
	var below gossip.MembershipInfo
	if membership != nil {
		below.Prepare = func(param.Values) (gossip.MembershipSetup, error) {
			create := func(gossip.Peers) gossip.Membership { return membership }
			return gossip.MembershipSetup{New: create, Period: time.Second}, nil
		}
	}
	return gossiptest.NewSingleNode(t, gossiptest.NewProtocolOver(t, below, row, ""), 2), behavior
}

func TestEachTimerReachesItsOwner(t *testing.T) {
	membership := new(memberRecorder)
	node, behavior := newRecordingNode(t, membership)
	node.Do(gossip.Event{Kind: gossip.Start})
	node.Elapse(2 * time.Second)
	assert.Equal(t, []gossip.Timer{highestProtocolTimer}, behavior.timers)
	for _, timer := range []gossip.Timer{
		0, gossip.FirstMembershipTimer, gossip.FirstCoreTimer - 1, gossip.FirstCoreTimer, math.MaxUint8,
	} {
		node.Fire(timer)
	}
	assert.Equal(t, []gossip.Timer{highestProtocolTimer, 0}, behavior.timers)
	assert.Equal(t, []gossip.Timer{gossip.FirstMembershipTimer, gossip.FirstCoreTimer - 1}, membership.timers)
}

func TestWithoutAMembershipItsTimersReachNobody(t *testing.T) {
	node, behavior := newRecordingNode(t, nil)
	assert.Empty(t, node.Fire(gossip.FirstMembershipTimer))
	assert.Empty(t, behavior.timers)
}

func TestOnlyWithAMembershipALostLinkIsReset(t *testing.T) {
	node, behavior := newRecordingNode(t, nil)
	node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 2})
	node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})
	assert.Equal(t, []protocol.LinkChange{protocol.WentDown, protocol.WentUp}, behavior.changes)

	membership := new(memberRecorder)
	node, behavior = newRecordingNode(t, membership)
	node.Do(gossip.Event{Kind: gossip.LinkDown, Peer: 2})
	assert.Equal(t, []gossip.NodeID{2}, membership.failed)
	assert.Equal(t, []protocol.LinkChange{protocol.WasReset}, behavior.changes)
}

// unanswered stays active, as if it waited for acknowledgments. It has no value of the metric "part".
type unanswered struct{ protocol.Base }

func (unanswered) Active(protocol.Env) bool { return true }

func (unanswered) Measure(_ protocol.Oracle, metric string) float64 {
	return map[string]float64{"part": math.NaN(), "whole": 2}[metric]
}

func newUnansweredNode(t *testing.T) *gossiptest.SingleNode {
	row := gossiptest.Row(protocol.Protocol{
		Name: "mine", Reliable: true, New: func() protocol.Behavior { return unanswered{} },
		Metrics: []protocol.Metric{{Name: "part"}, {Name: "whole"}, {Name: "share", Ratio: [2]string{"part", "whole"}}},
	})
	return gossiptest.NewSingleNode(t, gossiptest.NewProtocol(t, row, ""), 2)
}

func TestADropperOfAReliableProtocolKeepsNoRunGoing(t *testing.T) {
	node := newUnansweredNode(t)
	node.Receive(2, gossiptest.MessagePacket(gossip.Relay, "x", 1, 2))
	assert.True(t, node.Active())
	node.Do(gossip.Event{Kind: gossip.SetConduct, Conduct: gossip.Drops})
	assert.False(t, node.Active())
}

func TestARatioWithoutADividendHasNoValue(t *testing.T) {
	assert.Equal(t, map[string]float64{"mine_whole": 2}, newUnansweredNode(t).Measurements())
}
