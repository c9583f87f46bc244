package advise

import (
	"fmt"
	"math"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// residue returns the fraction s of the nodes that rumor mongering misses in a complete graph: the root below
// 1 of s = e^(-a (1-s)). With a coin of 1/k, a is k+1 with feedback (Demers et al. 1987, section 1.4), and k
// without. If a is 1 or less, there is no such root, and the residue is 1.
func residue(a float64) float64 {
	if a <= 1 {
		return 1
	}
	return leastRoot(func(s float64) float64 { return math.Exp(-a * (1 - s)) })
}

// TestResidue has the roots for a coin with feedback, and without. Tables 1 and 2 of Demers et al. 1987 have
// similar values.
func TestResidue(t *testing.T) {
	for k, want := range []float64{1, 0.2032, 0.0595, 0.0198, 0.00698, 0.00252} {
		assert.InEpsilon(t, want, residue(float64(k)+1), 0.002, "k=%d", k)
	}
	for a, want := range map[float64]float64{2: 0.2032, 5: 0.00698, 1: 1, 0.5: 1} {
		assert.InEpsilon(t, want, residue(a), 0.002, "a=%v", a)
	}
}

// TestFanout checks the theorem of Kermarrec, Massoulié and Ganesh: in a complete graph, a message with a
// fanout of ln n + c reaches all nodes with a chance of e^(-e^-c).
func TestFanout(t *testing.T) {
	const n = 100_000
	for _, c := range []float64{0, 1, 2, 4} {
		fanout := math.Log(n) + c
		p := Question{Nodes: n}.predictSpread(cutOffChance(n-1, n-2, fanout/(n-1)), 0)
		assert.InDelta(t, math.Exp(-math.Exp(-c)), p.Reliability, 0.002, "c=%v", c)
	}
}

func TestMessagesDieOut(t *testing.T) {
	assert.Zero(t, cutOffChance(2, 2, 1))
	assert.InDelta(t, 1, cutOffChance(2, 2, 0.4), 1e-9, "less than one other is infected on average")
	assert.InDelta(t, 1.0/9, cutOffChance(2, 2, 0.75), 1e-9, "x = (1 - 3/4 (1-x))²")
}

// TestMongersTendToTheFormula: in a complete graph, the residue is the root of the formula.
func TestMongersTendToTheFormula(t *testing.T) {
	for _, q := range []Question{{Nodes: 100_000}, {Nodes: 100_000, Loss: 0.2},
		{Nodes: 100_000, Loss: 0.1, Crash: 0.3}} {
		for k := 1.0; k <= 6; k++ {
			t.Run(fmt.Sprintf("loss %v crash %v k %v", q.Loss, q.Crash, k), func(t *testing.T) {
				assert.InEpsilon(t, residue(k/(1-q.Loss)+1), q.residue(99_999, k), 0.01)
			})
		}
	}
	assert.Greater(t, Question{Nodes: 1000}.residue(20, 8), 2*residue(9), "few peers")
}

func TestWilson(t *testing.T) {
	for _, c := range []struct {
		succeeded, attempts int
		low, high           float64
	}{
		{0, 10, 0, 0.2775}, {10, 10, 0.7225, 1}, {5, 10, 0.2366, 0.7634}, {400, 400, 0.9905, 1},
		{1, 1, 0.2065, 1},
	} {
		low, high := wilson(c.succeeded, c.attempts, 1.96)
		assert.InDelta(t, c.low, low, 5e-5, "%d of %d", c.succeeded, c.attempts)
		assert.InDelta(t, c.high, high, 5e-5, "%d of %d", c.succeeded, c.attempts)
	}
}

// TestOneReachedOfManySendsNothing: a millionth times a million nodes can round to less than one node.
func TestOneReachedOfManySendsNothing(t *testing.T) {
	q := Question{Nodes: 1_000_000, Crash: 0.5068967405871945, Reliability: 0.99}
	p := candidate(t, "plumtree").atLevel(q, 3).Predicted
	assert.LessOrEqual(t, p.Coverage*q.live(), 1.0)
	assert.Zero(t, p.Payload)
}

// TestPredictionsAreChances checks for random questions that chances are from 0 to 1, and that numbers of
// packets are finite and not negative.
func TestPredictionsAreChances(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		q := Question{
			Nodes: rapid.IntRange(MinNodes, 1_000_000).Draw(t, "nodes"),
			Loss:  rapid.Float64Range(0, MaxChance).Draw(t, "loss"),
			Crash: rapid.Float64Range(0, 0.7).Draw(t, "crash"), Reliability: 0.99,
		}
		require.NoError(t, q.validate())
		for _, c := range protocols() {
			least, most := c.levels(q)
			level := rapid.IntRange(least, most).Draw(t, c.name())
			p := c.atLevel(q, level).Predicted
			numbers := []float64{p.Reliability, p.Coverage}
			for _, chance := range numbers {
				assert.True(t, chance >= 0 && chance <= 1, "%s: %v", c.name(), p)
			}
			if p.Packets != nil {
				numbers = append(numbers, p.Payload, p.Control)
			}
			for _, number := range numbers {
				assert.True(t, number >= 0 && !math.IsInf(number, 0), "%s, level %d: %+v", c.name(), level, p)
			}
		}
	})
}
