package rumor_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
)

// rounds runs rumor mongering in synchronous cycles on a complete graph, as papers do. All contacts of a
// cycle are based on the state at its start, and take effect at its end: first the timers of all nodes fire,
// then all requests are handled, then all relays, and then the feedback.
type rounds struct {
	t        testing.TB
	nodes    []*gossip.Node
	cycle    int
	due      map[int][]int // by cycle, the nodes with a timer
	interval time.Duration
	inFlight [3][]gossiptest.Flight // requests, relays, feedback
	relays   int
	actions  []gossip.Action
	receipts []int // the cycle in which a node got the message, -1 before
}

// newRounds starts n nodes with fixed intervals of a second.
func newRounds(t testing.TB, n int, seed uint64, params string) *rounds {
	protocol := gossiptest.NewProtocol(t, row, "interval=1s jitter=0 max_interval=0 "+params)
	r := &rounds{t: t, due: map[int][]int{}, interval: time.Second, receipts: make([]int, n), cycle: 1000}
	generator := rand.New(rand.NewPCG(seed, 7))
	for i := range n {
		id := gossip.NodeID(i + 1)
		node, err := gossip.New(gossip.Config{ID: id, Peers: gossiptest.AllOthers(id, n), Protocol: protocol,
			Rand: generator})
		require.NoError(t, err)
		r.nodes = append(r.nodes, node)
		r.receipts[i] = -1
		r.step(i, gossip.Event{Kind: gossip.Start})
	}
	return r
}

func (r *rounds) step(i int, ev gossip.Event) {
	now := time.Duration(r.cycle) * r.interval
	r.actions = gossiptest.MustStep(r.nodes[i], now, ev, r.actions[:0])
	for _, a := range r.actions {
		switch a.Kind {
		case gossip.SetTimer:
			require.Zero(r.t, a.At%r.interval, "a timer between two cycles")
			r.due[int(a.At/r.interval)] = append(r.due[int(a.At/r.interval)], i)
		case gossip.Deliver:
			r.receipts[i] = r.cycle - 1000
		case gossip.Send:
			kind := slices.Index([]*gossip.PacketKind{Request, gossip.Relay, Feedback}, a.Packet.Kind)
			r.inFlight[kind] = append(r.inFlight[kind],
				gossiptest.Flight{From: gossip.NodeID(i + 1), To: a.Peer, Packet: a.Packet})
			if a.Packet.Kind == gossip.Relay {
				r.relays++
			}
		}
	}
}

// next runs one cycle.
func (r *rounds) next() {
	r.cycle++
	for _, i := range r.due[r.cycle] {
		r.step(i, gossip.Event{Kind: gossip.TimerFired, Timer: rumorTimer})
	}
	delete(r.due, r.cycle)
	for kind := range r.inFlight {
		for _, f := range r.inFlight[kind] {
			r.step(int(f.To)-1, gossip.Event{Kind: gossip.Receive, Peer: f.From, Packet: &f.Packet})
		}
		r.inFlight[kind] = r.inFlight[kind][:0]
	}
}

// hot returns how many nodes are infective.
func (r *rounds) hot() int {
	count := 0
	for _, n := range r.nodes {
		if n.Active() {
			count++
		}
	}
	return count
}

// outcome is the result of one rumor.
type outcome struct{ residue, traffic, average, last float64 }

// publish lets the first node publish a message.
func (r *rounds) publish() gossip.Key {
	r.step(0, gossip.Event{Kind: gossip.Publish, Text: "x", Relays: 1})
	return r.nodes[0].Store().At(0).Message.Key
}

// spread publishes one message and runs until no node is infective.
func (r *rounds) spread(most int) outcome {
	r.publish()
	for range most {
		if r.hot() == 0 {
			return r.result()
		}
		r.next()
	}
	require.FailNow(r.t, "the rumor does not end")
	return outcome{}
}

func (r *rounds) result() outcome {
	var e outcome
	got := 0
	for _, cycle := range r.receipts {
		if cycle < 0 {
			continue
		}
		got++
		e.average += float64(cycle)
		e.last = max(e.last, float64(cycle))
	}
	n := float64(len(r.nodes))
	e.residue, e.traffic, e.average = 1-float64(got)/n, float64(r.relays)/n, e.average/float64(got)
	return e
}

// spreadMany runs the same experiment with the seeds 1 to runs.
func spreadMany(t testing.TB, n, runs int, params string) (residue, traffic, last gossiptest.Sample) {
	var s, m, l []float64
	for seed := range runs {
		e := newRounds(t, n, uint64(seed+1), params).spread(1000)
		s, m, l = append(s, e.residue), append(m, e.traffic), append(l, e.last)
	}
	return gossiptest.SampleOf(s), gossiptest.SampleOf(m), gossiptest.SampleOf(l)
}
