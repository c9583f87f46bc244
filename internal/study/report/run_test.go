package report

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

type makeRun = func(context.Context, *sim.Worker, runspec.Config) (experiment.Run, error)

// fake returns a run without simulating it. Its time is its seed.
func fake(_ context.Context, _ *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
	return experiment.Run{Hash: fmt.Sprint(cfg.Seed),
		Result: measure.Result{Seed: cfg.Seed, End: trace.Quiet, Time: float64(cfg.Seed),
			Hops: []int{1, int(cfg.Seed % 5)}}}, nil
}

func fakeDesign(t *testing.T, points, runs, workers int, run makeRun) *experiment.Design {
	d, err := experiment.ParseDesign("line", "-n", fmt.Sprintf("1..%d", points),
		"--runs", strconv.Itoa(runs), "--seed", "7")
	require.NoError(t, err)
	d.Workers, d.Make = workers, run
	return d
}

func TestRunsAreTheSameForAnyWorkers(t *testing.T) {
	want, err := Run(t.Context(), fakeDesign(t, 3, 20, 1, fake), nil)
	require.NoError(t, err)
	require.Len(t, want.Points, 3)
	assert.False(t, want.Interrupted)
	for _, p := range want.Points {
		require.Len(t, p.Runs, 20)
		for r, run := range p.Runs {
			assert.Equal(t, r, run.Number)
			assert.Equal(t, experiment.RunSeed(7, r), run.Seed, "all points have the same seeds")
		}
	}
	for workers := range 9 {
		got, err := Run(t.Context(), fakeDesign(t, 3, 20, workers, fake), nil)
		require.NoError(t, err)
		for i, p := range got.Points {
			assert.Equal(t, want.Points[i].Runs, p.Runs)
		}
	}
}

func TestProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := fakeDesign(t, 1, 2, 1, fake)
		d.Make = func(_ context.Context, w *sim.Worker, _ runspec.Config) (experiment.Run, error) {
			w.SetProgress(0.25)
			time.Sleep(600 * time.Millisecond)
			return experiment.Run{}, nil
		}
		var shown []float64
		_, err := Run(t.Context(), d, func(done, total int, running float64) {
			assert.Equal(t, 2, total)
			shown = append(shown, float64(done)+running)
		})
		require.NoError(t, err)
		assert.Equal(t, []float64{0.25, 1, 1.25, 2}, shown, "each run once, in order, and twice a second in between")
	})
}

func TestInterruptedRunsAreLeftOut(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var made atomic.Int64
	d := fakeDesign(t, 2, 10, 2, func(ctx context.Context, _ *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
		if made.Add(1) > 5 {
			cancel()
			<-ctx.Done()
			return experiment.Run{}, ctx.Err()
		}
		return fake(ctx, nil, cfg)
	})
	got, err := Run(ctx, d, nil)
	require.ErrorIs(t, err, context.Canceled)
	assert.True(t, got.Interrupted)
	// A run that finished just when the context ended may be missing.
	assert.InDelta(t, 4.5, len(got.Points[0].Runs), 0.5)
	assert.Empty(t, got.Points[1].Runs)
}

func TestAFailureEndsTheOthers(t *testing.T) {
	broken := errors.New("broken")
	d := fakeDesign(t, 100, 100, 2, func(_ context.Context, _ *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
		if cfg.Seed == experiment.RunSeed(7, 3) {
			return experiment.Run{}, broken
		}
		return experiment.Run{}, nil
	})
	_, err := Run(t.Context(), d, nil)
	require.ErrorIs(t, err, broken)
	assert.ErrorContains(t, err, "run 4 (seed ")

	d = fakeDesign(t, 1, 5, 2, fake)
	d.Points[0].Setup.Topology.Kind = "broken"
	_, err = Run(t.Context(), d, nil)
	assert.Regexp(t, `^set up run [12] \(seed [0-9]+\): there is no topology "broken"$`, err,
		"whichever of the two workers is first")
}
