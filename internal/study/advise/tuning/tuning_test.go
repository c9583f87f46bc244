package tuning

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
)

// settings reads words like latency=1ms.
func paramsOf(words string) (all []param.Setting) {
	for word := range strings.FieldsSeq(words) {
		name, value, _ := strings.Cut(word, "=")
		all = append(all, param.Setting{Name: name, Value: value})
	}
	return all
}

func preset(t *testing.T, name string) scenario.Preset {
	p, err := scenario.LookupPreset(name)
	require.NoError(t, err)
	return p
}

func networkOf(t *testing.T, q Question) *network {
	q, err := q.complete()
	require.NoError(t, err)
	n, err := newNetwork(q)
	require.NoError(t, err)
	return n
}

func TestParseRate(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]float64{
		"0.001": 0.001, "1e-6": 1e-6, "12/node/day": 0.5, "24 / Cluster / day": 0.01, "168/network/week": 0.01,
	} {
		rate, err := ParseRate(value)
		require.NoError(t, err, value)
		assert.InEpsilon(t, want, rate.perNodeHour(100), 1e-9, value)
		again, _ := ParseRate(rate.String())
		assert.Equal(t, rate, again)
	}
	for value, want := range map[string]string{
		"1/day": "1/cluster/day for all nodes together, or 1/node/day", "0": "no settings rule out",
		"": "positive", "-1": "positive", "NaN": "positive", "Inf": "positive", "1%": "positive",
		"1/rack/day": "positive", "1/node/fortnight": "positive",
	} {
		_, err := ParseRate(value)
		assert.ErrorContains(t, err, want, value)
	}
}

func TestFormulasByHand(t *testing.T) {
	t.Parallel()
	n := networkOf(t, Question{Nodes: 100, Loss: 0.1, Network: paramsOf("latency=10ms")})
	m := n.model(n.start, 100)
	assert.Equal(t, 20*time.Millisecond, n.longestRoundTrip)
	assert.InDelta(t, 8, m.minSuspicion(), 1e-9)
	assert.InDelta(t, (3.2866+1.5050)*0.11, m.spreadTime(), 1e-3) // f = 0.9 x (3 + 2/5)
	// There is time for one handshake, and for two retransmissions, of the request or of the reply.
	overTCP := 1 - 0.81*0.81*(1+2*0.1+3*0.01)
	assert.InDelta(t, 0.19*overTCP*0.3439*0.3439*0.3439, m.suspicionRate(), 1e-9)
	assert.InEpsilon(t, 99*2.04e-5, m.missedRefutations(0), 1e-3) // e^(-0.9 x 12)
	assert.Equal(t, []float64{10_527, 8400}, []float64{m.predict().DetectMS, m.predict().PauseMS})
	assert.InDelta(t, 2.996, upperCount(0), 1e-3)
	assert.InDelta(t, 4.744, upperCount(1), 1e-3)
}

func TestRecommendations(t *testing.T) {
	t.Parallel()
	const s = time.Second
	for name, c := range testenv.SampleByName(7, map[string]struct {
		q    Question
		want string
	}{
		"the goal is met":     {Question{Goals: Goals{Detect: 20 * s}}, ""},
		"faster":              {Question{Goals: Goals{Detect: 11 * s}}, "suspicion=3"},
		"keeps confirmations": {Question{Goals: Goals{Detect: 8 * s}}, "interval=600ms timeout=300ms"},
		"long pause":          {Question{Goals: Goals{Pause: 15 * s}}, "interval=1.5s"},
		"loss":                {Question{Loss: 0.1, Goals: Goals{FalseAlarms: Rate{PerHour: 1e-3}}}, "retransmit=6"},
		"slow links": {Question{Network: paramsOf("latency=300ms"), Goals: Goals{Detect: 60 * s}},
			"interval=2s timeout=790ms"},
		"own settings": {Question{Params: paramsOf("SuspicionMult=8"), Goals: Goals{Detect: 16 * s}}, "suspicion=5"},
	}) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c.q.Nodes = 300
			a, err := ask(t.Context(), c.q, Options{Theory: true})
			require.NoError(t, err)
			require.NoError(t, a.Err())
			var got []string
			for _, change := range a.Changes {
				got = append(got, strings.TrimPrefix(change.Param, "swim_")+"="+change.New)
			}
			assert.Equal(t, c.want, strings.Join(got, " "))
			assert.True(t, a.Recommended.Fits)
		})
	}
}

func TestImpossibleGoalsGetTheClosestSettings(t *testing.T) {
	t.Parallel()
	q := Question{Nodes: 100, Goals: Goals{Detect: 10 * time.Second, Pause: 20 * time.Second}}
	a, err := ask(t.Context(), q, Options{Theory: true})
	require.NoError(t, err)
	assert.Nil(t, a.Recommended)
	assert.Equal(t, Verdicts{Detect: Missed, Pause: Predicted}, a.Closest.Verdicts)
	assert.Regexp(t, `a detection time of 2\d\.?\d?s and a pause of 2\d`, problem.HintOf(a.Err()))

	q.Network = paramsOf("latency=1m")
	a, err = ask(t.Context(), q, Options{Theory: true})
	require.NoError(t, err)
	assert.EqualError(t, a.Err(), "no probe interval up to 1m30s fits a round trip of 120s")
	assert.NoError(t, a.WriteText(text.Page{Writer: new(strings.Builder)}))
}

// The block must have all that differs from Consul's defaults, and not only the changes.
func TestTheBlockForConsulHasAllThatDiffersFromItsDefaults(t *testing.T) {
	t.Parallel()
	q := Question{Nodes: 100, Preset: preset(t, "consul-wan"), Params: paramsOf("gossip_interval=1s indirect=5"),
		Goals: Goals{Detect: 55 * time.Second}}
	a, err := ask(t.Context(), q, Options{Theory: true})
	require.NoError(t, err)
	assert.Equal(t, "gossip_wan {\n  suspicion_mult = 4\n  gossip_interval = \"1s\"\n}\n", a.ConsulConfig)
	assert.Equal(t, []string{
		"The figures assume IndirectChecks = 5, which Consul cannot set; it uses 3.",
		"The block is only for Consul; Nomad has none of these settings.",
	}, a.Warnings)
}

func TestVerdictsFollowFromGoalsPredictionsAndChecks(t *testing.T) {
	t.Parallel()
	goals, predicted := Targets{10_000, 0.01, 5000}, Prediction{DetectMS: 9900, FalseAlarms: 0.001, PauseMS: 6000}
	for name, c := range map[string]struct {
		change func(*Check)
		want   Verdicts
	}{
		"shown":            {func(*Check) {}, Verdicts{Met, Met, Met}},
		"fewer nodes":      {func(c *Check) { c.Nodes = 50 }, Verdicts{NotRefuted, NotRefuted, NotRefuted}},
		"wide interval":    {func(c *Check) { c.Crash.CI95MS = 600 }, Verdicts{NotRefuted, Met, Met}},
		"slow":             {func(c *Check) { c.Crash.MeanMS = 10_001 }, Verdicts{Missed, Met, Met}},
		"undetected crash": {func(c *Check) { c.Crash.Detected-- }, Verdicts{Missed, Met, Met}},
		"too few hours":    {func(c *Check) { c.Idle.FalseAlarmsHigh = 0.03 }, Verdicts{Met, NotRefuted, Met}},
		"false alarms": {func(c *Check) { c.Idle.FalseAlarms, c.Idle.FalseAlarmsHigh = 0.02, 0.05 },
			Verdicts{Met, Missed, Met}},
		"fatal pauses":  {func(c *Check) { c.Pause.Survived = 18 }, Verdicts{Met, Met, Missed}},
		"shorter pause": {func(c *Check) { c.Pause.PauseMS = 3000 }, Verdicts{Met, Met, Missed}},
	} {
		runs := Simulation{Runs: 20}
		check := Check{Nodes: 100, Predicted: predicted, Idle: IdleCheck{FalseAlarmsHigh: 0.009},
			Crash: CrashCheck{Simulation: runs, Detected: 20, MeanMS: 9500, CI95MS: 400},
			Pause: PauseCheck{Simulation: runs, PauseMS: 6000, Survived: 19}}
		c.change(&check)
		r := Result{Predicted: predicted, Check: &check}
		r.judge(goals, 100)
		assert.Equal(t, c.want, r.Verdicts, name)
	}
}

func TestLongSearchMovesOnAfterAFailedCheck(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	n := networkOf(t, Question{Nodes: 300})
	a := Advice{Goals: Targets{DetectMS: 11_000}}
	slowerThanPredicted := func(s Settings) (Result, error) {
		p := n.model(s, n.nodes).predict()
		r := Result{Settings: s, Fits: true, Predicted: p,
			Check: &Check{Nodes: n.nodes, Predicted: p, Crash: CrashCheck{MeanMS: 1.3 * p.DetectMS}}}
		r.judge(a.Goals, n.nodes)
		return r, nil
	}
	require.NoError(t, a.search(n.candidates(), slowerThanPredicted))
	require.Len(t, a.Rejected, 1)
	assert.Equal(t, 3, a.Rejected[0].Settings.Suspicion)
	assert.Equal(t, Met, a.Recommended.Verdicts.Detect)
}

func TestLargeNetworksAreScaledDown(t *testing.T) {
	t.Parallel()
	matrix := filepath.Join(t.TempDir(), "rtt.csv")
	require.NoError(t, os.WriteFile(matrix, []byte(",a,b,c\na,1,20,300\nb,20,1,310\nc,300,310,1\n"), 0o600))
	n := networkOf(t, Question{Network: append(paramsOf("zone-sizes=b=60000,a=39999,c=1"),
		param.Setting{Name: "rtt-matrix", Value: matrix})})
	assert.Equal(t, 310*time.Millisecond, n.longestRoundTrip, "the region with one node counts")
	words := n.words(n.start, 1000)
	assert.Contains(t, words, "b=599,a=400,c=1")
	require.NoError(t, os.Remove(matrix)) // a pipe can be read only once
	_, err := n.sweep.Variant(words...)
	assert.NoError(t, err)
}

func TestTheWorldIsSampledAndCanBeScaledDown(t *testing.T) {
	t.Parallel()
	n := networkOf(t, Question{Nodes: 10_000, Network: paramsOf("latency=world")})
	assert.InDelta(t, 0.0533, n.meanLatency.Seconds(), 0.002, "the mean over the cities, weighted by their nodes")
	assert.Equal(t, 311*time.Millisecond, n.longestRoundTrip)
	assert.Equal(t, 100, n.minNodes())
}

func TestAnInterruptEndsTheAdvice(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := ask(ctx, Question{Nodes: 20}, Options{})
	assert.ErrorIs(t, err, context.Canceled)
}

// The loss is so high and the retransmissions are so few that false alarms are frequent enough to count.
func TestLongFormulasMatchSimulations(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	q := Question{Nodes: 60, Loss: 0.1, Preset: preset(t, "memberlist-local"), Params: paramsOf("retransmit=3")}
	n := networkOf(t, q)
	c := n.newChecker(n.start, n.nodes, Options{Seed: 1})
	c.budget /= 2
	crash, err := c.crash(t.Context())
	require.NoError(t, err)
	idle, err := c.idle(t.Context(), 0)
	require.NoError(t, err)
	p := c.predict()
	assert.InEpsilon(t, p.DetectMS, crash.MeanMS, 0.1)
	assert.InEpsilon(t, p.FalseSuspicions, idle.FalseSuspicions, 0.2)
	assert.InEpsilon(t, p.FalseAlarms, idle.FalseAlarms, 0.5)
}

func TestMoreRetransmissionsHaveAWarning(t *testing.T) {
	a, err := ask(t.Context(), Question{Nodes: 100, Preset: preset(t, "consul-lan")}, Options{Theory: true})
	require.NoError(t, err)
	assert.NotContains(t, strings.Join(a.warnings(), " "), "as many copies")

	recommended := a.Start
	recommended.Settings.Retransmit = 12
	a.Recommended = &recommended
	assert.Contains(t, strings.Join(a.warnings(), " "), "cost 3 times as many copies")
}

// ask returns the advice for a question.
func ask(ctx context.Context, q Question, o Options) (Advice, error) {
	task, err := NewTask(q, o.Theory)
	if err != nil {
		return Advice{}, err
	}
	return task.Run(ctx, o)
}
