package judge

import (
	"cmp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/judge/verdict"
	"gossip/internal/model/link"
	"gossip/internal/test/testenv"
)

// TestCausesOfWrongCounters runs each wrong counter with several seeds. Every wrong sum must have the true cause.
func TestCausesOfWrongCounters(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond
	const number = `(-?\d+|nothing)`
	const outdated = `^n\d read ` + number + ` from the key "sum" at \S+ and wrote -?\d+ at \S+, but `
	last := func(_, received int64) int64 { return received }
	plain := retriesDeltas(func(id int, delta int64) body { return body{"type": "delta", "id": id, "delta": delta} },
		func(m *testMessage) int64 { return m.Body.Delta })
	encoded := retriesDeltas(
		func(id int, delta int64) body {
			return body{"type": "delta", "id": id, "key": strconv.Itoa(int(delta))}
		},
		func(m *testMessage) int64 {
			delta, _ := strconv.ParseInt(m.Body.Key, 10, 64)
			return delta
		})

	for name, tt := range testenv.SampleByName(4, map[string]struct {
		program  counterProgram
		nodes    int
		clients  int // the number of clients of each node; 0 means one
		latency  link.Latency
		fault    string
		workload string // "" for both counters
		want     string // a pattern for the first detail
	}{
		"nodes overwrite each other": {program: stored{service: "seq-kv", writes: true}.program(), nodes: 3,
			want: outdated + `(n\d had written -?\d+ in between|that read was stale: n\d had written -?\d+ at \S+)$`},
		"one node overwrites itself": {program: stored{service: "lin-kv", writes: true}.program(), nodes: 1, clients: 4,
			want: outdated + `another request of n0 had written -?\d+ in between$`},
		"a key for catching up is read too": {program: readsItsSyncKey(), nodes: 3, want: outdated},
		"a timeout counts as 0": {nodes: 1, latency: link.Uniform(0, 50*ms),
			program: counterProgram{add: stored{service: "lin-kv", writes: true, readTimeout: 70 * ms}.program().add,
				read: stored{service: "lin-kv"}.program().read},
			want: `^n0 wrote -?\d to the key "sum" at \S+, and so replaced -?\d+; it had not waited for the answer`},
		"the final read times out": {nodes: 2,
			program: counterProgram{add: stored{service: "lin-kv"}.program().add,
				read: stored{service: "lin-kv", readTimeout: 5 * ms}.program().read},
			want: `^n0 returned 0 at \S+, before the service had answered its request of \S+: .*"type":"read"`},
		"a cas is repeated after a timeout": {program: stored{service: "lin-kv", casTimeout: 70 * ms}.program(),
			nodes: 2, latency: link.Uniform(0, 50*ms),
			want: `^n\d added a delta of -?\d twice: it changed the key "sum" from ` + number + ` to `},
		"a cas is given up": {program: stored{service: "lin-kv", maxTries: 2}.program(), nodes: 5,
			want: `^n\d acknowledged a delta of -?\d at \S+, but never added it; its last cas, .*"code":22`},
		"a stale read comes before a current one": {program: readsAgainForOthers(), nodes: 5,
			want: `^n\d: its read of the key "sum" at \S+ saw -?\d+, but the newest value was -?\d+$`},
		"writes overtake each other": {program: writesOwnTotal(), nodes: 1, clients: 30,
			latency: link.Uniform(0, 400*ms),
			want:    `^n0 sent -?\d+ for the key "sum" at \S+ and -?\d+ at \S+, but the older value arrived last`},
		"totals overtake each other": {program: sendsTotals(last), nodes: 3, latency: link.Uniform(0, 900*ms),
			want: `^the final total of n\d, .*; but the node counts the older total .*"type":"total",`},
		"the last total is lost": {program: sendsTotals(last), nodes: 2, fault: "cut 1 -> 2 from 1s to 3s",
			want: `^the final total of n0, -?\d+, never arrived: cut 1 -> 2 .*"type":"total",`},
		"the largest total wins": {program: sendsTotals(func(a, b int64) int64 { return max(a, b) }), nodes: 2,
			workload: "pn-counter",
			want:     `^the final total of n\d, .*; but the node still counts the larger total \d+$`},
		"the last sum wins": {program: sharesOneSum(), nodes: 3, latency: link.Constant(100 * ms),
			want: `^n\d added -?\d at \S+ and returned -?\d+ at \S+, which is the number in a message that cannot`},
		"a retry counts again": {program: plain, nodes: 2, fault: "cut 2 -> 1 from 1s to 1300ms",
			want: `^it has added every number that arrived, and this message repeats one of 1.\d+s, from n0 at 4.`},
		"a retry of an encoded delta counts again": {program: encoded, nodes: 2, workload: "g-counter",
			fault: "cut 2 -> 1 to 2s",
			want:  `repeats all or part of what came at [01].\d+s, from n0 at [34].`},
	}) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			numWrong := 0
			for seed := range uint64(6) {
				tr := trial{behaviors: with(tt.program.behavior()), nodes: tt.nodes, change: func(c *Config) {
					c.Workload = cmp.Or(tt.workload, []string{"g-counter", "pn-counter"}[seed%2])
					c.Spec.Seed = seed
					c.Rate = 50
					c.Duration = 2 * time.Second
					c.Recovery = 4 * time.Second
					c.Concurrency = Concurrency{Count: max(tt.clients, 1), IsPerNode: true}
					c.Network.Latency = cmp.Or(tt.latency, link.Constant(20*ms))
				}}
				if tt.fault != "" {
					tr.faults = []string{tt.fault}
				}

				r := tr.result(t)
				if r.IsValid {
					continue
				}
				numWrong++
				require.Equal(t, verdict.WrongSum, r.Problems[0].Kind)
				require.NotEmpty(t, r.Cause.Details, "seed %d: %s", seed, r.Cause.Text)
				assert.Regexp(t, tt.want, r.Cause.Details[0], "seed %d", seed)
				assert.NotContains(t, causeOf(t, r), `"code":20`)
			}
			assert.Positive(t, numWrong)
		})
	}
}

// TestACorrectMessageIsNotQuotedAsACause has counters whose messages are all right, and that miscalculate each result.
func TestACorrectMessageIsNotQuotedAsACause(t *testing.T) {
	t.Parallel()
	inService := stored{service: "seq-kv"}.program()
	inService.read = func(n *counterNode, done func(int64)) {
		stored{service: "seq-kv"}.program().read(n, func(value int64) { done(value - 1) })
	}
	gossiped := sendsTotals(func(kept, received int64) int64 { return max(kept, received) })
	gossiped.read = func(n *counterNode, done func(int64)) {
		done(n.totals["n0"] + n.totals["n1"] + n.totals["n2"] - 100)
	}

	for _, program := range []counterProgram{inService, gossiped} {
		for seed := range uint64(4) {
			r := (&trial{behaviors: with(program.behavior()), nodes: 3, faults: []string{"partition 1 to 1s"},
				change: func(c *Config) {
					c.Workload, c.Spec.Seed = "g-counter", seed
					c.Network.Latency = link.Uniform(0, 200*time.Millisecond)
				}}).result(t)
			assert.NotContains(t, causeOf(t, r), "{")
			assert.Empty(t, r.StaleReads)
		}
	}
}

func TestAFallingCounterIsNamed(t *testing.T) {
	t.Parallel()
	forgets := counterProgram{add: func(n *counterNode, delta int64, done func()) {
		n.totals[n.name] = (n.totals[n.name] + delta) % 20
		done()
	}}
	r := (&trial{behaviors: with(forgets.behavior()), nodes: 1,
		change: func(c *Config) { c.Workload = "g-counter" }}).result(t)
	assert.Regexp(t, `^n0 has counted \d+ too little. `+
		`No delta is negative, but n0 returned 1\d at \S+ and then \d at \S+$`, causeOf(t, r))
}

// TestAMissingKeyIsNoRefusal has a program that fails all requests for another reason than the errors that it gets.
func TestAMissingKeyIsNoRefusal(t *testing.T) {
	t.Parallel()
	fails := func(n *testNode, m *testMessage) bool {
		if m.Body.Type == "add" {
			n.send("lin-kv", body{"type": "read", "key": "sum"})
			n.send("lin-kv", body{"type": "write", "key": "sum", "value": 1})
		}
		if strings.HasPrefix(m.Src, "c") && m.Body.Type != "init" {
			n.reply(m, body{"type": "error", "code": 11})
		}
		return m.Body.Type != "init"
	}
	r := (&trial{behaviors: with(fails), nodes: 1, change: func(c *Config) { c.Workload = "g-counter" }}).result(t)
	assert.Contains(t, kindsOf(r), verdict.NoSuccess)
	assert.Nil(t, r.Cause)
}
