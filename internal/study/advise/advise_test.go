package advise

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/study/experiment"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

func TestValidate(t *testing.T) {
	good := Question{Nodes: 1000, Reliability: 0.99}
	with := func(change func(*Question)) Question {
		q := good
		change(&q)
		return q
	}
	require.NoError(t, good.validate())
	for _, c := range []struct {
		name string
		q    Question
		text string
	}{
		{"nobody left", with(func(q *Question) { q.Nodes, q.Crash = 8, 0.9 }),
			"only 1 of 8 nodes would survive"},
		{"degree of a complete graph", with(func(q *Question) { q.Topology, q.Degree = topology.Full, 4 }),
			"--degree cannot be used with --topology full"},
		{"too large a complete graph",
			with(func(q *Question) { q.Topology, q.Nodes = topology.Full, 20_000 }),
			"has too many links"},
		{"degree too small", with(func(q *Question) { q.Degree = 2 }), "the degree must be from 3 to 999"},
		{"odd times odd", with(func(q *Question) { q.Nodes, q.Degree = 99, 3 }), "99 x 3 is odd"},
	} {
		t.Run(c.name, func(t *testing.T) {
			err := c.q.validate()
			require.ErrorContains(t, err, c.text)
			var bad *problem.Error
			require.ErrorAs(t, err, &bad)
			assert.NotEmpty(t, bad.Hint)
		})
	}
}

// candidate returns a row of the table, by its name.
func candidate(t *testing.T, name string) Candidate {
	all := protocols()
	i := slices.IndexFunc(all, func(c Candidate) bool { return c.name() == name })
	require.GreaterOrEqual(t, i, 0, name)
	return all[i]
}

// TestCandidatesCanBeRun checks that the parameters are valid, and that the graph exists.
func TestCandidatesCanBeRun(t *testing.T) {
	for _, q := range []Question{
		{Nodes: 8, Reliability: 0.9999}, {Nodes: 9, Crash: 0.3, Reliability: 0.9},
		{Nodes: 1001, Loss: 0.05, Crash: 0.1, Reliability: 0.999},
		{Nodes: 100, Reliability: 0.99, Topology: topology.Full},
		{Nodes: 50, Reliability: 0.99, Degree: 4, Loss: 0.5},
	} {
		a, err := Run(t.Context(), q, Options{Theory: true})
		require.NoError(t, err)
		for _, c := range a.Candidates {
			_, err := experiment.ParseDesign(c.Start[2:]...)
			require.NoError(t, err, "%s in %+v", c.Protocol, q)
			assert.Empty(t, c.Checks)
		}
	}
}

// TestTheLeastLevelIsChosen checks that the next lower level would not be reliable enough.
func TestTheLeastLevelIsChosen(t *testing.T) {
	q := Question{Nodes: 1000, Loss: 0.05, Crash: 0.1, Reliability: 0.9999}
	a, err := Run(t.Context(), q, Options{Theory: true})
	require.NoError(t, err)
	for _, c := range a.Candidates {
		assert.True(t, c.Meets, c.name())
		if c.Level != "" && c.Chosen > 1 {
			lower := candidate(t, c.name()).atLevel(q, c.Chosen-1)
			assert.Less(t, lower.Predicted.Reliability, q.Reliability, "%s at %d", c.name(), c.Chosen-1)
		}
	}
}

func TestNothingMeetsTheQuestion(t *testing.T) {
	a, err := Run(t.Context(), Question{Nodes: 1000, Crash: 0.5, Reliability: 0.9999, Degree: 3},
		Options{Theory: true})
	require.NoError(t, err)
	assert.Nil(t, a.Recommended)
}

// TestTheoryKnowsNoTime: theory predicts no times, so it cannot say which protocol is the fastest.
func TestTheoryKnowsNoTime(t *testing.T) {
	_, err := Run(t.Context(), Question{Nodes: 100, Reliability: 0.99, Prefer: PreferTime},
		Options{Theory: true})
	var bad *problem.Error
	require.ErrorAs(t, err, &bad)
	assert.Contains(t, bad.Hint, "omit one of the two flags")
}

// TestLongSimulationsAgree compares theory with the simulator, for a question where failures are frequent.
func TestLongSimulationsAgree(t *testing.T) {
	testenv.Long(t)
	q := Question{Nodes: 200, Loss: 0.1, Crash: 0.2, Reliability: 0.8}
	for _, c := range protocols() {
		c = c.forQuestion(q)
		const runs = 150
		check, err := c.check(t.Context(), runs, Options{Seed: 3})
		require.NoError(t, err)
		p, packets := check.Predicted, check.Payload.Mean+check.Control.Mean
		low, high := wilson(check.Reached, check.Runs, 4)
		assert.True(t, low-0.05 <= p.Reliability && p.Reliability <= high+0.05,
			"%s: reliability %v, and %d of %d runs", c.name(), p.Reliability, check.Reached, check.Runs)
		assert.InDelta(t, p.Coverage, check.Coverage.Mean, 0.02, c.name())
		if p.Packets != nil {
			assert.InEpsilon(t, p.all(), packets, 0.25, c.name())
			assert.InEpsilon(t, p.Payload, check.Payload.Mean, 0.25, c.name())
		}
		assert.InEpsilon(t, packets, p.totalPackets, 0.4, "what runs are planned by")
	}
}

func TestCrashSparesTheOrigin(t *testing.T) {
	for crash, down := range map[float64]int{0.3: 30, 0.145: 15, 0.9: 90, 0.001: 0} {
		q := Question{Nodes: 100, Crash: crash, Reliability: 0.9}
		assert.EqualValues(t, 100-down, q.live())
		c := candidate(t, "dedup").forQuestion(q)
		design, err := experiment.ParseDesign(c.checkCommand(1)[2:]...)
		require.NoError(t, err)
		cfg, err := design.Points[0].Setup.Config(7)
		require.NoError(t, err)
		if down == 0 {
			assert.Empty(t, cfg.Faults)
			continue
		}
		require.Len(t, cfg.Faults, 1)
		assert.Zero(t, cfg.Faults[0].At)
		assert.Len(t, cfg.Faults[0].Nodes, down)
		assert.NotContains(t, cfg.Faults[0].Nodes, 1)
	}
}

// TestTooLargeIsSimulatedSmaller checks that the prediction is also for the smaller network.
func TestTooLargeIsSimulatedSmaller(t *testing.T) {
	c := candidate(t, "dedup").forQuestion(Question{Nodes: 5_000_000, Crash: 0.1, Reliability: 0.99})
	at := c.forSimulation()
	assert.LessOrEqual(t, at.question.Nodes, maxSimulatedNodes)
	assert.Equal(t, c.Chosen, at.Chosen)
	assert.Less(t, at.Predicted.Payload, c.Predicted.Payload)
	assert.LessOrEqual(t, at.Predicted.all()*minRuns, maxPackets)
	c = c.forQuestion(Question{Nodes: 1000, Crash: 0.1, Reliability: 0.99, Topology: topology.Full})
	at = c.forSimulation()
	assert.Equal(t, maxSimulatedFull, at.question.Nodes)
	assert.Equal(t, maxSimulatedFull-1, at.Degree)
	c = candidate(t, "rumor, once").forQuestion(Question{Nodes: 1_000_000, Reliability: 0.99})
	assert.Equal(t, c.params, c.forSimulation().params)
}

func TestAdviceInterrupted(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	_, err := Run(ctx, Question{Nodes: 100, Reliability: 0.99}, Options{})
	assert.ErrorIs(t, err, context.Canceled)
}
