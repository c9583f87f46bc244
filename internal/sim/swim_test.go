package sim

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/membership/hyparview"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/plugin/membership/view"
	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// stage is a simulation that a test moves on by hand, and into which it forges packets.
type stage struct {
	*testing.T
	simulation
	records []trace.Record
	drops   func(from, to gossip.NodeID, p *gossip.Packet) bool // nil: nothing is dropped
}

// newStage starts nodes 1 to founders, which know each other. The ids up to largest are free.
func newStage(t *testing.T, protocol *gossip.Protocol, founders, largest int) *stage {
	x := &stage{T: t}
	require.NoError(t, x.prepare(t.Context(), runspec.Config{
		Graph: graph(t, "full", largest, 1), Protocol: protocol, Seed: 1, ThroughWire: true,
		Network: link.Settings{Latency: link.Uniform(ms, ms)}, Faults: make(fault.Timeline, 1),
		Observer: trace.ObserverFunc(func(r trace.Record) { x.records = append(x.records, r) }),
	}))
	arena, err := gossip.NewArena(gossip.ArenaConfig{MaxNodes: largest, Founders: founders,
		Protocol: protocol,
		Rand:     x.networkRandom})
	require.NoError(t, err)
	x.carrier, x.arena = x, arena
	for i := founders; i < largest; i++ {
		x.faults.dead[i] = true
	}
	for i := range int32(founders) {
		x.begin(gossip.NodeID(i+1), &completePeers{i, int32(founders)})
	}
	x.wait(5 * time.Second)
	x.records = nil
	return x
}

func (x *stage) begin(id gossip.NodeID, contacts gossip.Peers) {
	x.faults.dead[id-1] = false
	require.NoError(x, x.arena.Init(&x.nodes[id-1], gossip.NodeConfig{ID: id, Peers: contacts}))
	x.step(uint32(id-1), gossip.Event{Kind: gossip.Join})
}

func (x *stage) carry(from, to uint32, p *gossip.Packet) {
	if x.drops == nil || !x.drops(gossip.NodeID(from+1), gossip.NodeID(to+1), p) {
		(*asyncCarrier)(&x.simulation).carry(from, to, p)
	}
}

func (x *stage) wait(d time.Duration) {
	end := x.now + int64(d)
	x.runNodesUntil(x.Context(), end)
	x.now = end
}

// isolate drops all packets from and to some nodes.
func (x *stage) isolate(ids ...gossip.NodeID) {
	x.drops = func(from, to gossip.NodeID, _ *gossip.Packet) bool {
		return slices.Contains(ids, from) != slices.Contains(ids, to)
	}
}

// forge gives node 1 a packet.
func (x *stage) forge(from gossip.NodeID, kind *gossip.PacketKind, list ...gossip.Descriptor) {
	p := gossip.Packet{Kind: kind, Control: &gossip.Control{Members: &gossip.MemberPacket{List: list}}}
	require.NoError(x, x.nodes[0].Check(from, p))
	x.receive(uint32(from-1), 0, &p)
}

// tell gives node 1 news from node 3.
func (x *stage) tell(list ...gossip.Descriptor) { x.forge(3, view.News, list...) }

// holds checks what node 1 thinks of a member.
func (x *stage) holds(want gossip.Descriptor) {
	x.Helper()
	m, known := x.nodes[0].Member(want.ID)
	require.True(x, known)
	assert.Equal(x, fmt.Sprint(want.State, want.Number), fmt.Sprint(m.State, m.Incarnation), "member %d", want.ID)
}

// sent returns the packets of a kind that node 1 has sent.
func (x *stage) sent(kind *gossip.PacketKind) []trace.Record {
	return slices.DeleteFunc(slices.Clone(x.records), func(r trace.Record) bool {
		return r.Kind != trace.Sent || r.Node != 1 || r.Packet.Kind != kind
	})
}

// said counts how often node 1 has sent a descriptor.
func (x *stage) said(d gossip.Descriptor) (times int) {
	for _, r := range x.records {
		if r.Kind == trace.Sent && r.Node == 1 && slices.Contains(r.Packet.Control.Members.List, d) {
			times++
		}
	}
	return times
}

// periods returns the seconds between the probes of node 1, which must not have probed for others.
func (x *stage) periods() (seconds []float64) {
	pings := x.sent(view.Ping)
	for i := 1; i < len(pings); i++ {
		seconds = append(seconds, (pings[i].At - pings[i-1].At).Seconds())
	}
	return seconds
}

// changesTo counts how often any node has given any member a state.
func (x *stage) changesTo(state gossip.MemberState) (count int) {
	for _, r := range x.records {
		if r.Kind == trace.MemberChanged && r.State == state {
			count++
		}
	}
	return count
}

func alive(id gossip.NodeID, number uint32) gossip.Descriptor {
	return gossip.Descriptor{ID: id, Number: number}
}

func suspect(id gossip.NodeID, number uint32, accuser gossip.NodeID) gossip.Descriptor {
	return gossip.Descriptor{ID: id, Number: number, State: gossip.Suspect, Accuser: accuser}
}

func dead(id gossip.NodeID, number uint32) gossip.Descriptor {
	return gossip.Descriptor{ID: id, Number: number, State: gossip.Dead}
}

func left(id gossip.NodeID, number uint32) gossip.Descriptor {
	return gossip.Descriptor{ID: id, Number: number, State: gossip.Left}
}

// after is the scenario that node 1 is told all but the last descriptor, and then believes the last.
func after(list ...gossip.Descriptor) func(*stage) {
	return func(x *stage) {
		x.tell(list[:len(list)-1]...)
		x.holds(list[len(list)-1])
	}
}

// lasts is the scenario that a suspicion by these accusers lasts so long.
func lasts(d time.Duration, accusers ...gossip.NodeID) func(*stage) {
	return func(x *stage) {
		// Node 2 answers probes, but never learns of the suspicion.
		x.drops = func(from, _ gossip.NodeID, p *gossip.Packet) bool {
			if from == 1 {
				p.Control.Members.List = nil
			}
			return false
		}
		for _, accuser := range accusers {
			x.tell(suspect(2, 0, accuser))
		}
		x.wait(d - ms)
		x.holds(suspect(2, 0, 0))
		x.wait(ms)
		x.holds(dead(2, 0))
	}
}

// failProbes lets no Ack reach node 1, and keeps its suspicions from the others.
func (x *stage) failProbes(withNacks bool) {
	x.drops = func(from, to gossip.NodeID, p *gossip.Packet) bool {
		if from == 1 {
			p.Control.Members.List = p.Control.Members.List[:1]
		}
		helps := p.Kind == view.Ping && slices.ContainsFunc(x.sent(view.PingFor), func(r trace.Record) bool {
			return r.Peer == from && r.At == time.Duration(x.now)-ms
		})
		return helps || to == 1 && (p.Kind == view.Ack || p.Kind == swim.Nack && !withNacks)
	}
}

// TestSwimScenarios restates the scenarios of the tests of memberlist and serf, by their names. Like these,
// the nodes believe hearsay unless a row says verify=true. There are 8 nodes; id 9 is free.
func TestSwimScenarios(t *testing.T) {
	const second = time.Second
	for _, row := range []struct {
		name, params string
		play         func(x *stage)
	}{
		{"AliveNode_NewNode", "", after(alive(9, 1), alive(9, 1))},
		{"AliveNode_SuspectNode, same incarnation", "",
			after(suspect(2, 1, 3), alive(2, 1), suspect(2, 1, 0))},
		{"AliveNode_SuspectNode", "", after(suspect(2, 1, 3), alive(2, 2), alive(2, 2))},
		{"AliveNode_Idempotent", "", func(x *stage) {
			before, _ := x.nodes[0].Member(2)
			x.tell(alive(2, 1), alive(2, 1))
			now, _ := x.nodes[0].Member(2)
			assert.Equal(x, before.Since, now.Since)
			assert.Zero(x, x.changesTo(gossip.Alive))
		}},
		{"AliveNode_Refute", "", func(x *stage) {
			x.tell(alive(1, 7))
			x.wait(second)
			assert.Positive(x, x.said(alive(1, 8)))
		}},
		{"SuspectNode_NoNode, DeadNode_NoNode", "", func(x *stage) {
			x.tell(suspect(9, 1, 3), dead(9, 1))
			_, known := x.nodes[0].Member(9)
			assert.False(x, known)
		}},
		{"SuspectNode", "confirm=false", lasts(4*second, 3)},
		{"SuspectNode_DoubleSuspect", "", lasts(24*second, 3, 3)},
		{"SuspectNode_OldSuspect", "", after(alive(2, 10), suspect(2, 1, 3), alive(2, 10))},
		{"SuspectNode_Refute", "", func(x *stage) {
			x.tell(suspect(2, 0, 3))
			x.wait(5 * second)
			x.holds(alive(2, 1))
		}},
		{"Suspicion_Timer, one confirmation", "", lasts(11381*ms, 3, 4, 4)},
		{"Suspicion_Timer, more than enough", "", lasts(4*second, 3, 4, 5, 6)},
		{"Suspicion_Timer_ZeroK", "confirmations=7", lasts(4*second, 3)},
		{"Suspicion_Timer, verified", "verify=true", lasts(24*second, 3)},
		{"DeadNode", "", after(dead(2, 0), dead(2, 0))},
		{"DeadNode_OldDead", "", after(alive(2, 10), dead(2, 1), alive(2, 10))},
		{"DeadNode_AliveReplay", "", after(alive(2, 10), dead(2, 10), alive(2, 10), dead(2, 10))},
		{"DeadNodeLeft", "", after(left(2, 0), dead(2, 0), suspect(2, 0, 3), left(2, 0))},
		{"DeadNode_Refute", "", func(x *stage) {
			x.tell(dead(1, 0), dead(1, 0))
			x.wait(5 * second)
			assert.Positive(x, x.said(alive(1, 1)))
			assert.Zero(x, x.said(alive(1, 2)))
			assert.Equal(x, []float64{2, 1}, x.periods()[:2], "the score is 1, until a probe is answered")
		}},
		{"MergeState", "", func(x *stage) {
			x.tell(suspect(2, 0, 3))
			x.forge(3, swim.MemberList, alive(2, 2), suspect(4, 0, 3), dead(5, 0), alive(9, 2))
			x.holds(alive(2, 2))
			x.holds(suspect(4, 0, 0))
			x.holds(suspect(5, 0, 0))
			x.holds(alive(9, 2))
		}},
		{"ProbeNode, indirect", "", func(x *stage) {
			x.drops = func(from, to gossip.NodeID, _ *gossip.Packet) bool { return from+to == 3 }
			x.wait(30 * second)
			assert.NotEmpty(x, x.sent(view.PingFor))
			assert.Zero(x, x.changesTo(gossip.Suspect))
		}},
		{"ProbeNode_FallbackTCP", "tcp=true", func(x *stage) {
			x.drops = func(_, _ gossip.NodeID, p *gossip.Packet) bool { return p.Datagram() }
			x.wait(30 * second)
			assert.Zero(x, x.changesTo(gossip.Suspect))
			saysSo := func(r trace.Record) bool { return r.Cause == gossip.OnlyTCP }
			assert.True(x, slices.ContainsFunc(x.records, saysSo))
		}},
		{"ProbeNode_Awareness_Degraded", "", func(x *stage) {
			x.failProbes(true)
			x.tell(suspect(1, 0, 3))
			x.wait(7 * second)
			assert.Equal(x, []float64{2, 2, 2}, x.periods())
		}},
		{"ProbeNode_Awareness_MissedNack", "", func(x *stage) {
			x.failProbes(false)
			x.wait(7 * second)
			assert.Equal(x, []float64{1, 2, 3}, x.periods())
		}},
		{"ProbeNode_Awareness, off", "health=false", func(x *stage) {
			x.failProbes(false)
			x.wait(4 * second)
			assert.Equal(x, []float64{1, 1, 1}, x.periods())
		}},
		{"ProbeNode_Buddy", "", buddy(alive(2, 1))},
		{"ProbeNode_Buddy, off", "buddy=false", buddy(suspect(2, 0, 0))},
		{"RetransmitLimit", "retransmit=3", func(x *stage) {
			x.isolate(1)
			x.tell(alive(2, 5))
			x.wait(second)
			assert.Equal(x, 3, x.said(alive(2, 5)))
		}},
		{"serf: reconnect", "verify=true", func(x *stage) {
			x.isolate(1, 3, 4, 5)
			x.wait(10 * time.Minute)
			x.holds(dead(2, 0))
			x.drops = nil
			x.wait(20 * second)
			for i := range 8 {
				assert.Equal(x, 7, x.nodes[i].Peers().Len())
			}
		}},
		{"serf: joinLeaveJoin, Join_IgnoreOld", "verify=true", func(x *stage) {
			x.begin(9, &gossip.PeerList{4})
			x.wait(3 * second)
			x.holds(alive(9, 0))
			x.step(8, gossip.Event{Kind: gossip.Quit})
			x.wait(3 * second)
			x.holds(left(9, 0))
			x.begin(9, &gossip.PeerList{5})
			x.wait(3 * second)
			x.tell(left(9, 0))
			x.wait(3 * second)
			x.holds(alive(9, 1))
			assert.Equal(x, 8, x.nodes[8].Peers().Len())
		}},
	} {
		t.Run(row.name, func(t *testing.T) {
			row.play(newStage(t, over(t, "swim", "rumor",
				"rings=0 sync=0 tcp=false verify=false "+row.params), 8, 9))
		})
	}
}

// buddy is the scenario that the news of a suspicion gets lost, so that only a probe can tell the suspect.
func buddy(want gossip.Descriptor) func(*stage) {
	return func(x *stage) {
		x.drops = func(_, _ gossip.NodeID, _ *gossip.Packet) bool { return true }
		x.tell(suspect(2, 0, 3))
		for range 4 {
			x.forge(3, view.Ping)
		}
		x.drops = nil
		x.wait(15 * time.Second)
		x.holds(want)
	}
}

func TestForgedIncarnationsGetNoMemberDeclaredDead(t *testing.T) {
	x := newStage(t, over(t, "swim", "dedup", ""), 8, 8)
	now := uint32(x.epoch/time.Second) + 5
	for _, number := range []uint32{0, 1000, now, now + 30, math.MaxUint32} {
		x.tell(dead(1, number), dead(2, number), left(4, number), alive(6, number), dead(6, number),
			suspect(5, number, 3), suspect(5, number, 4), suspect(5, number, 6), dead(5, number))
		x.wait(2 * time.Second)
	}
	x.wait(2 * time.Minute)
	assert.Zero(t, x.changesTo(gossip.Dead)+x.changesTo(gossip.Left))
	assert.Equal(t, x.changesTo(gossip.Suspect), x.changesTo(gossip.Alive), "each suspicion is refuted")
}

// Ten thousand ids are free, and node 3 says in every way that they are members: at once, and a few at a
// time.
func TestInventedMembersEvictNobody(t *testing.T) {
	var invented []gossip.Descriptor
	for id := range gossip.NodeID(10_000) {
		invented = append(invented, alive(id+21, 0))
	}
	for _, m := range testenv.Sample(4, catalog.Memberships()[1:]) {
		t.Run(m.Name, func(t *testing.T) {
			x := newStage(t, over(t, m.Name, "", ""), 20, 10_020)
			x.wait(time.Minute)
			x.cfg.Observer = nil
			node := &x.nodes[0]
			before := gossip.PeerIDs(node.Peers())
			for _, kind := range []*gossip.PacketKind{view.Shuffle, view.Shuffled, hyparview.ForwardJoin,
				swim.MemberList} {
				x.forge(3, kind, invented...)
				for some := range slices.Chunk(invented, 8) {
					x.forge(3, kind, some...)
					x.wait(10 * ms)
				}
			}
			assert.Subset(t, gossip.PeerIDs(node.Peers()), before)
			for m := range node.Members() {
				assert.Equal(t, m.ID <= 20, m.State == gossip.Alive, "member %d", m.ID)
			}
			assert.LessOrEqual(t, len(slices.Collect(node.Members())), 19+32,
				"the others, and some that are lost")

			beyond := &gossip.MemberPacket{List: []gossip.Descriptor{alive(10_021, 0)}}
			err := node.Check(3, gossip.Packet{Kind: view.News, Control: &gossip.Control{Members: beyond}})
			assert.ErrorContains(t, err, "IDs must be 1 to 10020")
		})
	}
}
