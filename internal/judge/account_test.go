package judge

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/judge/judgetest"
	"gossip/internal/judge/verdict"
	"gossip/internal/model/link"
)

// twoNodes returns a trial with a single operation, a write at 0s to n0.
func twoNodes(t *testing.T, behaviors ...behavior) *trial {
	return &trial{behaviors: behaviors, nodes: 2, change: func(c *Config) {
		c.Rate, c.Spec.Seed = 0.25, seedWithOrigin(t, c, 1)
	}}
}

// causeOf returns the cause of a wrong run, with a line for each detail. It checks that the report is short, begins
// with the verdict, and describes no other value.
func causeOf(t *testing.T, r *Result) string {
	t.Helper()
	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	report := out.String()
	assert.True(t, strings.HasPrefix(report, "verdict: invalid\n"), report)
	assert.NotContains(t, report, "slowest")
	assert.LessOrEqual(t, strings.Count(report, "\n"), 20, report)

	require.NotNil(t, r.Cause, report)
	return roundTimes(strings.Join(append([]string{r.Cause.Text}, r.Cause.Details...), "\n"))
}

// roundTimes rounds the times in a text down to 10 ms, because a test node takes up to a millisecond for a message.
func roundTimes(s string) string {
	return regexp.MustCompile(`(\d\.\d\d)\ds`).ReplaceAllString(s, "${1}0s")
}

// keepsAllCopies stores each copy of a value. n0 sends each value the given number of times, a second apart.
func keepsAllCopies(times int) behavior {
	var copies []int64 // of n1
	return func(n *testNode, m *testMessage) bool {
		switch {
		case m.Body.Type == "broadcast":
			sent := 0
			send := func() bool {
				n.toPeers("", body{"type": "gossip", "values": []int64{m.Body.Message}})
				sent++
				return sent < times
			}
			if send() {
				n.after(time.Second, send)
			}
		case m.Body.Type == "gossip":
			copies = append(copies, m.Body.Values...)
		case m.Body.Type == "read" && n.name == "n1":
			n.reply(m, body{"messages": copies})
			return true
		}
		return false
	}
}

func TestADuplicateHasItsArrivals(t *testing.T) {
	t.Parallel()
	r := twoNodes(t, keepsAllCopies(2)).result(t)
	assert.Equal(t, "The first duplicated value, 1000000, was given to n0 at 0.000s.\n"+
		"n1: returned it twice at 4.000s; it had got it in gossip from n0 at 0.100s and 1.100s", causeOf(t, r))

	var saved strings.Builder
	require.NoError(t, r.WriteTrace(&saved))
	assert.NotRegexp(t, `"later":[1-9]`, saved.String(), "the trace has the second copy")

	tr := twoNodes(t, keepsAllCopies(1))
	seed := tr.change
	tr.change = func(c *Config) {
		seed(c)
		c.Network.Duplicate = 1
	}
	assert.Contains(t, causeOf(t, tr.result(t)), "from n0 at 0.100s (twice, by the network)")
}

func TestAnInventedValueHasItsFirstRead(t *testing.T) {
	t.Parallel()
	garbles := on("gossip", func(n *testNode, m *testMessage) { n.store(m.Src, m.Body.Values[0]%1000) })
	assert.Equal(t, "The first was 0, which n1 returned at 4.000s.\nbefore that, it had received 1 gossip; "+
		`the last came from n0 at 0.100s: {"type":"gossip","values":[1000000]}`,
		causeOf(t, twoNodes(t, garbles, floods).result(t)))
}

// countsDeltas sends each delta once, and adds a received delta the given number of times.
func countsDeltas(times int64) behavior {
	return func(n *testNode, m *testMessage) bool {
		switch m.Body.Type {
		case "add":
			n.send("n1", body{"type": "delta", "delta": m.Body.Delta})
			n.values[int64(len(n.values))] = strings.Repeat("+", int(m.Body.Delta))
			n.reply(m, nil)
		case "delta":
			n.values[int64(len(n.values))] = strings.Repeat("+", int(times*m.Body.Delta))
		case "read":
			sum := 0
			for _, units := range n.values {
				sum += len(units)
			}
			n.reply(m, body{"value": sum})
		default:
			return false
		}
		return true
	}
}

func TestAWrongSumHasItsSize(t *testing.T) {
	t.Parallel()
	counter := func(times int64, faults ...string) *Result {
		tr := &trial{behaviors: with(countsDeltas(times)), nodes: 2, faults: faults, change: func(c *Config) {
			c.Workload, c.Rate = "g-counter", 0.25
			w, _ := lookupWorkload(c.Workload)
			for first := c.plan(w)[0]; first.node != 1 || first.argument != 3; first = c.plan(w)[0] {
				c.Spec.Seed++
			}
		}}
		return tr.result(t)
	}

	assert.Equal(t, "n1 has counted 3 too much. The first impossible read was at 4.000s: n1 returned 6, "+
		"when the deltas so far allowed at most 3.\nbefore that, it had received 1 delta; "+
		`the last came from n0 at 0.100s: {"delta":3,"type":"delta"}`, causeOf(t, counter(2)))
	assert.Equal(t, "n1 has counted 3 too little. It has returned 0 in every read since 4.000s.\n"+
		"1 message was dropped on the way to it (1 delta), the last by cut 1 -> 2 from 0s to 1s, "+
		`from n0 at 0.100s: {"delta":3,"type":"delta"}`,
		causeOf(t, counter(1, "cut 1 -> 2 to 1s")))
}

// updatesOnce keeps a counter in lin-kv. It makes the given update after each read of the counter, and never retries.
// It tells its client about a missing key, but ignores other errors.
func updatesOnce(update func(from, to int64) body) behavior {
	const missingKey = 20
	return func(n *testNode, m *testMessage) bool {
		isAnswerToRead := m.Body.InReplyTo == 1
		switch {
		case m.Body.Type == "add" || m.Body.Type == "read":
			n.requests = []*testMessage{m}
			n.send("lin-kv", body{"type": "read", "key": "sum", "msg_id": 1})
		case m.Src != "lin-kv":
			return false
		case isAnswerToRead && n.requests[0].Body.Type == "read":
			n.reply(n.requests[0], body{"value": m.Body.Value})
		case isAnswerToRead:
			request := update(m.Body.Value, m.Body.Value+n.requests[0].Body.Delta)
			request["key"], request["msg_id"] = "sum", 2
			n.send("lin-kv", request)
		case m.Body.Code == missingKey:
			n.send(n.requests[0].Src, body{"type": "error", "code": 11, "in_reply_to": n.requests[0].Body.ID})
		default:
			n.reply(n.requests[0], nil)
		}
		return true
	}
}

func TestALostUpdateHasItsRequests(t *testing.T) {
	t.Parallel()
	cause := func(update func(from, to int64) body) string {
		return causeOf(t, (&trial{behaviors: with(updatesOnce(update)), nodes: 3, change: func(c *Config) {
			c.Workload, c.Rate = "g-counter", 50
		}}).result(t))
	}

	assert.Regexp(t, `^The nodes agree, but have counted \d+ too little.\n`+
		`n\d read (\d+|nothing) from the key "sum" at \S+ and wrote \d+ at \S+, but n\d had written \d+ in between$`,
		cause(func(_, to int64) body { return body{"type": "write", "value": to} }))
	assert.Regexp(t, `^The nodes agree, but have counted \d+ too little.\n`+
		`\d+ requests got an error such as this one, from lin-kv to n\d at \S+: .*"code":22`,
		cause(func(from, to int64) body {
			return body{"type": "cas", "from": from, "to": to, "create_if_not_exists": true}
		}))
	assert.Regexp(t, `^The services have refused requests:\n\d+ requests got an error .*"code":20`,
		cause(func(from, to int64) body { return body{"type": "cas", "from": from, "to": to} }))
}

// TestAWrongFormComesBeforeTheLoss has a limit on messages, so that no early round ends the run.
func TestAWrongFormComesBeforeTheLoss(t *testing.T) {
	t.Parallel()
	quotes := on("read", func(n *testNode, m *testMessage) { n.reply(m, body{"messages": []string{"1000000"}}) })
	r := (&trial{behaviors: with(quotes, floods), nodes: 2, change: func(c *Config) {
		c.Limits.MaxMessagesPerOp = new(20.0)
	}}).result(t)
	assert.Equal(t, verdict.Invented, r.Problems[0].Kind)
	assert.Contains(t, r.Cause.Text, `The first was "1000000"`)
}

// TestTheChosenValueIsDescribedOnce has a lost value, which is the cause of the failure only if no node is silent.
func TestTheChosenValueIsDescribedOnce(t *testing.T) {
	t.Parallel()
	for _, behaviors := range [][]behavior{nil, with(at("n2", on("read", ignore)))} {
		r := (&trial{behaviors: behaviors, nodes: 3, change: func(c *Config) { c.Value = new(c.FirstValue) }}).result(t)
		var out strings.Builder
		require.NoError(t, r.WriteText(text.Page{Writer: &out}))
		assert.Equal(t, 1, strings.Count(out.String(), "The chosen value, 1000000"), out.String())
	}
}

func TestASilentNodeHasItsLastLines(t *testing.T) {
	t.Parallel()
	deadlocks := on("gossip", func(n *testNode, m *testMessage) {
		n.send(m.Src, body{"type": "ack"})
		<-n.ctx.Done()
	})
	r := twoNodes(t, deadlocks, floods).result(t)
	assert.Equal(t, []verdict.Kind{verdict.Silent}, kindsOf(r))
	assert.Equal(t, "n1 has not answered the read at 4.000s or any later request, and it writes nothing any more. "+
		"Check whether it waits for a lock, or for a reply in the loop that reads its input.\n"+
		`at 0.100s, it received from n0: {"type":"gossip","values":[1000000]}`+"\n"+
		`at 0.100s, it wrote its last line to n0: {"type":"ack"}`+"\n"+
		`at 4.000s, it then received from c1: {"type":"read","msg_id":3}`, causeOf(t, r))

	waitsForPeer := on("read", func(n *testNode, _ *testMessage) { n.toPeers("", body{"type": "pull"}) })
	assert.Regexp(t, `^n1 has not answered the read at 4.000s or any later request, but it went on sending .*\n`+
		`since then it has sent 2 pull, and received nothing\n`,
		causeOf(t, twoNodes(t, at("n1", waitsForPeer), floods).result(t)))
}

func TestALostValueNamesTheRepairThatMissedIt(t *testing.T) {
	t.Parallel()
	digests := repeats(func(values []int64) body { return body{"type": "digest", "count": len(values)} }, nil)
	tr := twoNodes(t, digests, floods)
	tr.faults = []string{"cut 1 -> 2 to 1s"}
	assert.Regexp(t, `n1: n0 had it, but never sent it again .*\n`+
		`n0 and n1 still exchanged messages after 3.550s \(\d+ digest\), the last from n\d at \S+: \{"count":`,
		causeOf(t, tr.result(t)))

	tr = twoNodes(t, floods)
	tr.faults = []string{"cut 1 -> 2 to 1s"}
	assert.NotContains(t, causeOf(t, tr.result(t)), "exchanged")
}

// TestOnlyTheMatchingReplyIsQuoted has a node that drops a value, and answers another message first.
func TestOnlyTheMatchingReplyIsQuoted(t *testing.T) {
	t.Parallel()
	for answered, want := range map[int]string{
		112: `; it acknowledged with {"in_reply_to":112,"type":"gossip_ok"}`,
		113: "",
	} {
		sends := func(n *testNode, m *testMessage) bool {
			if m.Body.Type == "broadcast" { // the long list comes before msg_id
				n.toPeers("", body{"type": "gossip", "a": make([]int, 100), "msg_id": 112, "value": m.Body.Message})
			}
			return false
		}
		answers := on("gossip", func(n *testNode, m *testMessage) {
			n.send(m.Src, body{"type": "gossip_ok", "in_reply_to": 125})
			n.send(m.Src, body{"type": "gossip_ok", "in_reply_to": answered})
		})
		r := twoNodes(t, sends, answers).result(t)
		assert.Equal(t, "received and not kept: from n0 at 0.100s"+want, roundTimes(r.Shown.Missing[0].Text))
	}
}

// TestOrderIsNotBlamedByChance has a node that loses every third value, in whatever order they come.
func TestOrderIsNotBlamedByChance(t *testing.T) {
	t.Parallel()
	loses := func(_ *testNode, m *testMessage) bool { return m.Body.Type == "gossip" && m.Body.Values[0]%3 == 0 }
	r := (&trial{behaviors: with(loses, floods), nodes: 2, change: func(c *Config) {
		c.Rate, c.Network.Latency = 100, link.Uniform(0, 300*time.Millisecond)
	}}).result(t)
	require.Greater(t, len(r.LostValues), 30)
	for _, v := range r.LostValues {
		assert.NotContains(t, v.Missing[0].Text, "newer message")
	}
}

// TestOrderIsBlamedDespiteRetries has a node that ignores a batch after a newer one. It does keep a batch that arrives
// after the retry of an older one.
func TestOrderIsBlamedDespiteRetries(t *testing.T) {
	t.Parallel()
	node := judgetest.Batcher{IgnoresOld: true, Retry: time.Second, Forgets: true}
	r := (&trial{nodes: 2, change: func(c *Config) {
		c.Start, c.Rate, c.Duration = judgetest.Starter(node.Main), 20, 20*time.Second
		c.Network.Loss, c.Network.Latency = 0.4, link.Uniform(0, 300*time.Millisecond)
	}}).result(t)
	require.NotEmpty(t, r.LostValues)
	assert.Contains(t, r.Shown.Missing[0].Text, "a newer message had arrived first")
}

func TestStormsAreNamed(t *testing.T) {
	t.Parallel()
	complains := func(n *testNode, m *testMessage) bool {
		if m.Body.Type == "gossip" || m.Body.Type == "error" {
			n.send(m.Src, body{"type": "error", "code": 10})
		}
		return false
	}
	r := twoNodes(t, complains, floods).result(t)
	assert.Equal(t, map[string]int{"gossip": 1, "error": r.Messages.Total - 1}, r.Messages.ByType)
	require.Len(t, r.Warnings, 1)
	assert.Regexp(t, `^39 of 40 messages are of the type error, and most were sent right after an error .* `+
		`from n1 to n0 at 0.100s: \{"code":10,"type":"error"\}$`, roundTimes(r.Warnings[0]))

	echoes := func(n *testNode, m *testMessage) bool {
		if m.Body.Type == "gossip" {
			n.send(m.Src, body{"type": "gossip", "values": m.Body.Values})
		}
		return false
	}
	tr := twoNodes(t, echoes, floods)
	seed := tr.change
	tr.change = func(c *Config) {
		seed(c)
		c.Network.Latency = link.Constant(0)
	}
	r = tr.result(t)
	require.Len(t, r.Warnings, 1)
	assert.Regexp(t, `very many messages: [\d,]+ of [\d,]+ messages are of the type gossip; for example, n\d sent the `+
		`value 1000000 to n\d at least `+text.Count((r.Messages.Total+1)/2, "time"), r.Warnings[0])
}

func TestAbridge(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("1000000, ", 20) + "1"
	for body, want := range map[string]string{
		`{"type": "a", "values": [1, 2]}`:                     `{"type": "a", "values": [1, 2]}`,
		`{"values": [` + long + `], "msg_id": 7}`:             `{"values":[1000000,…],"msg_id":7}`,
		`{"a": {"b": [` + long + `]}, "c": [[` + long + `]]}`: `{"a":{…},"c":[…]}`,
	} {
		assert.Equal(t, want, abridge(body))
	}
	assert.Regexp(t, `^\{"text":"1000000, [^"]{1,20}","n":1\}$`, abridge(`{"text": "`+long+`", "n": 1}`))
}

func TestRateZeroTestsTheSetup(t *testing.T) {
	t.Parallel()
	for _, workload := range []string{"broadcast", "echo"} {
		r := (&trial{change: func(c *Config) { c.Workload, c.Rate, c.AllowsRateZero = workload, 0, true }}).result(t)
		assert.Equal(t, Valid, r.Outcome)
		assert.Contains(t, reportOf(t, r), "with --rate 0, the clients submit nothing")
	}
}

func TestOneNodeGetsNoAdviceToSearch(t *testing.T) {
	t.Parallel()
	r := (&trial{nodes: 1, change: func(c *Config) { c.Workload = "echo" }}).result(t)
	assert.NotContains(t, reportOf(t, r), "--search")
}
