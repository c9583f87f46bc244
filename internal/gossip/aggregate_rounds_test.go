package gossip

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"gossip/internal/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// gathering runs aggregation in cycles on a complete graph, as papers do. Push-sum is synchronous: all nodes
// send based on the state at the start of the cycle. In averaging one node acts after the other, and each
// exchange ends before the next one begins.
type gathering struct {
	t        testing.TB
	nodes    []*Node
	order    []int // in which the nodes act
	rng      *rand.Rand
	cycle    int
	turns    bool // packets arrive before anything else happens
	flights  []flight
	arriving flight // the packet that arrives now
	actions  []Action
	mean     float64
}

func newGathering(t testing.TB, n int, seed uint64, name string, params map[string]string) *gathering {
	set := map[string]string{"interval": "1s", "jitter": "0", "max_interval": "0"}
	for key, value := range params {
		set[key] = value
	}
	protocol, err := NewProtocol(name, set)
	require.NoError(t, err)
	g := &gathering{t: t, rng: rand.New(rand.NewPCG(seed, 7)), cycle: 1000, turns: name == "averaging"}
	shared, err := NewShared(SharedConfig{MaxNodes: n, Protocol: protocol, Rand: g.rng})
	require.NoError(t, err)
	g.nodes = make([]*Node, n)
	for i := range g.nodes {
		g.nodes[i] = new(Node)
		g.order = append(g.order, i)
		value := g.rng.Float64()
		g.mean += value / float64(n)
		require.NoError(t, shared.Init(g.nodes[i],
			NodeConfig{ID: NodeID(i + 1), Peers: everyone{i + 1, n}, Value: value}))
		g.step(i, Event{Kind: Start})
	}
	return g
}

func (g *gathering) step(i int, ev Event) {
	g.actions = g.nodes[i].mustStep(time.Duration(g.cycle)*time.Second, ev, g.actions[:0])
	for _, a := range g.actions {
		if a.Kind == Send {
			g.flights = append(g.flights, flight{NodeID(i + 1), a.Peer, a.Packet})
		}
	}
	if g.turns {
		g.arrive()
	}
}

// arrive delivers all packets in flight, and those that are sent in reply.
func (g *gathering) arrive() {
	for len(g.flights) > 0 {
		f := &g.arriving
		*f = g.flights[len(g.flights)-1]
		g.flights = g.flights[:len(g.flights)-1]
		g.step(int(f.to)-1, Event{Kind: Receive, Peer: f.from, Packet: &f.packet})
	}
}

// next runs one cycle in which every node acts once, in a new random order. With the same order in each
// cycle, averaging would reduce the variance by another factor, 0.2945.
func (g *gathering) next() {
	g.cycle++
	for i := range g.order {
		k := i + g.rng.IntN(len(g.order)-i)
		g.order[i], g.order[k] = g.order[k], g.order[i]
		g.step(g.order[i], Event{Kind: TimerFired, Timer: timerCycle})
	}
	g.arrive()
}

// runPairs runs one cycle in which the driver pairs the nodes.
func (g *gathering) runPairs(pairing string) {
	g.cycle++
	n := len(g.nodes)
	if pairing == "random" {
		for range n {
			g.exchangeWith(g.rng.IntN(n), g.rng.IntN(n-1))
		}
		return
	}
	for range 2 {
		order := g.rng.Perm(n)
		for i := 1; i < n; i += 2 {
			g.step(order[i], Event{Kind: ExchangeWith, Peer: NodeID(order[i-1] + 1)})
		}
	}
}

// exchangeWith lets a node exchange with one of its peers.
func (g *gathering) exchangeWith(i, peer int) {
	g.step(i, Event{Kind: ExchangeWith, Peer: g.nodes[i].peers.At(peer)})
}

// errors returns the sum of the squared errors of all estimates, and the largest error relative to the mean.
func (g *gathering) errors() (squared, worst float64) {
	for _, n := range g.nodes {
		estimate, ok := n.Estimate()
		require.True(g.t, ok)
		e := estimate - g.mean
		squared += e * e
		worst = max(worst, math.Abs(e)/g.mean)
	}
	return squared, worst
}

// requireNear compares a measured mean with an expected one. Both have a standard error.
func requireNear(t *testing.T, want, stderr float64, have sample, what string) {
	t.Helper()
	const errors = 4 // standard errors: one test in 16,000 fails by chance
	require.InDelta(t, want, have.mean, errors*math.Hypot(stderr, have.stderr),
		"%s: %.5f ± %.5f", what, have.mean, have.stderr)
}

// TestLongPushSumIsAsFastAsInTheory: according to Kempe, Dobra and Gehrke, the expected potential after a round
// is at most 1/2 - 1/(2n) of that before. A separate program measured how many rounds this takes: 20.1, 33.2
// and 46.7 (± 0.18) for the three bounds.
func TestLongPushSumIsAsFastAsInTheory(t *testing.T) {
	testenv.Long(t)
	const n, from, to = 1000, 10, 40
	bounds := []float64{1e-2, 1e-4, 1e-6}
	rounds := make([][]float64, len(bounds))
	var factors []float64
	for seed := range 50 {
		g := newGathering(t, n, uint64(seed), "pushsum", nil)
		var begin float64
		for round, reached := 1, 0; reached < len(bounds); round++ {
			g.next()
			squared, worst := g.errors()
			for reached < len(bounds) && worst < bounds[reached] {
				rounds[reached] = append(rounds[reached], float64(round))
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
	requireNear(t, 0.5007, 0.001, sampleOf(factors), "the factor of the squared error in a round")
	for i, want := range []float64{20.1, 33.2, 46.7} {
		requireNear(t, want, 0.18, sampleOf(rounds[i]), "rounds")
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
				g := newGathering(t, n, uint64(seed), "averaging", map[string]string{"pairing": c.pairing})
				begin, _ := g.errors()
				for range cycles {
					if c.pairing == "initiate" {
						g.next()
					} else {
						g.runPairs(c.pairing)
					}
				}
				end, _ := g.errors()
				factors = append(factors, math.Pow(end/begin, 1.0/cycles))
			}
			requireNear(t, c.want, 0.0002, sampleOf(factors), "the factor of the variance in a cycle")
		})
	}
}

// TestACycleAllocatesNothing: a million nodes should make about twenty million exchanges in seconds.
func TestACycleAllocatesNothing(t *testing.T) {
	for _, protocol := range []string{"averaging", "pushsum"} {
		g := newGathering(t, 100, 1, protocol, nil)
		g.next()
		assert.Zero(t, testing.AllocsPerRun(10, g.next), protocol)
	}
}

// TestLateAnswersDoNotMakeValuesGrow: if packets take many cycles, a node that did not wait for replies would
// correct the same difference many times. All nodes act at the same moment here, so two nodes that ask each
// other always do so at once.
func TestLateAnswersDoNotMakeValuesGrow(t *testing.T) {
	for name, n := range map[string]int{"a pair": 2, "many": 20} {
		t.Run(name, func(t *testing.T) {
			const late = 7 // cycles that a packet takes
			g := newGathering(t, n, 1, "averaging", nil)
			g.turns = false
			under := make([][]flight, late) // way: packets in flight, by the cycles that are left
			for range 1000 {
				g.cycle++
				for i := range g.nodes {
					g.step(i, Event{Kind: TimerFired, Timer: timerCycle})
				}
				for k := range under[0] {
					f := &under[0][k]
					g.step(int(f.to)-1, Event{Kind: Receive, Peer: f.from, Packet: &f.packet})
				}
				under = append(under[1:], g.flights)
				g.flights = nil
			}
			_, worst := g.errors()
			assert.Less(t, worst, 1e-9)
		})
	}
}
