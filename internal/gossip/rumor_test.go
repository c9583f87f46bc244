package gossip

import (
	"math"
	"testing"
	"time"

	"gossip/internal/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestLongCoinWithOneSideIsTheCounterOfOne: with k=1, both end after the first useless contact.
func TestLongCoinWithOneSideIsTheCounterOfOne(t *testing.T) {
	testenv.Long(t)
	params := map[string]string{"mode": "push", "feedback": "true", "stop": "coin", "k": "1"}
	s, m, _ := epidemics(t, 1000, 100, params)
	assert.InDelta(t, .1747, s.mean, 5*s.stderr)
	assert.InDelta(t, 1.744, m.mean, 5*m.stderr)
	params["k"] = "2"
	more, _, _ := epidemics(t, 1000, 100, params)
	assert.Less(t, more.mean, s.mean/2)
}

func TestLongPushResidueIsExponentialInTraffic(t *testing.T) {
	testenv.Long(t)
	for _, k := range []string{"1", "2", "3"} {
		s, m, _ := epidemics(t, 1000, 60, map[string]string{"k": k})
		assert.InDelta(t, math.Exp(-m.mean), s.mean, 5*s.stderr+.05*s.mean, "s = e^-m for push, k=%s", k)
	}
}

func TestFanoutContactsSoManyPeersACycle(t *testing.T) {
	r := newRounds(t, 100, 1, map[string]string{"fanout": "4", "stop": "never"})
	r.publish()
	for range 4 {
		infective, before := r.hot(), r.relays
		r.next()
		assert.Equal(t, 4*infective, r.relays-before)
	}
	assert.Greater(t, r.hot(), 40)
}

func TestFanoutBeyondThePeersContactsAllOfThem(t *testing.T) {
	r := newRounds(t, 5, 1, map[string]string{"fanout": "1024"})
	r.publish()
	r.next()
	assert.Equal(t, 4, r.relays)
	assert.Zero(t, r.result().residue)
}

// TestHeardStopsAfterReceivingKTimes: many course projects use this rule. A node that received the message k
// times stops sending it. The last nodes never receive it so often.
func TestHeardStopsAfterReceivingKTimes(t *testing.T) {
	r := newRounds(t, 200, 3, map[string]string{"stop": "heard", "k": "5"})
	key := r.publish()
	for range 100 {
		r.next()
	}
	assert.Zero(t, r.result().residue)
	var received []int
	for _, n := range r.nodes {
		i, known := n.Store().Find(key)
		require.True(t, known)
		heard := len(n.Store().At(i).Arrivals)
		received = append(received, heard)
		if n.ID() == key.Origin {
			heard-- // its own
		}
		_, hot := n.protocol.(*rumor).find(i)
		assert.Equal(t, heard < 5, hot, "node %d heard it %d times", n.ID(), heard)
	}
	assert.Equal(t, 1+r.relays, sum(received), "every relay arrived, and one arrival is the origin's own")
}

func sum(values []int) int {
	total := 0
	for _, v := range values {
		total += v
	}
	return total
}

func TestNeverStopsNever(t *testing.T) {
	r := newRounds(t, 20, 1, map[string]string{"stop": "never"})
	r.publish()
	for range 300 {
		r.next()
	}
	assert.Equal(t, 20, r.hot())
}

// TestBlindCounterSendsKTimes: without feedback every cycle counts, so a node sends exactly k times.
func TestBlindCounterSendsKTimes(t *testing.T) {
	r := newRounds(t, 1000, 1, map[string]string{"feedback": "false", "stop": "counter", "k": "3"})
	e := r.spread(1000)
	assert.InDelta(t, 3*(1-e.residue), e.traffic, 1e-9)
	assert.Empty(t, r.inFlight[2], "nobody answers")
}

func TestBlindAsksForNoFeedback(t *testing.T) {
	for _, params := range []map[string]string{
		{"feedback": "false"}, {"stop": "heard", "k": "3"}, {"stop": "never"},
	} {
		r := newRounds(t, 10, 1, params)
		r.publish()
		r.next()
		r.step(1, Event{Kind: Receive, Peer: 1, Packet: new(r.nodes[0].packetFor(Relay, 0))})
		assert.Empty(t, r.inFlight[2], "%v", params)
	}
}

// TestCopiesOfOneCycleAreAllNeeded: cycles begin at a random time. All copies that arrive in the same cycle
// as the first one are needed. Copies in later cycles are useless.
func TestCopiesOfOneCycleAreAllNeeded(t *testing.T) {
	const interval = 50 * time.Millisecond
	for phase := time.Duration(0); phase < interval; phase += time.Millisecond {
		n := loneNode(t, "rumor", map[string]string{"interval": "50ms", "jitter": "0"}, 2, 3)
		n.now += phase
		needed := func(from NodeID) bool {
			answers := n.get(from, Packet{Kind: Relay, Relays: 1, Path: NewPath([]NodeID{9, from}),
				Message: &Message{Key: Key{9, 1024}, Text: "x"}})
			require.Len(t, answers, 1)
			return answers[0].Packet.Control.Notices[0].Value == 1
		}
		require.True(t, needed(2), "the first copy")
		n.now += 2 * time.Millisecond
		require.True(t, needed(3), "2 ms later, first copy at %v of an interval of the wall clock", phase)
		n.now = n.due[0]
		n.do(Event{Kind: TimerFired, Timer: timerCycle})
		require.False(t, needed(3), "in the next cycle")
	}
}

// TestLateAnswersBringFewCopies: nodes used to send a message in each cycle until feedback came. In a busy
// network feedback takes long, so that made it still busier.
func TestLateAnswersBringFewCopies(t *testing.T) {
	d := newDriverOf(t, 1, "rumor", map[string]string{"interval": "10ms", "stop": "counter", "k": "1"},
		[][2]NodeID{{1, 2}})
	d.publish(1, "x", 1)
	l := newLag(d, time.Second)
	l.pass(1900 * time.Millisecond)
	assert.InDelta(t, 2*(lateCycles+5), d.sent[Relay], 3,
		"in the first cycles, then after 8, 16, 32, 64 and 128, by either node")
	l.pass(10 * time.Second)
	assert.Less(t, d.sent[Relay], 40, "an answer ends it")
}
