package search

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/judge"
	"gossip/internal/judge/judgetest"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// search runs a search on a virtual clock. change may be nil.
func search(t *testing.T, main judgetest.Main, change func(*Options)) (r *Result, err error) {
	t.Helper()
	o := Options{Base: judge.DefaultConfig(), Runs: DefaultRuns, Cores: 1, RecordDir: t.TempDir(),
		Progress: func(string, bool) {}}
	o.Base.Program, o.Base.Spec.Seed, o.Base.Start = []string{"./node"}, 1, judgetest.Starter(main)
	o.Base.Recovery, o.Base.Timeout = DefaultRecovery, DefaultTimeout
	o.Judge = func(ctx context.Context, cfg judge.Config, _ string) (*judge.Result, error) {
		return judge.Run(ctx, cfg)
	}
	if change != nil {
		change(&o)
	}
	synctest.Test(t, func(t *testing.T) { r, err = Run(t.Context(), o) })
	return r, err
}

func reportOf(t *testing.T, r *Result) string {
	t.Helper()
	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	return strings.Join(strings.Fields(out.String()), " ")
}

func TestPassSaysWhatWasTried(t *testing.T) {
	t.Parallel()
	r, err := search(t, judgetest.Batcher{Retry: time.Second, Forgets: true}.Main, func(o *Options) { o.Runs = 12 })
	require.NoError(t, err)
	require.Equal(t, judge.Valid, r.Outcome, reportOf(t, r))
	assert.Equal(t, 12, r.Passed)
	assert.Regexp(t, `^verdict: valid This is no proof: a bug that shows in less than 22% of .* runs 12 passed .* `+
		`tried \d to \d nodes .* faults loss in \d+ runs, .* not tried .*crashes \(add --crashes\)`, reportOf(t, r))
}

func TestLongCorrectNodesPass(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for name, node := range map[string]judgetest.Batcher{
		"5 s for each hop":    {Retry: 5 * time.Second},
		"exponential backoff": {Retry: time.Second, BacksOff: true},
		"a retry after 45 s":  {Retry: 45 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r, err := search(t, node.Main, func(o *Options) { o.Runs, o.Crashes = 100, true })
			require.NoError(t, err)
			require.Equal(t, judge.Valid, r.Outcome, reportOf(t, r))
			assert.Equal(t, 100, r.Passed)
			assert.Len(t, r.Faults, len(faultKinds()))
		})
	}
}

func TestLongBugsAreFound(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for name, node := range map[string]judgetest.Batcher{
		"three tries": {MaxTries: 3}, "queue": {AckClearsQueue: true}, "last batch": {AckClearsLast: true},
		"order": {IgnoresOld: true}, "forgets": {Forgets: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			node.Retry = time.Second
			r, err := search(t, node.Main, func(o *Options) { o.Crashes = node.Forgets })
			require.NoError(t, err)
			require.Equal(t, judge.Invalid, r.Outcome)
			f := r.Failure
			assert.Equal(t, finalRepeats, f.Repeats)
			assert.Positive(t, f.Failures)
			assert.LessOrEqual(t, strings.Count(f.Command, "--fault"), strings.Count(f.FirstCommand, "--fault"))
			assert.GreaterOrEqual(t, r.ElapsedMS, 60_000.0, "only the long stall proves a failure")
		})
	}
}

// TestFailureIsShrunkAndSaved has a node that never retries, so one fault and two nodes are enough.
func TestFailureIsShrunkAndSaved(t *testing.T) {
	t.Parallel()
	began := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC) // the start of the virtual clock
	milestones := make(map[string]time.Duration)         // when each kind of milestone was first reported
	r, err := search(t, judgetest.Batcher{Retry: time.Second, MaxTries: 1, Forgets: true}.Main, func(o *Options) {
		o.Progress = func(status string, isMilestone bool) {
			for _, kind := range []string{"The first lost value", "shrunk to", "gossip judge line -n 2"} {
				if isMilestone && strings.Contains(status, kind) && milestones[kind] == 0 {
					milestones[kind] = time.Since(began)
				}
			}
		}
	})
	require.NoError(t, err)
	require.Equal(t, judge.Invalid, r.Outcome)
	require.Len(t, milestones, 3)
	assert.Less(t, milestones["The first lost value"], 30*time.Second)
	assert.Less(t, milestones["gossip judge line -n 2"], time.Minute)
	assert.InDelta(t, 67_000, r.ElapsedMS, 7000, "the stall of a minute is the only wait")

	f := r.Failure
	assert.Regexp(t, `^gossip judge line -n 2 --duration \S+ --rate \d+ --fault '[^']+' --recovery 5s --timeout 30s `+
		`--repeat \d+ --seed \d+ -- ./node$`, f.Command)
	assert.Contains(t, f.FirstCommand, "--recovery 1m0s")
	assert.Regexp(t, `^verdict: invalid missing: .* this smaller run fails [1-8] of 8 times: gossip judge line`,
		reportOf(t, r))
	report, err := os.ReadFile(filepath.Join(f.Record, reportFile))
	require.NoError(t, err)
	assert.Contains(t, string(report), "verdict: invalid")
	assert.FileExists(t, filepath.Join(f.Record, TraceFile))
}

// exitsOn returns a correct node that exits when its input has a word.
func exitsOn(word string) judgetest.Main {
	return func(ctx context.Context, in io.Reader, out io.Writer) error {
		_ = judgetest.Batcher{Retry: time.Second}.Main(ctx, until{in, word}, out)
		return errors.New("KeyError")
	}
}

type until struct {
	io.Reader
	word string
}

func (u until) Read(b []byte) (int, error) {
	n, err := u.Reader.Read(b)
	if strings.Contains(string(b[:n]), u.word) {
		return 0, io.EOF
	}
	return n, err
}

func TestProgramThatExits(t *testing.T) {
	t.Parallel()
	record := t.TempDir()
	_, err := search(t, exitsOn("topology"), func(o *Options) { o.RecordDir = record })
	require.ErrorContains(t, err, "before it answered topology", "there is nothing to shrink")
	assert.FileExists(t, filepath.Join(record, reportFile))

	r, err := search(t, exitsOn(`"got"`), nil)
	require.NoError(t, err)
	assert.Contains(t, r.Failure.Error, "exited with code 1 at ")
	assert.NotContains(t, r.Failure.Command, "--fault")
	assert.Equal(t, finalRepeats, r.Failure.Failures)
}

// overload makes the first runs of a search find a machine that is overloaded, and nodes that do nothing from the
// message on that has the given word.
func overload(runs int32, word string) func(*Options) {
	hangs := func(ctx context.Context, in io.Reader, out io.Writer) error {
		_ = judgetest.Batcher{Retry: time.Second}.Main(ctx, until{in, word}, out)
		<-ctx.Done()
		return nil
	}

	var count atomic.Int32
	return func(o *Options) {
		o.Runs = 4
		o.Judge = func(ctx context.Context, cfg judge.Config, _ string) (*judge.Result, error) {
			began := time.Now()
			if cfg.Patience != nil && count.Add(1) <= runs {
				cfg.Start = judgetest.Starter(hangs)
				cfg.CPUWait = func() time.Duration { return time.Since(began) }
			}
			return judge.Run(ctx, cfg)
		}
	}
}

func TestInconclusiveRunsAreRepeated(t *testing.T) {
	t.Parallel()
	correct := judgetest.Batcher{Retry: time.Second}.Main

	r, err := search(t, correct, overload(3, "init"))
	require.NoError(t, err)
	assert.Equal(t, judge.Valid, r.Outcome, "a run that has not begun has shown nothing")
	assert.Equal(t, [2]int{4, 3}, [2]int{r.Passed, r.Repeated})

	r, err = search(t, correct, overload(1000, "init"))
	require.NoError(t, err)
	assert.Equal(t, judge.Inconclusive, r.Outcome)
	assert.Regexp(t, `^verdict: inconclusive .* 0 runs passed, but run \d did not`, reportOf(t, r))
}

// TestAPassDoesNotSettleAStall has a run that stalls under load, and passes when it is repeated.
func TestAPassDoesNotSettleAStall(t *testing.T) {
	t.Parallel()
	r, err := search(t, judgetest.Batcher{Retry: time.Second}.Main, overload(1, "broadcast"))
	require.NoError(t, err)
	assert.Equal(t, judge.Inconclusive, r.Outcome)
	assert.False(t, r.IsValid)
	assert.Equal(t, [2]int{4, 1}, [2]int{r.Passed, r.Repeated})
	assert.Regexp(t, `^gossip judge .* --recovery 1m0s --timeout 30s --seed \d+ -- ./node$`, r.Unsettled.Command)
	assert.Regexp(t, `^verdict: inconclusive .* Repeat it: gossip judge `, reportOf(t, r))
}

func TestWaitsGrowForASlowProgram(t *testing.T) {
	t.Parallel()
	const second = time.Second
	s := &searcher{Options: Options{Base: judge.Config{Recovery: DefaultRecovery, Timeout: DefaultTimeout}}}
	all := func() []time.Duration {
		return []time.Duration{s.suspectStall(), s.quickWaits("missing").recovery, s.stallLimit()}
	}
	assert.Equal(t, []time.Duration{5 * second, 5 * second, 60 * second}, all())
	assert.Equal(t, 5*second, s.quickWaits("silent").timeout)

	s.learnPace(15*second, 20*second)
	assert.Equal(t, []time.Duration{30 * second, 40 * second, 120 * second}, all())

	s.Base.Recovery, s.Fixed.Recovery = 20*second, true
	assert.Equal(t, []time.Duration{30 * second, 20 * second, 20 * second}, all())
}

// TestARareFailureIsRepeatedOften: (1 - 3.5/9) to the 10th and (1 - 0.5/9) to the 81st power are the first below 1%.
func TestARareFailureIsRepeatedOften(t *testing.T) {
	t.Parallel()
	for failures, want := range map[int]int{8: 5, 4: 10, 1: 85, 0: 100} {
		assert.Equal(t, want, repeats{runs: 8, failures: failures}.repeatsToShow())
	}
}

func TestRecordsDoNotOverwriteEachOther(t *testing.T) {
	t.Parallel()
	name := filepath.Join(t.TempDir(), "judge-failure-missing-seed-1")
	for _, suffix := range []string{"", "-2", "-3"} {
		dir, err := createDir(name)
		require.NoError(t, err)
		assert.Equal(t, name+suffix, dir)
	}
}

// TestEveryCaseIsValid checks the drawn cases and the ways to shrink them, also with fixed settings.
func TestEveryCaseIsValid(t *testing.T) {
	t.Parallel()
	for name, fix := range map[string]func(*Options){
		"nothing":          func(*Options) {},
		"a short workload": func(o *Options) { o.Base.Duration, o.Fixed.Duration = 50*time.Millisecond, true },
		"a low rate":       func(o *Options) { o.Base.Rate, o.Fixed.Rate = 0.5, true },
		"two nodes for a second": func(o *Options) {
			o.Base.Spec, o.Fixed.Topology = topology.Spec{Kind: topology.Line, N: 2, Seed: 1}, []string{"line"}
			o.Base.Graph, _ = topology.Generate(o.Base.Spec)
			o.Base.Duration, o.Fixed.Duration = time.Second, true
			o.Base.Network.Loss, o.Fixed.Loss = 1, true
		},
	} {
		o := &Options{Base: judge.DefaultConfig(), Crashes: true}
		fix(o)
		var check func(c testCase, reducers []func(testCase) []testCase)
		check = func(c testCase, reducers []func(testCase) []testCase) {
			cfg, err := o.config(c)
			require.NoError(t, cmp.Or(err, cfg.Validate()), "%s: %s", name, o.command(c, waits{}, 1))
			for i, reduce := range reducers {
				if smaller := reduce(c); len(smaller) > 0 {
					check(smaller[int(c.seed)%len(smaller)], reducers[i+1:])
				}
			}
		}
		for number := range 25 {
			require.Equal(t, o.draw(number), o.draw(number))
			check(o.draw(number), []func(testCase) []testCase{keepOneFault, removeFaults, o.removeNodes,
				o.simplifyLinks, o.shorten, o.minimize})
			check(o.draw(number), []func(testCase) []testCase{o.minimize, o.shorten})
		}
	}
}
