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
	assert.Regexp(t, `runs 12 passed .* tried \d to \d nodes .* faults loss in \d+ runs, .* not tried .*crashes \(add `+
		`--crashes\).* verdict: valid This is no proof: a bug that shows in less than 22% of`, reportOf(t, r))
}

// TestLongCorrectNodesPass has a node that needs up to 5 s for each hop.
func TestLongCorrectNodesPass(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	r, err := search(t, judgetest.Batcher{Retry: 5 * time.Second}.Main, func(o *Options) {
		o.Runs, o.Crashes = 200, true
	})
	require.NoError(t, err)
	require.Equal(t, judge.Valid, r.Outcome, reportOf(t, r))
	assert.Equal(t, 200, r.Passed)
	assert.Len(t, r.Faults, len(faultKinds()))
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
			assert.GreaterOrEqual(t, f.Result.RecoveryMS, 60_000.0, "only the long recovery proves a failure")
		})
	}
}

// TestFailureIsShrunkAndSaved has a node that never retries, so one fault and two nodes are enough.
func TestFailureIsShrunkAndSaved(t *testing.T) {
	t.Parallel()
	r, err := search(t, judgetest.Batcher{Retry: time.Second, MaxTries: 1, Forgets: true}.Main,
		func(o *Options) { o.Base.Recovery, o.Fixed.Recovery = 8*time.Second, true })
	require.NoError(t, err)
	require.Equal(t, judge.Invalid, r.Outcome)
	f := r.Failure
	assert.Regexp(t, `^gossip judge line -n 2 --duration \S+ --rate \d+ --fault '[^']+' --recovery 8s --timeout 30s `+
		`--seed \d+ -- ./node$`, f.Command)
	assert.Regexp(t, `This smaller run fails [1-8] of 8 times: gossip judge line`, reportOf(t, r))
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

// TestInconclusiveRunsAreRepeated has a machine that is overloaded for some runs, in which all messages are lost.
func TestInconclusiveRunsAreRepeated(t *testing.T) {
	t.Parallel()
	for overloads, outcome := range map[int32]judge.Outcome{3: judge.Valid, 1000: judge.Inconclusive} {
		var runs atomic.Int32
		r, err := search(t, judgetest.Batcher{Retry: time.Second}.Main, func(o *Options) {
			o.Runs, o.Base.Recovery = 4, 4*time.Second
			o.Fixed = Fixed{Loss: true, Latency: true, Recovery: true}
			o.Judge = func(ctx context.Context, cfg judge.Config, _ string) (*judge.Result, error) {
				if began := time.Now(); runs.Add(1) <= overloads {
					cfg.Network.Loss, cfg.CPUWait = 1, func() time.Duration { return time.Since(began) }
				}
				return judge.Run(ctx, cfg)
			}
		})
		require.NoError(t, err)
		assert.Equal(t, outcome, r.Outcome, reportOf(t, r))
		assert.Nil(t, r.Failure)
		if outcome == judge.Valid {
			assert.Equal(t, [2]int{4, 3}, [2]int{r.Passed, r.Repeated})
		}
	}
}

func TestRecoveryGrowsForASlowProgram(t *testing.T) {
	t.Parallel()
	s := &searcher{Options: Options{Base: judge.Config{Recovery: DefaultRecovery}}}
	both := func() []time.Duration { return []time.Duration{s.recovery(false), s.recovery(true)} }
	assert.Equal(t, []time.Duration{5 * time.Second, time.Minute}, both())
	s.learnStall(15 * time.Second)
	assert.Equal(t, []time.Duration{30 * time.Second, 2 * time.Minute}, both())
	s.Base.Recovery, s.Fixed.Recovery = 20*time.Second, true
	assert.Equal(t, []time.Duration{20 * time.Second, 20 * time.Second}, both())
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
			require.NoError(t, cmp.Or(err, cfg.Validate()), "%s: %s", name, o.command(c, 0))
			for i, reduce := range reducers {
				if smaller := reduce(c); len(smaller) > 0 {
					check(smaller[int(c.seed)%len(smaller)], reducers[i+1:])
				}
			}
		}
		for number := range 25 {
			require.Equal(t, o.draw(number), o.draw(number))
			check(o.draw(number), []func(testCase) []testCase{keepOneFault, removeFaults, o.removeNodes,
				o.simplifyLinks, o.shorten})
		}
	}
}
