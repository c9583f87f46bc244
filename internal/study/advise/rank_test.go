package advise

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
	"gossip/topology"
)

func TestRank(t *testing.T) {
	one := func(name string, payload, control, seconds float64) Candidate {
		packets := &Packets{Payload: payload, Control: control}
		return Candidate{Protocol: name, Meets: true, Predicted: Prediction{Packets: packets},
			Checks: []Check{{TimeMS: 1000 * seconds}}}
	}
	measured := func(name string, payload, control, seconds float64) Candidate {
		c := one(name, 0, 0, seconds)
		c.Predicted.Packets, c.question.Nodes, c.Checks[0].Nodes = nil, 1000, 100
		c.Checks[0].Payload.Mean, c.Checks[0].Control.Mean = payload, control
		return c
	}
	unfit, short := one("unfit", 1, 1, 1), one("short", 1, 1, 1)
	unfit.Unfit, short.Meets = "never stops", false
	few, fast := one("few", 100, 0, 9), one("fast", 125, 0, 1)
	fewer, faster := one("fewer", 101, 0, 1.09), one("faster", 900, 0, 1)
	type list = []Candidate
	for name, tt := range map[string]struct {
		prefer Preference
		all    list
		best   string // "" for none
		equal  []string
	}{
		"none is reliable":     {PreferMessages, list{unfit, short}, "", nil},
		"reliable comes first": {PreferMessages, list{short, faster}, "faster", nil},
		"the fewest packets":   {PreferMessages, list{few, fast}, "few", nil},
		"then time": {PreferMessages, list{few, one("swift", 109, 0, 1)}, "swift",
			[]string{"few"}},
		"then payload": {PreferMessages, list{few, one("light", 50, 59, 9)}, "light",
			[]string{"few"}},
		"the fastest":       {PreferTime, list{few, faster}, "faster", nil},
		"then packets":      {PreferTime, list{fewer, faster}, "fewer", []string{"faster"}},
		"simulated packets": {PreferMessages, list{few, measured("more", 10, 2, 1)}, "few", nil},
		// Each costs nearly the same as the next one, but only the difference to the cheapest counts.
		"a chain": {PreferMessages, list{few, one("b", 108, 0, 7), one("c", 116, 0, 5), fast}, "b",
			[]string{"few"}},
	} {
		t.Run(name, func(t *testing.T) {
			random := rand.New(rand.NewPCG(1, 2))
			for range 10 { // the order of the candidates does not matter
				random.Shuffle(len(tt.all), func(i, j int) { tt.all[i], tt.all[j] = tt.all[j], tt.all[i] })
				best, equal := recommend(tt.all, tt.prefer)
				if tt.best == "" {
					assert.Equal(t, -1, best)
					continue
				}
				assert.Equal(t, tt.best, tt.all[best].Protocol)
				var names []string
				for _, i := range equal {
					names = append(names, tt.all[i].Protocol)
				}
				assert.Equal(t, tt.equal, names)
			}
		})
	}
}

// TestLongSimulationsRecommendWhatTheoryDoes compares the recommendations with and without simulations. They may
// differ only if the simulations contradict the reliability.
func TestLongSimulationsRecommendWhatTheoryDoes(t *testing.T) {
	testenv.Long(t)
	for _, q := range grid() {
		t.Run(fmt.Sprintf("%+v", q), func(t *testing.T) {
			theory, err := Run(t.Context(), q, Options{Theory: true})
			require.NoError(t, err)
			require.NotNil(t, theory.Recommended)
			simulated := slices.Clone(theory.Candidates)
			for i := range simulated {
				c := &simulated[i]
				check, err := c.check(t.Context(), 10, Options{Seed: 1})
				require.NoError(t, err)
				check.TimeMS = check.Rounds.Mean * c.RoundMS
				c.Checks = []Check{check}
				c.Meets = c.meets(q.Reliability)
			}
			want := theory.Recommended.Candidate
			best, _ := recommend(simulated, PreferMessages)
			if simulated[want].Meets && simulated[best].Predicted.Packets != nil {
				assert.Equal(t, want, best, "not %s", simulated[want].name())
			}
		})
	}
}

// grid returns small questions of each kind, and one about a larger network.
func grid() []Question {
	all := []Question{{Nodes: 1000, Loss: 0.05, Crash: 0.1, Reliability: 0.9999}}
	for _, nodes := range []int{10, 60} {
		for _, loss := range []float64{0, 0.1} {
			for _, crash := range []float64{0, 0.2} {
				for _, graph := range []string{topology.Random, topology.Full} {
					q := Question{Nodes: nodes, Loss: loss, Crash: crash, Reliability: 0.99, Topology: graph}
					all = append(all, q)
				}
			}
		}
	}
	return all
}

// TestOneFailureIsNoContradiction: if 1 run in 10,000 may fail, a failure in 400 runs can be chance.
func TestOneFailureIsNoContradiction(t *testing.T) {
	for reached, meets := range map[int]bool{400: true, 399: true, 398: true, 397: false, 200: false} {
		p := Prediction{Reliability: 0.99998}
		c := Candidate{Predicted: p, Checks: []Check{{Predicted: p, Runs: 400, Reached: reached}}}
		assert.Equal(t, meets, c.meets(0.9999), "%d of 400", reached)
	}
}
