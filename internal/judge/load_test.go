package judge

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"gossip/internal/base/problem"
	"gossip/internal/judge/judgetest"
	"gossip/internal/judge/verdict"
	"gossip/internal/model/link"
)

// losing returns a Config.CPUWait for a machine that loses a fraction of the time between two times, which
// count from its first call.
func losing(fraction float64, from, to time.Duration) func() time.Duration {
	var began time.Time
	return func() time.Duration {
		if began.IsZero() {
			began = time.Now()
		}
		return time.Duration(fraction * float64(min(max(time.Since(began), from), to)-from))
	}
}

// isSlow delays the reply to each read, as a node does that gets little CPU time.
func isSlow(n *testNode, m *testMessage) bool {
	if m.Body.Type != "read" {
		return false
	}
	n.after(600*time.Millisecond, func() bool {
		n.handle(m)
		return false
	})
	return true
}

// TestLoad has a workload of 4 s, and a recovery of 3 s. Flooding takes up to 400 ms.
func TestLoad(t *testing.T) {
	t.Parallel()
	const always = time.Hour
	invents := answersReads(func(v []any) []any { return append(v, 7) })
	repeatsValues := answersReads(func(v []any) []any { return append(v, v...) })
	maxLatency := func(ms time.Duration) Limits { return Limits{MaxLatency: new(ms * time.Millisecond)} }
	for name, tt := range map[string]struct {
		behaviors []behavior
		limits    Limits
		wait      func() time.Duration
		outcome   Outcome
		warning   string
	}{
		"a pass stays one": {with(floods), Limits{}, losing(0.9, 0, always), Valid, "90% of the workload"},
		"slow nodes lose values": {with(isSlow), Limits{}, losing(0.9, 0, always), Inconclusive,
			"90% of the recovery"},
		"prompt nodes lose values": {nil, Limits{}, losing(0.9, 0, always), Invalid, "90% of the workload"},
		"the load is moderate":     {nil, Limits{}, losing(0.4, 0, always), Invalid, ""},
		"the recovery had all its time": {with(isSlow), Limits{}, losing(0.9, 0, 4*time.Second), Invalid,
			"of the workload"},
		"no load invents a value": {with(invents), Limits{}, losing(0.9, 0, always), Invalid, "of the workload"},
		"no load repeats a value": {with(repeatsValues), Limits{}, losing(0.9, 0, always), Invalid,
			"of the workload"},
		"a limit is missed narrowly": {with(floods), maxLatency(330), losing(0.45, 0, always), Inconclusive,
			"45% of the spread of the slowest value"},
		"a limit is missed by far":       {with(floods), maxLatency(100), losing(0.45, 0, always), Invalid, ""},
		"a limit is missed without load": {with(floods), maxLatency(330), losing(0.1, 0, always), Invalid, ""},
		"the final reads time out": {with(on("read", ignore), floods), Limits{},
			losing(0.9, 8500*time.Millisecond, always), Inconclusive, "of a request that failed"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := (&trial{behaviors: tt.behaviors, change: func(c *Config) {
				c.CPUWait, c.Limits, c.Rate = tt.wait, tt.limits, 100
			}}).result(t)
			assert.Equal(t, tt.outcome, r.Outcome, r.Problems)
			assert.Equal(t, tt.outcome == Valid, r.IsValid)
			assert.Contains(t, reportOf(t, r), "verdict: "+string(tt.outcome))
			assert.Equal(t, tt.warning != "", r.IsOverloaded)
			if tt.warning == "" {
				assert.Empty(t, r.Warnings)
			} else {
				assert.Contains(t, fmt.Sprint(r.Warnings), tt.warning)
			}
		})
	}
}

func TestLoadDuringTheSetup(t *testing.T) {
	t.Parallel()
	for fraction, kind := range map[float64]problem.Kind{
		0.1: problem.Failed, 0.4: problem.Inconclusive, 0.9: problem.Inconclusive,
	} {
		_, err := (&trial{behaviors: with(on("init", ignore)), change: func(c *Config) {
			c.CPUWait = losing(fraction, 0, time.Hour)
		}}).run(t)
		require.ErrorContains(t, err, "did not reply to init")
		assert.Equal(t, kind, problem.KindOf(err))
	}
}

// TestDefiniteProblemsEndTheRecovery has nodes that spread nothing, so their reads never become complete.
func TestDefiniteProblemsEndTheRecovery(t *testing.T) {
	t.Parallel()
	counts := func(value int) behavior {
		return func(n *testNode, m *testMessage) bool {
			switch m.Body.Type {
			case "add":
				n.reply(m, nil)
			case "read":
				n.reply(m, body{"value": value})
			}
			return m.Body.Type == "add" || m.Body.Type == "read"
		}
	}
	for name, tt := range map[string]struct {
		workload   string
		behavior   behavior
		kind       verdict.Kind
		recoveryMS float64
	}{
		"invented": {"broadcast", answersReads(func(v []any) []any { return append(v, 7) }), verdict.Invented, 0},
		"duplicated": {"broadcast", answersReads(func(v []any) []any { return append(v, v...) }),
			verdict.Duplicated, 0},
		"too high": {"g-counter", counts(1000), verdict.WrongSum, 0},
		"negative": {"g-counter", counts(-1), verdict.WrongSum, 0},
		"too low":  {"g-counter", counts(1), verdict.WrongSum, 3000},
		"above the sum, but only while negative deltas are late": {"pn-counter", counts(20), verdict.WrongSum, 3000},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := (&trial{behaviors: with(tt.behavior), change: func(c *Config) {
				c.Workload, c.CPUWait = tt.workload, losing(0.9, 0, time.Hour)
			}}).result(t)
			assert.Equal(t, Invalid, r.Outcome)
			assert.Equal(t, []verdict.Kind{tt.kind}, kindsOf(r))
			assert.InDelta(t, tt.recoveryMS, r.RecoveryMS, 0)
			assert.Empty(t, r.Lost, "values that had no time to spread are not lost")
		})
	}
}

// TestSilenceUnderLoad has a node that stops answering reads, beside nodes that answer at once.
func TestSilenceUnderLoad(t *testing.T) {
	t.Parallel()
	isBusy := on("read", func(n *testNode, _ *testMessage) { n.toPeers("", body{"type": "ping"}) })
	for outcome, silent := range map[Outcome]behavior{Invalid: on("read", ignore), Inconclusive: isBusy} {
		r := (&trial{behaviors: with(at("n0", silent), floods), change: func(c *Config) {
			c.CPUWait = losing(0.9, 0, time.Hour)
		}}).result(t)
		assert.Equal(t, []verdict.Kind{verdict.Silent}, kindsOf(r))
		assert.Equal(t, outcome, r.Outcome)
	}
}

// TestLoadIsNoProtocolError has a correct node that loses the CPU in the middle of a line.
func TestLoadIsNoProtocolError(t *testing.T) {
	t.Parallel()
	for pause, outcome := range map[time.Duration]Outcome{6 * time.Second: Valid, 40 * time.Second: Inconclusive} {
		hasPaused := false
		pauses := func(n *testNode, m *testMessage) bool {
			if m.Body.Type != "read" || hasPaused {
				return false
			}
			hasPaused = true
			n.print(`{"src": "n0", "dest": %q, `, m.Src)
			select {
			case <-time.After(pause):
			case <-n.ctx.Done():
			}
			n.print(`"body": {"type": "read_ok", "in_reply_to": %d, "messages": []}}`+"\n", m.Body.ID)
			return true
		}
		r := (&trial{behaviors: with(pauses), nodes: 1, change: func(c *Config) {
			c.Duration, c.CPUWait = 10*time.Second, losing(0.9, 0, time.Hour)
		}}).result(t)
		assert.Equal(t, outcome, r.Outcome)
	}
}

// TestExitUnderLoad has a node that exits at a read, at once or after a timeout of its own.
func TestExitUnderLoad(t *testing.T) {
	t.Parallel()
	for wait, kind := range map[time.Duration]problem.Kind{0: problem.Failed, time.Second: problem.Inconclusive} {
		exits := func(ctx context.Context, in io.Reader, out io.Writer) error {
			lines := bufio.NewScanner(in)
			for began := time.Now(); lines.Scan() && time.Since(began) < 2*time.Second; {
				m := gjson.Parse(lines.Text())
				fmt.Fprintf(out, `{"src":"n0","dest":"c0","body":{"type":"%s_ok","in_reply_to":%s,"echo":%q}}`+"\n",
					m.Get("body.type"), m.Get("body.msg_id"), m.Get("body.echo"))
			}
			time.Sleep(wait) // on the virtual clock of the trial, so no real time passes
			return errors.New("timed out")
		}
		_, err := (&trial{nodes: 1, change: func(c *Config) {
			c.Workload, c.Start, c.CPUWait = "echo", judgetest.Starter(exits), losing(0.9, 0, time.Hour)
		}}).run(t)
		require.ErrorContains(t, err, "exited with code 1")
		assert.Equal(t, kind, problem.KindOf(err))
	}
}

// TestLoadDoesNotExcuseAStaleRead: seq-kv can give the last round newer values than the early rounds.
func TestLoadDoesNotExcuseAStaleRead(t *testing.T) {
	t.Parallel()
	var outcomes []Outcome
	for seed := range uint64(10) {
		r := (&trial{behaviors: with(countsInService("seq-kv")), nodes: 5, change: func(c *Config) {
			c.Workload, c.Spec.Seed, c.CPUWait = "g-counter", seed, losing(0.9, 0, time.Hour)
			c.Network.Latency = link.Constant(time.Millisecond)
		}}).result(t)
		outcomes = append(outcomes, r.Outcome)
	}
	assert.Contains(t, outcomes, Invalid)
	assert.NotContains(t, outcomes, Inconclusive)
}
