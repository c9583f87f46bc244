package observe

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

func arrivalAt(ms time.Duration, path ...gossip.NodeID) Arrival {
	return Arrival{Path: gossip.NewPath(path), At: ms * time.Millisecond}
}

func describeTransits(t Traced) (lines []string) {
	for _, c := range t.Transits() {
		line := fmt.Sprintf("%v %v to %v", c.Path.AppendIDs(nil), c.ReadyAt, c.At)
		if c.IsDelivery {
			line += " delivery"
		}
		if c.IsInferred {
			line += " inferred"
		}
		lines = append(lines, line)
	}
	return lines
}

func TestTransitsFollowTheReportedPaths(t *testing.T) {
	origin := Node{ID: 1, Arrivals: []Arrival{arrivalAt(0, 1)}}
	for name, test := range map[string]struct {
		others []Node
		want   []string // without the origin's delivery
	}{
		"a forwarded duplicate leaves after that duplicate": {
			[]Node{
				{ID: 2, Arrivals: []Arrival{arrivalAt(10, 1, 2), arrivalAt(25, 1, 3, 2)}},
				{ID: 3, Arrivals: []Arrival{arrivalAt(12, 1, 3)}},
				{ID: 4, Arrivals: []Arrival{arrivalAt(36, 1, 3, 2, 4)}},
			},
			[]string{
				"[1 2] 0s to 10ms delivery", "[1 3] 0s to 12ms delivery",
				"[1 3 2] 12ms to 25ms", "[1 3 2 4] 25ms to 36ms delivery",
			},
		},
		"removed nodes share the time between the reported ones": {
			[]Node{{ID: 4, Arrivals: []Arrival{arrivalAt(30, 1, 2, 3, 4)}}},
			[]string{
				"[1 2] 0s to 10ms delivery inferred", "[1 2 3] 10ms to 20ms delivery inferred",
				"[1 2 3 4] 20ms to 30ms delivery",
			},
		},
		"a restarted node has fetched the message by its former path": {
			[]Node{
				{ID: 2, Arrivals: []Arrival{arrivalAt(900, 1, 2)}},
				{ID: 3, Arrivals: []Arrival{arrivalAt(20, 1, 2, 3)}},
				{ID: 4, Arrivals: []Arrival{arrivalAt(950, 1, 2, 4)}},
			},
			[]string{
				"[1 2] 0s to 10ms delivery inferred", "[1 2 3] 10ms to 20ms delivery",
				"[1 2] 0s to 900ms delivery", "[1 2 4] 900ms to 950ms delivery",
			},
		},
		"the clock of a sender is ahead": {
			[]Node{
				{ID: 2, Arrivals: []Arrival{arrivalAt(5, 1, 2)}},
				{ID: 3, Arrivals: []Arrival{arrivalAt(3, 1, 2, 3)}},
			},
			[]string{"[1 2] 0s to 5ms delivery", "[1 2 3] 5ms to 5ms delivery"},
		},
	} {
		traced := Traced{Live: append([]Node{origin}, test.others...)}
		assert.Equal(t, test.want, describeTransits(traced)[1:], name)
	}
}

// The nodes forward at random. Then some of them lose their reports, and all have wrong clocks.
func TestEachTransitFollowsItsCause(t *testing.T) {
	for seed := range uint64(300) {
		traced := randomSpread(rand.New(rand.NewPCG(seed, 0)))

		arrivedAt := make(map[string][]time.Duration) // by path
		for _, c := range traced.Transits() {
			path := c.Path.AppendIDs(nil)
			require.LessOrEqual(t, c.ReadyAt, c.At, "seed %d: %v", seed, path)
			if len(path) > 1 {
				causes := arrivedAt[fmt.Sprint(path[:len(path)-1])]
				require.NotEmpty(t, causes, "seed %d: %v", seed, path)
				require.LessOrEqual(t, slices.Min(causes), c.ReadyAt, "seed %d: %v", seed, path)
			}
			arrivedAt[fmt.Sprint(path)] = append(arrivedAt[fmt.Sprint(path)], c.At)
		}
	}
}

// Each set of nodes is removed in turn, and then restarted instead.
func TestLessEvidenceShowsNoOtherFirstCopies(t *testing.T) {
	const nodes = 6
	firstCopies := func(live []Node) (paths []string) {
		for _, c := range (&Traced{Live: live}).Transits() {
			if c.IsDelivery {
				paths = append(paths, fmt.Sprint(c.Path.AppendIDs(nil)))
			}
		}
		return paths
	}

	for seed := range uint64(30) {
		rng := rand.New(rand.NewPCG(seed, 0))
		all := randomFlood(rng, nodes)
		before := firstCopies(all)
		require.Len(t, before, nodes)

		for gone := range 1 << nodes {
			var kept, restarted []Node
			for i, node := range all {
				if gone&(1<<i) == 0 {
					kept = append(kept, node)
					continue
				}
				source := all[(i+1+rng.IntN(nodes-1))%nodes].Arrivals[0]
				path := append(source.Path.AppendIDs(nil), gossip.NodeID(node.ID))
				refetch := []Arrival{arrivalAt(100, path...)}
				restarted = append(restarted, Node{ID: node.ID, Arrivals: refetch, HasRefetched: true})
			}

			for _, live := range [][]Node{kept, slices.Concat(kept, restarted)} {
				after := firstCopies(live)
				require.Subset(t, before, after, "seed %d, gone %06b", seed, gone)
				require.GreaterOrEqual(t, len(after), len(kept))
			}
		}
	}
}

// randomFlood floods a complete graph from node 1, with random latencies.
func randomFlood(rng *rand.Rand, size int) []Node {
	nodes := make([]Node, size)
	isCrossed := make(map[[2]gossip.NodeID]bool)
	for inFlight := []Arrival{arrivalAt(0, 1)}; len(inFlight) > 0; inFlight = inFlight[1:] {
		slices.SortStableFunc(inFlight, func(a, b Arrival) int { return int(a.At - b.At) })
		a := inFlight[0]
		at := a.Path.Last()
		nodes[at-1].ID = int(at)
		nodes[at-1].Arrivals = append(nodes[at-1].Arrivals, a)

		for to := gossip.NodeID(1); int(to) <= size; to++ {
			if link := [2]gossip.NodeID{at, to}; to != at && to != a.Path.Before() && !isCrossed[link] {
				isCrossed[link] = true
				flight := time.Duration(1+rng.IntN(30)) * time.Millisecond
				inFlight = append(inFlight, Arrival{gossip.NewPath(append(a.Path.AppendIDs(nil), to)), a.At + flight})
			}
		}
	}
	return nodes
}

func randomSpread(rng *rand.Rand) Traced {
	const nodes, copies = 6, 25
	sent := []Arrival{arrivalAt(0, 1)}
	for range copies {
		cause := sent[rng.IntN(len(sent))]
		to := gossip.NodeID(1 + rng.IntN(nodes))
		if to != cause.Path.Last() {
			flight := time.Duration(rng.IntN(80)) * time.Millisecond
			sent = append(sent, Arrival{gossip.NewPath(append(cause.Path.AppendIDs(nil), to)), cause.At + flight})
		}
	}
	slices.SortStableFunc(sent, func(a, b Arrival) int { return int(a.At - b.At) })

	var traced Traced
	for id := 1; id <= nodes; id++ {
		node := Node{ID: id}
		clockError := time.Duration(rng.IntN(20)) * time.Millisecond
		for _, a := range sent {
			if int(a.Path.Last()) == id {
				node.Arrivals = append(node.Arrivals, Arrival{a.Path, a.At + clockError})
			}
		}

		switch rng.IntN(6) {
		case 0: // removed
			continue
		case 1: // restarted
			node.Arrivals = node.Arrivals[rng.IntN(len(node.Arrivals)+1):]
		case 2: // resumed from its journal
			node.Arrivals = node.Arrivals[:min(len(node.Arrivals), 1)]
		}
		traced.Live = append(traced.Live, node)
	}
	return traced
}

// The reports of node 2 are the same whether it was restarted, or a client has named it as the origin in a /RELAY. So
// the reason must not claim that the node ever had the message.
func TestANodeWithOnlyALaterCopyIsNotSaidToHaveLostTheMessage(t *testing.T) {
	live := []Node{
		{ID: 1, Arrivals: []Arrival{arrivalAt(10, 2, 1)}},
		{ID: 2, Arrivals: []Arrival{arrivalAt(30, 2, 1, 3, 2)}},
		{ID: 3, Arrivals: []Arrival{arrivalAt(20, 2, 1, 3)}},
	}
	traced := Traced{Live: live, Summary: Summarize(2, live)}
	assert.Equal(t, "has only a later copy, as after a restart", traced.WhyNoDelivery(2))
}
