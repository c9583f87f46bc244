package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/plugin/membership/view"
)

const likeMemberlist = "swim_rules=memberlist swim_verify=false swim_rings=0 "

// firstWait returns the time from the last Ping of node 1 before its first PingFor until that PingFor.
func (x *stage) firstWait() (wait time.Duration) {
	require.NotEmpty(x, x.sent(view.PingFor))
	asked := x.sent(view.PingFor)[0].At
	for _, ping := range x.sent(view.Ping) {
		if ping.At < asked {
			wait = asked - ping.At
		}
	}
	return wait
}

func TestSwimWaitsForATimeoutAboveHalfThePeriod(t *testing.T) {
	for _, rules := range []string{likeMemberlist, "swim_verify=false swim_rings=0 "} {
		x := newStage(t, over(t, "swim", "serf", rules+"swim_interval=5s swim_timeout=3s"), 5, 5)
		x.drops = func(_, to gossip.NodeID, p *gossip.Packet) bool { return to == 1 && p.Kind == view.Ack }
		x.wait(10 * time.Second)
		assert.Equal(t, 3*time.Second, x.firstWait(), rules)
	}
}

func TestNacksArriveInTimeAfterALongTimeout(t *testing.T) {
	x := newStage(t, over(t, "swim", "serf", "swim_verify=false swim_rings=0 swim_timeout=900ms "+
		"swim_suspicion=100 swim_tcp=false"), 5, 5)
	x.isolate(5)
	x.wait(20 * time.Second)
	require.NotEmpty(t, x.sent(view.PingFor))
	var probes []time.Duration
	for _, r := range x.sent(view.Ping) {
		if r.Packet.Control.Members.List[0].ID == 1 { // not for another node
			probes = append(probes, r.At)
		}
	}
	assert.Len(t, probes, 20, "the health stays good")
}

// A node that misses three nacks extends its next probe to 4 periods, and all later ones to at most 8.
func TestMemberlistsHealthExtendsFailingProbes(t *testing.T) {
	x := newStage(t, over(t, "swim", "serf", likeMemberlist+"swim_tcp=false swim_suspicion=100"), 12, 12)
	x.isolate(1)
	x.wait(30 * time.Second)
	assert.Equal(t, []float64{1, 4, 7, 8, 8}, x.periods())
	assert.Equal(t, 500*ms, x.firstWait())

	x.drops = nil
	x.wait(8 * time.Second)
	x.records = nil
	x.drops = func(_, _ gossip.NodeID, p *gossip.Packet) bool { return p.Kind == view.PingFor }
	x.wait(5 * time.Second)
	assert.Len(t, x.sent(view.Ping), 5, "probes that are answered keep their period")
}

func TestMemberlistGossipsToTheDeadForAWhile(t *testing.T) {
	x := newStage(t, over(t, "swim", "serf", likeMemberlist+"swim_reconnect=0"), 4, 4)
	x.isolate(4)
	reachesTheDead := func(incarnation uint32) (reaches bool) {
		x.records = nil
		x.tell(gossip.Descriptor{ID: 2, Number: incarnation})
		x.wait(time.Second)
		for _, r := range x.sent(view.News) {
			reaches = reaches || r.Peer == 4
		}
		return reaches
	}
	x.tell(gossip.Descriptor{ID: 4, State: gossip.Dead})
	assert.True(t, reachesTheDead(1))
	x.wait(30 * time.Second)
	assert.False(t, reachesTheDead(5))
}

// The sizes are those of the real library, plus 28 bytes for IP and UDP.
func TestSwimCountsMemberlistsBytes(t *testing.T) {
	protocol := over(t, "swim", "serf", likeMemberlist)
	self, suspect := gossip.Descriptor{ID: 1}, gossip.Descriptor{ID: 2, State: gossip.Suspect, Accuser: 1}
	missed := gossip.Descriptor{ID: 3, Accuser: 4}
	type list = []gossip.Descriptor
	for name, c := range map[string]struct {
		kind *gossip.PacketKind
		list list
		want int
	}{
		"ping":                                {view.Ping, list{self}, 75 + 28},
		"ping for another node":               {view.Ping, list{missed, self}, 75 + 28},
		"ping with a suspicion":               {view.Ping, list{self, suspect}, 124 + 28},
		"ack":                                 {view.Ack, list{self}, 20 + 28},
		"indirect ping":                       {view.PingFor, list{{ID: 2}, self}, 101 + 28},
		"gossip":                              {view.News, list{self, suspect}, 5 + 43 + 28},
		"refutation":                          {view.News, list{self, self}, 5 + 64 + 28},
		"list, which is a part of the digest": {swim.MemberList, list{self, suspect}, 0},
	} {
		p := gossip.Packet{Kind: c.kind,
			Control: &gossip.Control{Members: &gossip.MemberPacket{List: c.list, Datagram: true}}}
		assert.Equal(t, c.want, protocol.SystemSize(&p, 0, 300), name)
	}
	digest := gossip.Packet{Kind: swim.Digest, Control: &gossip.Control{Members: &gossip.MemberPacket{}}}
	assert.InEpsilon(t, 2*2714+328+6*52, protocol.SystemSize(&digest, 0, 300), 0.05, "two lists, and TCP")
}

// The real library corrects 99 % of the wrong entries within a few seconds, see scripts/memberlist.
func TestALongPartitionHealsAtOnceBecauseMemberlistForgetsTheDead(t *testing.T) {
	const nodes, end = 30, 3 * time.Minute
	protocol := over(t, "swim", "serf", likeMemberlist+"swim_reconnect=30s")
	cfg := withFaults(t, protocol, "full", nodes, 1, "partition 1..15 for 3m")
	cfg.Until = end + 10*time.Second
	changes := make(map[gossip.MemberState]int)
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.MemberChanged && r.At > end {
			changes[r.State]++
		}
	})
	run(t, cfg)
	assert.Equal(t, map[gossip.MemberState]int{gossip.Alive: nodes * nodes / 2}, changes)
}

func TestAReconnectBringsTheMissedEvents(t *testing.T) {
	protocol := over(t, "swim", "serf", likeMemberlist+"swim_reconnect=5s swim_sync=1h")
	cfg := withFaults(t, protocol, "full", 8, 1, "partition 8 for 2m")
	cfg.Until = 2*time.Minute + 10*time.Second
	requireFigures(t, figures{"coverage": 1}, run(t, cfg))
}

func TestALateNodeLearnsOfContactsThatMemberlistHasForgotten(t *testing.T) {
	x := newStage(t, over(t, "swim", "serf", likeMemberlist), 4, 5)
	x.isolate(4)
	x.wait(time.Minute)
	x.faults.dead[4] = false
	require.NoError(t, x.arena.Init(&x.nodes[4], gossip.NodeConfig{ID: 5, Peers: &gossip.PeerList{1, 2, 3, 4}}))
	x.step(4, gossip.Event{Kind: gossip.Join, IsLate: true})
	x.wait(time.Second) // too short for a probe to fail
	m, _ := x.nodes[4].Member(4)
	assert.Equal(t, gossip.Suspect, m.State)
}
