package aggregate

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/test/gossiptest"
	"gossip/internal/test/testenv"
)

// rounds runs aggregation in cycles on a complete graph, as papers do. Push-sum is synchronous: all nodes
// send based on the state at the start of the cycle. In averaging one node acts after the other, and each
// exchange ends before the next one begins.
type rounds struct {
	t             testing.TB
	nodes         []*gossip.Node
	order         []int // in which the nodes act
	rng           *rand.Rand
	cycle         int
	arrivesAtOnce bool // packets arrive before anything else happens
	flights       []gossiptest.Flight
	arriving      gossiptest.Flight // the packet that arrives now
	actions       []gossip.Action
	mean          float64
}

func newRounds(t testing.TB, n int, seed uint64, row gossip.ProtocolInfo, params string) *rounds {
	protocol := gossiptest.NewProtocol(t, row, "interval=1s jitter=0 max_interval=0 "+params)
	r := &rounds{t: t, rng: rand.New(rand.NewPCG(seed, 7)), cycle: 1000}
	r.arrivesAtOnce = row.Name == Averaging.Name
	arena, err := gossip.NewArena(gossip.ArenaConfig{MaxNodes: n, Protocol: protocol, Rand: r.rng})
	require.NoError(t, err)
	r.nodes = make([]*gossip.Node, n)
	for i := range r.nodes {
		r.nodes[i] = new(gossip.Node)
		r.order = append(r.order, i)
		value := r.rng.Float64()
		r.mean += value / float64(n)
		id := gossip.NodeID(i + 1)
		require.NoError(t, arena.Init(r.nodes[i],
			gossip.NodeConfig{ID: id, Peers: gossiptest.AllOthers(id, n), Value: value}))
		r.step(i, gossip.Event{Kind: gossip.Start})
	}
	return r
}

func (r *rounds) step(i int, ev gossip.Event) {
	r.actions = gossiptest.MustStep(r.nodes[i], time.Duration(r.cycle)*time.Second, ev, r.actions[:0])
	for _, a := range r.actions {
		if a.Kind == gossip.Send {
			r.flights = append(r.flights,
				gossiptest.Flight{From: gossip.NodeID(i + 1), To: a.Peer, Packet: a.Packet})
		}
	}
	if r.arrivesAtOnce {
		r.arrive()
	}
}

// arrive delivers all packets in flight, and those that are sent in reply.
func (r *rounds) arrive() {
	for len(r.flights) > 0 {
		f := &r.arriving
		*f = r.flights[len(r.flights)-1]
		r.flights = r.flights[:len(r.flights)-1]
		r.step(int(f.To)-1, gossip.Event{Kind: gossip.Receive, Peer: f.From, Packet: &f.Packet})
	}
}

// next runs one cycle in which every node acts once, in a new random order. With the same order in each
// cycle, averaging would reduce the variance by another factor, 0.2945.
func (r *rounds) next() {
	r.cycle++
	for i := range r.order {
		k := i + r.rng.IntN(len(r.order)-i)
		r.order[i], r.order[k] = r.order[k], r.order[i]
		r.step(r.order[i], gossip.Event{Kind: gossip.TimerFired, Timer: timerCycle})
	}
	r.arrive()
}

// runPairs runs one cycle in which the driver pairs the nodes.
func (r *rounds) runPairs(pairing string) {
	r.cycle++
	n := len(r.nodes)
	if pairing == "random" {
		for range n {
			r.exchangeWith(r.rng.IntN(n), r.rng.IntN(n-1))
		}
		return
	}
	for range 2 {
		order := r.rng.Perm(n)
		for i := 1; i < n; i += 2 {
			r.step(order[i], gossip.Event{Kind: gossip.ExchangeWith, Peer: gossip.NodeID(order[i-1] + 1)})
		}
	}
}

// exchangeWith lets a node exchange with one of its peers.
func (r *rounds) exchangeWith(i, peer int) {
	r.step(i, gossip.Event{Kind: gossip.ExchangeWith, Peer: r.nodes[i].Peers().At(peer)})
}

// errors returns the sum of the squared errors of all estimates, and the largest error relative to the mean.
func (r *rounds) errors() (squared, worst float64) {
	for _, n := range r.nodes {
		estimate, ok := n.Estimate()
		require.True(r.t, ok)
		e := estimate - r.mean
		squared += e * e
		worst = max(worst, math.Abs(e)/r.mean)
	}
	return squared, worst
}

// requireNear compares a measured mean with an expected one. Both have a standard error.
func requireNear(t *testing.T, want, stderr float64, have gossiptest.Sample, what string) {
	t.Helper()
	const errors = 4 // standard errors: one test in 16,000 fails by chance
	require.InDelta(t, want, have.Mean, errors*math.Hypot(stderr, have.StandardError),
		"%s: %.5f ± %.5f", what, have.Mean, have.StandardError)
}

// TestLongPushSumIsAsFastAsInTheory: according to Kempe, Dobra and Gehrke, the expected potential after a round
// is at most 1/2 - 1/(2n) of that before. A separate program measured how many rounds this takes: 20.1, 33.2
// and 46.7 (± 0.18) for the three bounds.
func TestLongPushSumIsAsFastAsInTheory(t *testing.T) {
	testenv.Long(t)
	const n, from, to = 1000, 10, 40
	bounds := []float64{1e-2, 1e-4, 1e-6}
	roundsTaken := make([][]float64, len(bounds))
	var factors []float64
	for seed := range 50 {
		r := newRounds(t, n, uint64(seed), PushSum, "")
		var begin float64
		for round, reached := 1, 0; reached < len(bounds); round++ {
			r.next()
			squared, worst := r.errors()
			for reached < len(bounds) && worst < bounds[reached] {
				roundsTaken[reached] = append(roundsTaken[reached], float64(round))
				reached++
			}
			switch round {
			case from:
				begin = squared
			case to:
				factors = append(factors, math.Pow(squared/begin, 1.0/(to-from)))
			}
		}
	}
	requireNear(t, 0.5007, 0.001, gossiptest.SampleOf(factors), "the factor of the squared error in a round")
	for i, want := range []float64{20.1, 33.2, 46.7} {
		requireNear(t, want, 0.18, gossiptest.SampleOf(roundsTaken[i]), "rounds")
	}
}

// TestLongAveragingIsAsFastAsInTheory: Jelasity, Montresor and Babaoglu derive by which factor a cycle reduces
// the variance. It depends on how often a node takes part in an exchange.
func TestLongAveragingIsAsFastAsInTheory(t *testing.T) {
	testenv.Long(t)
	const n, cycles = 10_000, 20
	for _, c := range []struct {
		pairing string
		want    float64
	}{
		{"initiate", 1 / (2 * math.Sqrt(math.E))}, {"random", 1 / math.E}, {"matching", 0.25},
	} {
		t.Run(c.pairing, func(t *testing.T) {
			var factors []float64
			for seed := range 10 {
				r := newRounds(t, n, uint64(seed), Averaging, "pairing="+c.pairing)
				begin, _ := r.errors()
				for range cycles {
					if c.pairing == "initiate" {
						r.next()
					} else {
						r.runPairs(c.pairing)
					}
				}
				end, _ := r.errors()
				factors = append(factors, math.Pow(end/begin, 1.0/cycles))
			}
			requireNear(t, c.want, 0.0002, gossiptest.SampleOf(factors), "the factor of the variance in a cycle")
		})
	}
}

// TestACycleAllocatesNothing: a million nodes should make about twenty million exchanges in seconds.
func TestACycleAllocatesNothing(t *testing.T) {
	for _, row := range []gossip.ProtocolInfo{Averaging, PushSum} {
		r := newRounds(t, 100, 1, row, "")
		r.next()
		assert.Zero(t, testing.AllocsPerRun(10, r.next), row.Name)
	}
}

// TestLateAnswersDoNotMakeValuesGrow: if packets take many cycles, a node that did not wait for replies would
// correct the same difference many times. All nodes act at the same moment here, so two nodes that ask each
// other always do so at once.
func TestLateAnswersDoNotMakeValuesGrow(t *testing.T) {
	for name, n := range map[string]int{"a pair": 2, "many": 20} {
		t.Run(name, func(t *testing.T) {
			const late = 7 // cycles that a packet takes
			r := newRounds(t, n, 1, Averaging, "")
			r.arrivesAtOnce = false
			inFlight := make([][]gossiptest.Flight, late) // packets in flight, by the cycles that are left
			for range 1000 {
				r.cycle++
				for i := range r.nodes {
					r.step(i, gossip.Event{Kind: gossip.TimerFired, Timer: timerCycle})
				}
				for k := range inFlight[0] {
					f := &inFlight[0][k]
					r.step(int(f.To)-1, gossip.Event{Kind: gossip.Receive, Peer: f.From, Packet: &f.Packet})
				}
				inFlight = append(inFlight[1:], r.flights)
				r.flights = nil
			}
			_, worst := r.errors()
			assert.Less(t, worst, 1e-9)
		})
	}
}
