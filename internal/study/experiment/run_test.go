package experiment

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"gossip/internal/model/fault"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/topology"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

type makeRun = func(context.Context, *sim.Worker, sim.Config) (Run, error)

// fake returns a run without simulating it. Its time is its seed.
func fake(_ context.Context, _ *sim.Worker, cfg sim.Config) (Run, error) {
	return Run{Hash: fmt.Sprint(cfg.Seed),
		Result: sim.Result{Seed: cfg.Seed, End: sim.Quiet, Time: float64(cfg.Seed),
			Hops: []int{1, int(cfg.Seed % 5)}}}, nil
}

func fakeDesign(t *testing.T, points, runs, workers int, run makeRun) *Design {
	d, err := ParseDesign("line", "-n", fmt.Sprintf("1..%d", points),
		"--runs", strconv.Itoa(runs), "--seed", "7")
	require.NoError(t, err)
	d.Workers, d.Make = workers, run
	return d
}

func TestRunsAreTheSameForAnyWorkers(t *testing.T) {
	want, err := fakeDesign(t, 3, 20, 1, fake).Run(t.Context(), nil)
	require.NoError(t, err)
	require.Len(t, want.Points, 3)
	assert.False(t, want.Interrupted)
	for _, p := range want.Points {
		require.Len(t, p.Runs, 20)
		for r, run := range p.Runs {
			assert.Equal(t, r, run.Number)
			assert.Equal(t, RunSeed(7, r), run.Seed, "all points have the same seeds")
		}
	}
	for workers := range 9 {
		got, err := fakeDesign(t, 3, 20, workers, fake).Run(t.Context(), nil)
		require.NoError(t, err)
		for i, p := range got.Points {
			assert.Equal(t, want.Points[i].Runs, p.Runs)
		}
	}
}

func TestSeeds(t *testing.T) {
	assert.Equal(t, uint64(7), RunSeed(7, 0), "the first run has the seed of the experiment")
	seen := make(map[uint64]bool)
	for _, seed := range []uint64{0, 1, 2, 7} {
		for run := range 1000 {
			seen[RunSeed(seed, run)] = true
		}
	}
	assert.Len(t, seen, 4000, "neighboring seeds share no runs")
	assert.Equal(t, uint64(0x27e8ac81e7bc3b89), RunSeed(7, 1), "the same for ever")
}

func TestProgress(t *testing.T) {
	var last atomic.Int64
	_, err := fakeDesign(t, 2, 5, 3, fake).Run(t.Context(), func(done, total int) {
		assert.Equal(t, 10, total)
		assert.Equal(t, last.Add(1), int64(done), "each run once, in order")
	})
	require.NoError(t, err)
	assert.Equal(t, int64(10), last.Load())
}

func TestInterruptedRunsAreLeftOut(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var made atomic.Int64
	d := fakeDesign(t, 2, 10, 2, func(ctx context.Context, _ *sim.Worker, cfg sim.Config) (Run, error) {
		if made.Add(1) > 5 {
			cancel()
			<-ctx.Done()
			return Run{}, ctx.Err()
		}
		return fake(ctx, nil, cfg)
	})
	got, err := d.Run(ctx, nil)
	require.NoError(t, err)
	assert.True(t, got.Interrupted)
	// A run that finished just when the context ended may be missing.
	assert.InDelta(t, 4.5, len(got.Points[0].Runs), 0.5)
	assert.Empty(t, got.Points[1].Runs)
}

func TestAFailureEndsTheOthers(t *testing.T) {
	broken := errors.New("broken")
	d := fakeDesign(t, 100, 100, 2, func(_ context.Context, _ *sim.Worker, cfg sim.Config) (Run, error) {
		if cfg.Seed == RunSeed(7, 3) {
			return Run{}, broken
		}
		return Run{}, nil
	})
	_, err := d.Run(t.Context(), nil)
	require.ErrorIs(t, err, broken)
	assert.ErrorContains(t, err, "run 4 (seed ")

	d = fakeDesign(t, 1, 5, 2, fake)
	d.Points[0].Setup.Topology.Kind = "broken"
	_, err = d.Run(t.Context(), nil)
	assert.Regexp(t, `^set up run [12] \(seed [0-9]+\): there is no topology "broken"$`, err,
		"whichever of the two workers is first")
}

func TestSummarize(t *testing.T) {
	s := summarize(nil, []Run{
		{Result: sim.Result{End: sim.Quiet, Hops: []int{1, 2}}},
		{Result: sim.Result{End: sim.Quiet, Hops: []int{1, 3, 4}}},
		{Result: sim.Result{End: sim.Expired, Hops: []int{1}}},
	})
	assert.Len(t, s.Runs, 3)
	assert.Equal(t, map[sim.End]int{sim.Quiet: 2, sim.Expired: 1}, s.Ends)
	assert.InDeltaSlice(t, []float64{1, 5.0 / 3, 4.0 / 3}, s.Hops, 1e-12)
	assert.Empty(t, s.Metrics, "no run has a value")
}

func TestWorkers(t *testing.T) {
	d := &Design{Runs: 1, Points: make([]designPoint, 1)}
	require.NoError(t, d.Fit(0))
	assert.Equal(t, 1, d.Workers, "no more workers than runs")
	d = &Design{Runs: 100, Points: make([]designPoint, 1), memory: 60}
	require.NoError(t, d.Fit(100))
	assert.Equal(t, 1, d.Workers, "two runs do not fit")
}

func TestSetup(t *testing.T) {
	rule, err := catalog.NewProtocol("dedup", nil)
	require.NoError(t, err)
	s := Setup{
		Topology: topology.Spec{Kind: "random", N: 10, Values: map[string]float64{"degree": 3}, Seed: 1},
		Protocol: rule, Load: Load{Count: 12, From: "all", Interval: 5, Size: 4, Relays: 2},
	}
	cfg, err := s.Config(7)
	require.NoError(t, err)
	want, err := topology.Generate(topology.Spec{Kind: "random", N: 10,
		Values: map[string]float64{"degree": 3}, Seed: 7})
	require.NoError(t, err)
	for id := range want.IDs() {
		assert.Equal(t, want.NeighborIDs(id), cfg.Graph.NeighborIDs(id),
			"the graph of start-network --seed 7")
	}
	require.Len(t, cfg.Messages, 12)
	assert.Equal(t, sim.Message{At: 0, Origin: 1, Text: "0001", Relays: 2}, cfg.Messages[0])
	assert.Equal(t, sim.Message{At: 55, Origin: 2, Text: "0012", Relays: 2}, cfg.Messages[11])
	require.NoError(t, cfg.Validate())

	s.Load = Load{Count: 1000, From: "random"}
	cfg, err = s.Config(7)
	require.NoError(t, err)
	origins := make(map[int]int)
	for _, m := range cfg.Messages {
		origins[m.Origin]++
	}
	assert.Len(t, origins, 10, "every node is drawn")
	again, err := s.Config(7)
	require.NoError(t, err)
	assert.Equal(t, cfg.Messages, again.Messages)

	s.Topology, s.Graphs = topology.Spec{Kind: "grid", N: 9}, new(Graphs)
	a, err := s.Config(1)
	require.NoError(t, err)
	b, err := s.Config(2)
	require.NoError(t, err)
	assert.Same(t, a.Graph, b.Graph, "what is not random is laid out once")
}

// If all messages have the same origin, a random crash spares it. Without the origin there is nothing to
// measure.
func TestCrashesSpareTheOneOrigin(t *testing.T) {
	rule, err := catalog.NewProtocol("dedup", nil)
	require.NoError(t, err)
	crash, err := fault.Parse("crash 90% at 1s", fault.Clock{})
	require.NoError(t, err)
	for name, tt := range map[string]struct {
		load   Load
		spared bool
	}{
		"one origin":          {Load{Count: 3, Node: 7}, true},
		"each in turn":        {Load{Count: 3, From: "all"}, false},
		"random origins":      {Load{Count: 3, From: "random"}, false},
		"one from all":        {Load{Count: 1, From: "all"}, true},
		"one at a random one": {Load{Count: 1, From: "random"}, true},
		"aggregation":         {Load{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := Setup{Topology: topology.Spec{Kind: topology.Line, N: 10}, Protocol: rule, Load: tt.load,
				Faults: fault.Plan{crash}}
			crashed := 0
			for seed := range uint64(50) {
				cfg, err := s.Config(seed)
				require.NoError(t, err)
				require.Len(t, cfg.Faults[0].Nodes, 9)
				origin := 7
				if len(cfg.Messages) > 0 {
					origin = cfg.Messages[0].Origin
				}
				if slices.Contains(cfg.Faults[0].Nodes, origin) {
					crashed++
				}
			}
			assert.Equal(t, tt.spared, crashed == 0, "%d of 50 runs", crashed)
		})
	}
}

// Messages have equal intervals. In a synchronous run, a message is published at the start of its round.
func TestPace(t *testing.T) {
	const round = 50 * time.Millisecond
	for name, tt := range map[string]struct {
		gap   float64
		round time.Duration
		want  []time.Duration
	}{
		"all at once": {0, 0, []time.Duration{0, 0, 0}},
		"at any time": {5e6, 0, []time.Duration{0, 5e6, 10e6}},
		"thirds of a second": {1e9 / 3.0, 0,
			[]time.Duration{0, 333_333_333, 666_666_667, 1e9, 1_333_333_333}},
		"three a round": {float64(round) / 3, round,
			[]time.Duration{0, 0, 0, round, round, round, 2 * round}},
		"one a round": {float64(round), round, []time.Duration{0, round, 2 * round}},
		"two in three rounds": {float64(round) * 1.5, round,
			[]time.Duration{0, round, 3 * round, 4 * round, 6 * round}},
		"one in two and a half": {float64(round) * 2.5, round,
			[]time.Duration{0, 2 * round, 5 * round, 7 * round}},
		"more than there are": {float64(round) / 10, round, []time.Duration{0, 0, 0}},
		"three in ten rounds": {float64(round) / 0.3, round,
			[]time.Duration{0, 3 * round, 6 * round, 10 * round}},
	} {
		t.Run(name, func(t *testing.T) {
			var at []time.Duration
			load := Load{Count: len(tt.want), Node: 1, Interval: tt.gap, Round: tt.round}
			for _, m := range load.Messages(4, 1) {
				at = append(at, m.At)
			}
			assert.Equal(t, tt.want, at)
		})
	}
}

func TestValues(t *testing.T) {
	assert.Nil(t, Values{}.ForNodes(3, 1), "ids are what the simulator takes by itself")
	assert.Equal(t, []float64{1, 2}, Values{Listed: []float64{1, 2}}.ForNodes(2, 1))
	drawn := Values{Uniform: true, High: 1}.ForNodes(1000, 1)
	sum := 0.0
	for _, v := range drawn {
		require.True(t, v >= 0 && v < 1)
		sum += v
	}
	assert.InDelta(t, 500, sum, 30)
	assert.Equal(t, drawn, Values{Uniform: true, High: 1}.ForNodes(1000, 1))
	assert.NotEqual(t, drawn, Values{Uniform: true, High: 1}.ForNodes(1000, 2))
}

// The estimate is at least 0.8 and at most 2.5 times the measured memory, which includes the program itself.
func TestMemory(t *testing.T) {
	const million = 1_000_000
	inRounds := sim.Rounds{Synchronous: true}
	for _, tt := range []struct {
		protocol string
		nodes    int
		edges    float64
		load     Load
		rounds   sim.Rounds
		measured int64 // KiB
	}{
		{"dedup", million, 1.5 * million, Load{Count: 1}, sim.Rounds{}, 431_604},
		{"flood", million, 1.5 * million, Load{Count: 1}, sim.Rounds{}, 611_740},
		{"rumor", million, 5e11 - 5e5, Load{Count: 1}, sim.Rounds{}, 1_452_760},
		{"averaging", million, 5e11 - 5e5, Load{}, sim.Rounds{}, 401_176},
		{"dedup", 3000, 4_498_500, Load{Count: 1}, sim.Rounds{}, 1_270_748},
		{"dedup", 3000, 4_498_500, Load{Count: 1, Relays: 64}, sim.Rounds{}, 1_270_748},
		{"dedup", 3000, 4_498_500, Load{Count: 1}, inRounds, 1_882_808},
		{"dedup", 10_000, 30_000, Load{Count: 100}, sim.Rounds{}, 609_968},
		{"flood", 10_000, 30_000, Load{Count: 100}, sim.Rounds{}, 860_992},
		{"flood", 10_000, 30_000, Load{Count: 100}, inRounds, 1_150_328},
		{"rumor", 10_000, 30_000, Load{Count: 100}, sim.Rounds{}, 926_336},
		{"hybrid", 10_000, 30_000, Load{Count: 100}, sim.Rounds{}, 1_001_564},
		{"plumtree", 100_000, 300_000, Load{Count: 1}, sim.Rounds{}, 120_964},
		{"gossipsub", 700, 244_650, Load{Count: 1, Topic: "a"}, sim.Rounds{}, 322_356},
		{"antientropy", 100_000, 300_000, Load{Count: 1}, sim.Rounds{}, 155_548},
		{"flood", 500, 124_750, Load{Count: 1, Relays: 64}, sim.Rounds{}, 1_862_948},
		{"flood", 300, 44_850, Load{Count: 4, Relays: 16}, sim.Rounds{}, 543_944},
		{"flood", 300, 44_850, Load{Count: 1, Relays: 64}, inRounds, 1_375_712},
		{"flood", 1000, 2000, Load{Count: 10, Relays: 64}, sim.Rounds{}, 257_832},
		{"flood", 1000, 3000, Load{Count: 10, Relays: 64}, inRounds, 723_924},
		{"flood", 100_000, 150_000, Load{Count: 1, Relays: 64}, inRounds, 2_611_848},
		{"flood", 100_000, 99_999, Load{Count: 1, Relays: 64}, sim.Rounds{}, 56_760}, // a line
		{"flood", 10, 45, Load{Count: 1000, Size: 1 << 20}, sim.Rounds{}, 1_228_940},
	} {
		rule, err := catalog.NewProtocol(tt.protocol, nil)
		require.NoError(t, err)
		s := Setup{Protocol: rule, Load: tt.load, Rounds: tt.rounds}
		got := s.estimateMemory(tt.nodes, tt.edges) >> 10
		assert.Greater(t, got*10, tt.measured*8, "%v", tt)
		assert.Less(t, got, tt.measured*5/2, "%v", tt)
	}
}

// Texts of all sizes have the right length.
func TestNumbered(t *testing.T) {
	for _, size := range []int{2, 1000, 999_999, 1_000_001, 1 << 20} {
		assert.Len(t, paddedNumber(42, size), size)
	}
	assert.Equal(t, "00042", paddedNumber(42, 5))
	assert.Equal(t, "1000", paddedNumber(1000, 2))
}

func TestPresetRuns(t *testing.T) {
	for name, tt := range map[string]struct {
		protocol string
		nodes    int
		edges    float64
		messages int
		relays   int
		effort   time.Duration
		runs     int
	}{
		"a complete graph":          {"flood", 1000, 499_500, 1, 1, 999 * time.Millisecond, 4},
		"each message twice":        {"flood", 1000, 499_500, 1, 2, 1998 * time.Millisecond, 3},
		"a limit that is not known": {"dedup", 1000, 499_500, 1, 2, 999 * time.Millisecond, 4},
		"a sparse graph":            {"dedup", 1000, 1500, 1, 0, 3 * time.Millisecond, 20},
		"many messages":             {"dedup", 1000, 1500, 100, 1, 300 * time.Millisecond, 13},
		"cycles":                    {"rumor", 1000, 499_500, 1, 1, 10 * time.Millisecond, 20},
		"a million nodes":           {"rumor", 1_000_000, 499_999_500_000, 1, 1, 10 * time.Second, 3},
		"means":                     {"averaging", 100_000, 150_000, 0, 0, 2500 * time.Millisecond, 3},
		"more than can be counted":  {"flood", 1 << 24, 1 << 47, 1_000_000, 64, 1 << 62, 3},
		"nothing to do":             {"dedup", 1, 0, 1, 1, 0, 20},
	} {
		t.Run(name, func(t *testing.T) {
			rule, err := catalog.NewProtocol(tt.protocol, nil)
			require.NoError(t, err)
			effort := estimateTime(rule, tt.nodes, tt.edges, tt.messages, tt.relays)
			assert.Equal(t, tt.effort, effort)
			assert.Equal(t, tt.runs, presetRuns(effort))
		})
	}
}
