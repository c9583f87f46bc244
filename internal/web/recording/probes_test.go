package recording

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

var testDetector = gossip.Detector{
	Probe: &gossip.PacketKind{Name: "probe"}, Answer: &gossip.PacketKind{Name: "answer"},
	Request: &gossip.PacketKind{Name: "request"},
}

func (l *probeLog) note(at int64, kind trace.RecordKind, node, peer gossip.NodeID, packet *gossip.PacketKind) {
	l.add(&trace.ParsedRecord{Kind: kind, Node: node, Peer: peer, Packet: packet}, at)
}

// Node 1 cannot reach node 3, but node 2 can. Node 2 first sends a probe of its own to node 4.
func TestAnIndirectProbeIsFollowedToItsAnswer(t *testing.T) {
	l, d := newProbeLog(testDetector, 500), testDetector
	l.note(0, trace.Sent, 1, 3, d.Probe)
	l.note(0, trace.Lost, 1, 3, d.Probe)
	l.note(500, trace.Sent, 1, 2, d.Request)
	l.note(510, trace.Received, 2, 1, d.Request)
	l.note(510, trace.Sent, 2, 4, d.Probe)
	l.note(510, trace.Sent, 2, 3, d.Probe)
	l.note(510, trace.Doubled, 2, 3, d.Probe)
	l.note(520, trace.Received, 3, 2, d.Probe)
	l.note(520, trace.Sent, 3, 2, d.Answer)
	l.note(525, trace.Received, 3, 2, d.Probe)
	l.note(530, trace.Received, 2, 3, d.Answer)
	l.note(530, trace.Sent, 2, 1, d.Answer)
	l.note(540, trace.Received, 1, 2, d.Answer)
	assert.Equal(t, []*probe{
		{From: 0, To: 2, serial: 1},
		{From: 1, To: 3, Sent: 510, serial: 2},
		{From: 1, To: 2, Sent: 510, Arrived: new(int64(520)), Answered: new(int64(530)), serial: 3,
			Request: &probeRequest{From: 0, Sent: 500, Answered: new(int64(540))}},
	}, l.List)
}

func TestThinningPrefersProbesOfFailedNodes(t *testing.T) {
	l, d := newProbeLog(testDetector, 5), testDetector
	l.note(0, trace.Crashed, 4, 0, nil)
	const periods = 2 * thinEvery
	for i := range int64(periods) {
		at := 10 * i
		l.note(at, trace.Sent, 1, 2, d.Probe)
		l.note(at+1, trace.Received, 2, 1, d.Probe)
		l.note(at+1, trace.Sent, 2, 1, d.Answer)
		l.note(at+2, trace.Received, 1, 2, d.Answer)
		target := gossip.NodeID(3)
		if i%100 == 0 {
			target = 4
		}
		l.note(at+2, trace.Sent, 1, target, d.Probe)
		l.note(at+2, trace.Lost, 1, target, d.Probe)
	}
	sentTo := make(map[int][]int64)
	for _, p := range l.List {
		sentTo[p.To+1] = append(sentTo[p.To+1], p.Sent)
	}
	assert.Equal(t, 2*periods, l.Total)
	assert.Len(t, sentTo[4], periods/100, "all probes of the crashed node")
	assert.InDelta(t, maxTroubledProbes, len(sentTo[3])+len(sentTo[4]), 1)
	require.Greater(t, len(sentTo[2]), maxRoutineProbes/3, "halving a sample leaves about half of the limit")
	assert.LessOrEqual(t, len(sentTo[2]), maxRoutineProbes+1)
	assert.InEpsilon(t, 5*periods, sentTo[2][len(sentTo[2])/2], 0.1, "an even sample")
	assert.Empty(t, l.inFlight)
}

// With a fixed latency of 10 ms, the steps of SWIM have known times.
func TestTheProbesBeforeASuspicion(t *testing.T) {
	r, err := Simulate(t.Context(), designOf(t,
		"num-nodes=8&seed=1&membership=swim&messages=0&latency=10ms&fault=crash 8 at 1s"))
	require.NoError(t, err)
	const ms, crashed = int64(time.Millisecond / time.Microsecond), 7
	m := r.Members
	first := slices.Index(m.What, "suspect")
	accuser, at := m.Node[first], m.At[first]
	require.Len(t, m.By, len(m.Node))
	assert.Equal(t, accuser, m.By[first], "it has concluded that itself")
	assert.Equal(t, accuser, m.By[first+1+slices.Index(m.What[first+1:], "suspect")], "and tells the next one")

	var direct, indirect int
	for _, p := range m.Probes.List {
		switch {
		case p.To == crashed && p.Sent > 1000*ms:
			assert.Nil(t, p.Arrived)
			assert.Nil(t, p.Answered)
		case p.To != crashed && p.From != crashed && p.Sent < r.End-20*ms:
			assert.Equal(t, []*int64{new(p.Sent + 10*ms), new(p.Sent + 20*ms)}, []*int64{p.Arrived, p.Answered})
		}
		if p.To == crashed && p.From == accuser && p.Sent == at-1000*ms {
			direct++
		}
		if q := p.Request; q != nil && q.From == accuser && q.Sent == at-500*ms {
			assert.Equal(t, []int64{crashed, q.Sent + 10*ms}, []int64{int64(p.To), p.Sent})
			indirect++
		}
	}
	assert.Equal(t, []int{1, 3}, []int{direct, indirect}, "one period, and one timeout later, before the suspicion")
	assert.Equal(t, 500*ms, m.Probes.Timeout)
	assert.Nil(t, m.Phi)
}

// Without its checks, a node sends one probe in each period, and repeats it after the timeout if it fails.
func TestChecksOfALinkAreToldFromProbes(t *testing.T) {
	r := recordSeed1(t, "num-nodes=8&membership=swim&messages=0&latency=10ms&fault=cut 1 -> 7&until=30s")
	const cutOff = 6
	var checked []int
	var probes []*probe
	for _, p := range r.Members.Probes.List {
		switch {
		case p.From != 0 || p.Request != nil:
		case p.ChecksLink:
			checked = append(checked, p.To)
		case p.To == cutOff && len(probes) > 0 && p.Sent == probes[len(probes)-1].Sent+r.Members.Probes.Timeout:
		default:
			probes = append(probes, p)
		}
	}
	assert.Contains(t, checked, cutOff)
	require.Len(t, probes, 30)
	for i, p := range probes {
		assert.Equal(t, probes[0].Sent+int64(i)*time.Second.Microseconds(), p.Sent)
	}
}
