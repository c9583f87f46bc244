package judge

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/judge/judgetest"
	"gossip/internal/judge/program"
	"gossip/internal/judge/verdict"
	"gossip/internal/model/link"
)

func kindsOf(r *Result) (kinds []verdict.Kind) {
	for _, p := range r.Problems {
		kinds = append(kinds, p.Kind)
	}
	return kinds
}

func answersReads(change func(values []any) []any) behavior {
	return on("read", func(n *testNode, m *testMessage) {
		values := []any{}
		for _, v := range n.list() {
			values = append(values, v)
		}
		n.reply(m, body{"messages": change(values)})
	})
}

func TestEveryFinalReadCounts(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		wrong behavior
		kinds []verdict.Kind
		text  string
	}{
		"deaf":   {on("gossip", ignore), []verdict.Kind{verdict.Missing}, "n0 lacks "},
		"silent": {on("read", ignore), []verdict.Kind{verdict.Silent}, "(n0: no reply within 5s)"},
		"unavailable": {on("read", func(n *testNode, m *testMessage) {
			n.reply(m, body{"type": "error", "code": 11, "text": "not\nnow"})
		}), []verdict.Kind{verdict.Silent}, `(n0: error 11, "not\nnow")`},
		"invents": {answersReads(func(v []any) []any { return append(v, 7) }),
			[]verdict.Kind{verdict.Invented}, "such as 7"},
		"guesses the next value": {answersReads(func(v []any) []any { return append(v, 1_000_000+len(v)+9) }),
			[]verdict.Kind{verdict.Invented}, "no client had sent"},
		"duplicates": {answersReads(func(v []any) []any { return append(v, v[:min(len(v), 1)]...) }),
			[]verdict.Kind{verdict.Duplicated}, "such as 1000000"},
		"returns strings": {answersReads(func([]any) []any { return []any{"1000000"} }),
			[]verdict.Kind{verdict.Invented}, "as the integer that the client sent"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := (&trial{behaviors: with(at("n0", tt.wrong), floods)}).result(t)
			require.Equal(t, tt.kinds, kindsOf(r))
			assert.False(t, r.IsValid)
			assert.Contains(t, r.Problems[len(r.Problems)-1].Text, tt.text)
			assert.Equal(t, []int{1}, r.Problems[len(r.Problems)-1].Nodes)
		})
	}
}

func TestFaults(t *testing.T) {
	t.Parallel()
	for words, floodingSurvives := range map[string]bool{
		"partition 50% from 1s to 3s": false,
		"partition 1 from 1s":         false,
		"cut all -> 5 from 1s to 6s":  false,
		"cut 5 -> 6":                  true,
		"crash 5 at 2s for 1s":        false,
		"crash 1 at 0s":               true,
		"churn 20% every 1s to 3s":    false,
		"pause 5 at 1s for 7s":        true,
		"pause all at 1s":             true,
		"slow 5 by 5 from 1s":         true,
		"reset all at 2s":             false,
	} {
		t.Run(words, func(t *testing.T) {
			t.Parallel()
			faults := []string{words}
			assert.Empty(t, (&trial{behaviors: with(floods, syncs()), faults: faults}).result(t).Problems)
			assert.Equal(t, floodingSurvives, (&trial{behaviors: with(floods), faults: faults}).result(t).IsValid)
		})
	}
}

// TestFigures: on a line of 3 nodes, flooding sends 2 messages for each value.
func TestFigures(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(floods), nodes: 3, kind: "line", change: func(c *Config) {
		c.Rate, c.Probe = 200, 50*time.Millisecond
	}}).result(t)
	assert.Equal(t, verdict.Operations{Total: 803, OK: 803}, r.Operations, "with final reads, without probes")
	assert.Equal(t, Rate{200, 200}, r.Rate)
	assert.Equal(t, 2*r.Values.Attempted, r.Messages.Total)
	assert.InDelta(t, float64(r.Messages.Total)/803, r.Messages.PerOperation, 1e-9)
	assert.InDelta(t, 400, r.Values.Stable, 50)
	assert.InDelta(t, 197, r.Latency.Max, 6, "two hops, and a read just before the arrival")
}

func TestLinkSettings(t *testing.T) {
	t.Parallel()
	lossy := (&trial{behaviors: with(syncs()), change: func(c *Config) { c.Network.Loss = 0.2 }}).result(t)
	assert.True(t, lossy.IsValid)
	assert.InDelta(t, 0.2, float64(lossy.Messages.Dropped)/float64(lossy.Messages.Total), 0.06)

	hop := func(faults []string, change func(*Config)) float64 {
		r := (&trial{behaviors: with(floods), nodes: 2, faults: faults, change: func(c *Config) {
			c.Rate, c.Recovery = 0.25, 10*time.Second
			change(c)
		}}).result(t)
		return r.Shown.Arrivals[0].AtMS
	}
	assert.InDelta(t, 300, hop([]string{"slow 1 by 3"}, func(*Config) {}), 3)
	assert.InDelta(t, 40, hop(nil, func(c *Config) { c.Network.Latency = link.Constant(40 * time.Millisecond) }), 3)
	const line = `{"body":{"type":"gossip","values":[1000000]},"dest":"n1","src":"n0"}` + "\n"
	assert.InDelta(t, 100+10*len(line), hop(nil, func(c *Config) {
		c.Network.Uploads = &link.Uploads{Rest: 100}
	}), 3)
}

func TestSlowNodesLowerTheRate(t *testing.T) {
	t.Parallel()
	slow := func(n *testNode, m *testMessage) bool {
		if m.Body.Type == "echo" {
			time.Sleep(time.Second)
		}
		return false
	}
	r := (&trial{behaviors: with(slow), nodes: 2, change: func(c *Config) {
		c.Workload, c.Limits.MinRate = "echo", new(19.0)
	}}).result(t)
	assert.Equal(t, 2.0, r.Rate.Reached)
	assert.Equal(t, []verdict.Problem{{Kind: verdict.LimitMissed, Text: "the rate is 2, below --min-rate 19"}},
		r.Problems)
	assert.Contains(t, r.Warnings[0], "the rate fell short")
}

func TestFaultAfterTheWorkload(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(floods), faults: []string{"partition 1 from 5s to 15s"}}).result(t)
	assert.Equal(t, []string{`fault "partition 1 from 5s to 15s" began after the workload, which ended at 4s; ` +
		"raise --duration to test it"}, r.Warnings)

	r = (&trial{behaviors: with(syncs()), nodes: 2,
		faults: []string{"partition 1 to 5s", "cut 1 -> 2 from 5s to 6s"}}).result(t)
	assert.Empty(t, r.Warnings, "the cut holds back the values that the partition held back")
}

func TestStackTraceInTheLog(t *testing.T) {
	t.Parallel()
	tr := &trial{nodes: 2}
	tr.change = func(c *Config) {
		c.Start = judgetest.Starter(func(ctx context.Context, in io.Reader, out io.Writer) error {
			return errors.Join(tr.main(ctx, in, out), errors.New("Exception in thread 1: KeyError"))
		})
	}
	assert.Equal(t, []string{"the logs of n0, n1 have a stack trace; the first has: " +
		"Exception in thread 1: KeyError"}, tr.result(t).Warnings)
}

func TestStackTraceOfAProcessBeforeARestartIsReported(t *testing.T) {
	t.Parallel()
	tr := &trial{nodes: 2, faults: []string{"crash 2 at 1s for 1s"}}
	tr.change = func(c *Config) {
		start := judgetest.Starter(tr.main)
		starts := 0
		c.Start = func(name string) (program.Process, error) {
			process, err := start(name)
			if name == "n1" {
				starts++
				process = withStackTrace{process, fmt.Sprintf("KeyError: %d", starts)}
			}
			return process, err
		}
	}
	assert.Contains(t, tr.result(t).Warnings, "the log of n1 has a stack trace: KeyError: 1")
}

type withStackTrace struct {
	program.Process
	description string
}

func (p withStackTrace) StackTrace() string { return p.description }

func TestLimits(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(floods), change: func(c *Config) {
		c.Limits = Limits{MaxMessagesPerOp: new(2.0), MaxLatency: new(time.Second),
			MaxMedianLatency: new(time.Duration(0)), MinAvailability: new(1.0)}
	}}).result(t)
	met := make(map[string]bool)
	for _, c := range r.Limits {
		met[c.Flag] = c.IsMet
	}
	assert.Equal(t, map[string]bool{"max-messages-per-op": false, "max-latency": true,
		"max-median-latency": false, "min-availability": true}, met)
	assert.False(t, r.IsValid)
}

// countsInService keeps a counter in a key-value service.
func countsInService(name string) behavior {
	return func(n *testNode, m *testMessage) bool {
		n.requests = append(n.requests, m)
		switch m.Body.Type {
		case "add", "read":
			if len(n.requests) > 1 {
				return true
			}
		case "read_ok", "error", "cas_ok":
			n.requests = n.requests[:len(n.requests)-1]
		default:
			n.requests = nil
			return false
		}
		switch request := n.requests[0]; {
		case m.Body.Type == "cas_ok":
			n.reply(request, nil)
			n.requests = n.requests[1:]
		case m == request || m.Body.Code == 22:
			n.send(name, body{"type": "read", "key": "sum", "msg_id": 1})
		case request.Body.Type == "read":
			n.reply(request, body{"value": m.Body.Value})
			n.requests = n.requests[1:]
		default:
			n.send(name, body{"type": "cas", "key": "sum", "from": m.Body.Value, "msg_id": 2,
				"to": m.Body.Value + request.Body.Delta, "create_if_not_exists": true})
		}
		return true
	}
}

func TestOtherWorkloads(t *testing.T) {
	t.Parallel()
	replies := func(bodyType string, b func(*testNode, *testMessage) body) behavior {
		return on(bodyType, func(n *testNode, m *testMessage) { n.reply(m, b(n, m)) })
	}
	ids := func(id func(*testNode, *testMessage) any) behavior {
		return replies("generate", func(n *testNode, m *testMessage) body { return body{"id": id(n, m)} })
	}
	goodIDs := ids(func(n *testNode, m *testMessage) any { return []any{n.name, m.Body.ID} })
	forgetsDeltas := with(replies("add", func(*testNode, *testMessage) body { return nil }),
		replies("read", func(*testNode, *testMessage) body { return body{"value": 0} }))
	keepsElements := with(replies("add", func(n *testNode, m *testMessage) body {
		n.store("", m.Body.Element)
		return nil
	}), replies("read", func(n *testNode, _ *testMessage) body { return body{"value": n.list()} }))
	for name, tt := range map[string]struct {
		workload  string
		behaviors []behavior
		fault     string
		kinds     []verdict.Kind
	}{
		"echo":               {"echo", nil, "", nil},
		"echo with a crash":  {"echo", nil, "crash 1 at 1s for 1s", nil},
		"echo with a pause":  {"echo", nil, "pause 1 at 1s for 8s", nil},
		"one echo is silent": {"echo", with(at("n1", on("echo", ignore))), "", []verdict.Kind{verdict.Silent}},
		"all are silent":     {"echo", with(on("echo", ignore)), "", []verdict.Kind{verdict.NoSuccess}},
		"a wrong echo": {"echo", with(replies("echo",
			func(*testNode, *testMessage) body { return body{"echo": 1} })),
			"", []verdict.Kind{verdict.WrongEcho}},
		"unique IDs": {"unique-ids", with(goodIDs), "", nil},
		"IDs without the node": {"unique-ids",
			with(ids(func(_ *testNode, m *testMessage) any { return m.Body.ID })),
			"", []verdict.Kind{verdict.Duplicated}},
		"a node without IDs": {"unique-ids", with(at("n1", on("generate", ignore)), goodIDs), "",
			[]verdict.Kind{verdict.Silent}},
		"a set that is not shared": {"g-set", keepsElements, "", []verdict.Kind{verdict.Missing}},
		"a counter in lin-kv":      {"pn-counter", with(countsInService("lin-kv")), "partition 1", nil},
		"a counter that forgets":   {"g-counter", forgetsDeltas, "", []verdict.Kind{verdict.WrongSum}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tr := trial{behaviors: tt.behaviors, nodes: 3, change: func(c *Config) { c.Workload = tt.workload }}
			if tt.fault != "" {
				tr.faults = []string{tt.fault}
			}
			assert.Equal(t, tt.kinds, kindsOf(tr.result(t)))
		})
	}
}

func TestRestartedNodeGetsItsSetupFirst(t *testing.T) {
	t.Parallel()
	var types []string
	notes := at("n4", func(_ *testNode, m *testMessage) bool {
		if m.Body.Type == "init" {
			types = nil
			time.Sleep(time.Second) // packets arrive meanwhile
		}
		types = append(types, m.Body.Type)
		return false
	})
	r := (&trial{behaviors: with(notes, syncs()), faults: []string{"crash 5 at 1s for 1s"}}).result(t)
	assert.True(t, r.IsValid)
	assert.Equal(t, []string{"init", "topology", "state"}, types[:3])
}

// TestSourceDoesNotBypassFaults: a node that writes its client as the src is still partitioned and counted.
func TestSourceDoesNotBypassFaults(t *testing.T) {
	t.Parallel()
	poses := on("broadcast", func(n *testNode, m *testMessage) {
		n.handle(m)
		n.print(`{"src":%q,"dest":%q,"body":{"type":"gossip","values":[%d]}}`+"\n", m.Src, n.peers[0],
			m.Body.Message)
	})
	r := (&trial{behaviors: with(poses, floods), nodes: 2, faults: []string{"partition 1 to 5s"}}).result(t)
	assert.Equal(t, r.Values.Attempted, r.Values.Lost)
	assert.Equal(t, r.Values.Attempted, r.Messages.Dropped)
}

// TestRunThatIsCanceledAtOnce: a search cancels the runs that wait for their turn. None of their nodes has started, so
// no fault may be applied.
func TestRunThatIsCanceledAtOnce(t *testing.T) {
	t.Parallel()
	cfg := (&trial{faults: []string{"pause 1 at 0s for 1s"}}).config(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for range 20 { // a select decides at random
		_, err := Run(ctx, cfg)
		require.ErrorIs(t, err, context.Canceled)
	}
}

func TestSeedFixesTheOperations(t *testing.T) {
	t.Parallel()
	cfg := (&trial{}).config(t)
	w, err := lookupWorkload("g-counter")
	require.NoError(t, err)
	plan := cfg.plan(w)
	assert.Equal(t, plan, cfg.plan(w))
	assert.Len(t, plan, 80)
	for _, op := range plan {
		assert.True(t, op.at < cfg.Duration && op.argument >= 0 && op.argument <= 4, "%+v", op)
	}
	cfg.Spec.Seed++
	assert.NotEqual(t, plan, cfg.plan(w))
}

func TestReport(t *testing.T) {
	t.Parallel()
	r := (&trial{behaviors: with(floods), nodes: 3, kind: "line", faults: []string{"cut 1 -> 2"},
		change: func(c *Config) {
			c.Program, c.Limits.MaxMessagesPerOp = []string{"./node", "a b\x1b"}, new(5.0)
		}}).result(t)
	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	for _, part := range []string{
		`program   ./node 'a b\x1b'`, "fault     cut 1 -> 2 from 0s (nodes: n0 -> n1)\n",
		"messages  76 gossip; 10 of them dropped\n",
		"was given to n0 at ", "n1: n0 had it, but never sent it again after ",
		"  n2: never sent: no node that it exchanges messages with has the value\n",
	} {
		assert.Contains(t, out.String(), part)
	}
	assert.True(t, strings.HasPrefix(out.String(), "verdict: invalid\n  missing: "), out.String())
	encoded, err := json.Marshal(r)
	require.NoError(t, err)
	var fields map[string]any
	require.NoError(t, json.Unmarshal(encoded, &fields))
	assert.ElementsMatch(t, strings.Fields("valid problems warnings operations values latency_ms final_reads limits "+
		"availability rate messages down arrivals lost_values shown_value run verdict recovery_ms cause overloaded"),
		slices.Collect(maps.Keys(fields)))
}

func TestReportSaysWhichNodesAFaultHit(t *testing.T) {
	t.Parallel()
	r := (&trial{nodes: 2, faults: []string{"reset all at 1s", "reset 100% at 2s", "reset 2 at 3s",
		"cut all -> all by 20% from 0s"}}).result(t)
	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	assert.Contains(t, out.String(), "reset all at 1s\n")
	assert.Contains(t, out.String(), "cut all -> all by 20% from 0s\n")
	assert.Contains(t, out.String(), "reset 2 at 3s (nodes: n1)\n")
	assert.Contains(t, out.String(), "reset 100% at 2s (drawn: n0,n1)\n")
}

func TestLinksDuplicatePackets(t *testing.T) {
	t.Parallel()
	for _, chance := range []float64{0, 0.3, 1} {
		var received atomic.Int64
		counts := func(_ *testNode, m *testMessage) bool {
			if strings.HasPrefix(m.Src, "n") {
				received.Add(1)
			}
			return false
		}
		r := (&trial{behaviors: with(counts, floods), nodes: 3, kind: "line", change: func(c *Config) {
			c.Rate, c.Network.Duplicate = 200, chance
		}}).result(t)
		assert.True(t, r.IsValid)
		assert.Equal(t, 2*r.Values.Attempted, r.Messages.Total, "the nodes have not sent the copies")
		sent := float64(r.Messages.Total)
		assert.InDelta(t, sent*(1+chance), received.Load(), 4*math.Sqrt(sent*chance*(1-chance)))
	}
}
