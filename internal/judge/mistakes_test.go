package judge

import (
	"bufio"
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/judge/judgetest"
	"gossip/internal/judge/verdict"
	"gossip/internal/model/link"
	"gossip/internal/test/testenv"
)

func assertMistake(t *testing.T, err error, text, hint string) {
	t.Helper()
	require.Error(t, err)
	assert.Contains(t, err.Error(), text)
	assert.Contains(t, problem.HintOf(err), hint)
	assert.Equal(t, problem.Failed, problem.KindOf(err))
	assert.Less(t, len(err.Error()), 1000)
	assert.NotContains(t, err.Error()+problem.HintOf(err), "\x1b")
}

func TestMistakesInTheReplyToInit(t *testing.T) {
	t.Parallel()
	const start, good = `{"src":"n1","dest":"c1","body":`, `{"type":"init_ok","in_reply_to":1}}`
	for _, tt := range []struct{ output, text, hint string }{
		{"starting \x1b[1m\n", "node n1: line 1 of its output is not JSON:\nstarting \\x1b[1m",
			"standard error"},
		{"\n\n42\n", "line 3 of its output is not a JSON object", "standard error"},
		{"{'src': 'n1'}\n", "the notation of a programming language", "json.dumps"},
		{"{\n  \"src\": \"n1\"\n}\n", "ends before its JSON is complete", "without indentation"},
		{`{"src": NaN}` + "\n", "is not valid JSON (invalid character 'N'", "JSON library"},
		{strings.Repeat(`{"a":`, 20_000) + "\n", "is not valid JSON", "JSON library"},
		{"\uFEFF" + start + good + "\n", "byte order mark", "UTF-8"},
		{start + good + start + good + "\n", "several messages without a newline", "lock"},
		{start + good + " done\n", "other text after the message", "standard error"},
		{start + good, "line 1 of its output does not end with a newline", `("\n")`},
		{start, "does not end with a newline", "flush"},
		{strings.Repeat("x", maxLineSize+1), "is longer than 8MiB", "newline"},
		{`{"src":"n1","dst":"c1","body":` + good + "\n", `no field "dest" in the message`,
			`rename "dst" to "dest"`},
		{`{"Src":"n1","Dest":"c1","Body":` + good + "\n", `no field "src"`, `rename "Src" to "src"`},
		{`{"src":"n1","dest":"c1","in_reply_to":1,"body":` + good + "\n", "outside of the body", "move the field"},
		{start + `"{}"}` + "\n", "a body that is not a JSON object", "encode the whole message once"},
		{`{"src":null,"dest":"c1","body":` + good + "\n", "unknown src null", "the node_id"},
		{`{"src":"n1","dest":"n9","body":` + good + "\n", `unknown dest "n9"`, "n0 to n8"},
		{`{"src":"c1","dest":"n1","body":` + good + "\n", "has the src and dest of the request", "swap them"},
		{`{"src":"n1","dest":"c12","body":` + good + "\n", "the request came from c1", `"dest": "c1"`},
		{start + `{"type":"init_ok","inReplyTo":1}}` + "\n", `no field "in_reply_to"`, `rename "inReplyTo"`},
		{start + `{"type":"init_ok","in_reply_to":"1"}}` + "\n", `in_reply_to "1", but`, `"in_reply_to": 1}`},
		{start + `{"type":"init","in_reply_to":1}}` + "\n", `answers init with the type "init"`, `"init_ok"`},
		{start + `{"in_reply_to":1}}` + "\n", `no field "type"`, `"init_ok"`},
		{start + `{"type":"error","code":10,"in_reply_to":1}}` + "\n", "answers init with an error", `"init_ok"`},
		{`{"src":"n1","dest":"n0","body":{}}` + "\n", "the last line of its output is:\n{", `"init_ok"`},
		{"", "node n1 did not reply to init with init_ok within 10s", "flush"},
	} {
		t.Run(tt.text, func(t *testing.T) {
			t.Parallel()
			writes := on("init", func(n *testNode, _ *testMessage) { n.print("%s", tt.output) })
			_, err := (&trial{behaviors: with(at("n1", writes))}).run(t)
			assertMistake(t, err, tt.text, tt.hint)
		})
	}
}

func TestMistakesInOtherReplies(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		request    string
		reply      body
		text, hint string
	}{
		{"topology", body{"type": "error", "code": 10}, "answers topology with an error", "--workload"},
		{"broadcast", body{"message": 1}, `has the field "message", which broadcast_ok must not have`,
			"remove the field"},
		{"broadcast", body{"in_reply_to": 1}, "has in_reply_to 1, but the msg_id", "reply with"},
		{"broadcast", body{"type": "error", "code": "11"}, "an error whose code is not an integer", `"code": 11`},
		{"read", body{"message": []int{}}, `no field "messages"`, `rename "message" to "messages"`},
		{"read", body{"messages": body{}}, `"messages" that is not a list`, `"messages": [...]`},
		{"read", nil, `no field "messages"`, "omitempty"},
	} {
		t.Run(tt.text, func(t *testing.T) {
			t.Parallel()
			wrong := on(tt.request, func(n *testNode, m *testMessage) { n.reply(m, tt.reply) })
			_, err := (&trial{behaviors: with(wrong)}).run(t)
			assertMistake(t, err, tt.text, tt.hint)
		})
	}
}

// TestWhatMaelstromTolerates: public solutions do all of this.
func TestWhatMaelstromTolerates(t *testing.T) {
	t.Parallel()
	sloppy := func(n *testNode, m *testMessage) bool {
		switch {
		case m.Body.Type == "init":
			n.reply(m, body{"node_id": n.name})
			n.print("\r\n")
		case m.Body.Type == "read" && m.Body.ID < 6 && n.name < "n4":
			n.reply(m, body{"messages": nil, "msg_id": 7})
		case m.Body.Type == "read" && m.Body.ID < 6:
			n.reply(m, nil)
		case m.Body.Type == "broadcast":
			n.send(m.Src, body{"type": "broadcast"})
			n.send(n.name, body{"type": "note"})
			return false
		default:
			return false
		}
		return true
	}
	r := (&trial{behaviors: with(sloppy, floods)}).result(t)
	assert.Empty(t, r.Problems)
	require.Len(t, r.Warnings, 2)
	assert.Contains(t, r.Warnings[0], "had no result, and counted as failed")
	assert.Contains(t, r.Warnings[1], "that answered no open request")
}

func TestOutputThatIsNotFlushed(t *testing.T) {
	t.Parallel()
	for flushed, request := range []string{"init", "topology", "read"} {
		tr := &trial{nodes: 2}
		tr.change = func(c *Config) {
			c.Start = judgetest.Starter(func(ctx context.Context, in io.Reader, out io.Writer) error {
				buffered := &flushesFirst{bufio.NewWriter(out), flushed}
				defer buffered.Flush()
				return tr.main(ctx, in, buffered)
			})
		}
		_, err := tr.run(t)
		assertMistake(t, err, "node n0 does not flush its output", "flush=True")
		assert.ErrorContains(t, err, "its reply to "+request)
	}
}

// TestSlowReplyIsNotBlamedOnFlushing has a final read that waits for a timeout of the node's own.
func TestSlowReplyIsNotBlamedOnFlushing(t *testing.T) {
	t.Parallel()
	for _, wait := range []time.Duration{5001 * time.Millisecond, 6 * time.Second, 7 * time.Second} {
		slow := func(_ *testNode, m *testMessage) bool {
			if m.Body.Type == "read" {
				time.Sleep(wait)
			}
			return false
		}
		r := (&trial{behaviors: with(slow), nodes: 1, change: func(c *Config) { c.Rate = 0.25 }}).result(t)
		assert.Contains(t, kindsOf(r), verdict.Silent)
	}
}

// flushesFirst flushes only the first writes.
type flushesFirst struct {
	*bufio.Writer
	count int
}

func (w *flushesFirst) Write(b []byte) (int, error) {
	if w.count--; w.count >= 0 {
		defer w.Flush()
	}
	return w.Writer.Write(b)
}

func TestExit(t *testing.T) {
	t.Parallel()
	_, err := (&trial{nodes: 1, change: func(c *Config) {
		c.Start = judgetest.Starter(func(context.Context, io.Reader, io.Writer) error {
			return errors.New("KeyError:\t\x1b'x'")
		})
	}}).run(t)
	assertMistake(t, err, "node n0 exited with code 1 before it answered init\n"+
		"its log (standard error) ends with:\n  KeyError:    \\x1b'x'", "--logs")
}

func TestLongBacklogIsBounded(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	line := `{"src":"n0","dest":"n1","body":{}` + strings.Repeat(" ", 1<<20) + "}\n"
	sends := at("n0", on("topology", func(n *testNode, m *testMessage) {
		n.reply(m, nil)
		for n.ctx.Err() == nil {
			_, _ = io.WriteString(n.out, line)
			time.Sleep(time.Millisecond)
		}
	}))
	hangs := at("n1", on("topology", func(n *testNode, m *testMessage) {
		n.reply(m, nil)
		<-n.ctx.Done()
	}))
	tr := trial{behaviors: with(sends, hangs), nodes: 2}
	tr.change = func(c *Config) { c.Network.Latency = link.Constant(0) }
	_, err := tr.run(t)
	assertMistake(t, err, "node n1 does not read its messages as fast as they arrive", "keep reading")

	tr.change = func(c *Config) { c.Network.Latency = link.Constant(time.Second) }
	_, err = tr.run(t)
	assertMistake(t, err, "the nodes flood the network: 128MiB of messages are undelivered; n0", "retries")
}

// TestRecordOfReadsIsBounded begins with a record that has space for 400 ranges. Nodes that share their values
// need one for a read, and nodes that do not need more and more.
func TestRecordOfReadsIsBounded(t *testing.T) {
	t.Parallel()
	run := func(behaviors ...behavior) (err error) {
		tr := &trial{behaviors: behaviors, nodes: 2, senders: make(map[string][]string)}
		cfg := tr.config(t)
		cfg.Rate, cfg.Network.Latency = 50, link.Constant(0)
		synctest.Test(t, func(t *testing.T) {
			h := newHost(cfg)
			h.network.readsSize = maxReadsSize - 400*recordedRangeSize
			err = h.run(t.Context())
		})
		return err
	}
	require.NoError(t, run(floods))
	assertMistake(t, run(), "the reads lack so many values that their record reached 512MiB", "lower --rate")
}

func FuzzParse(f *testing.F) {
	f.Add(`{"id":3,"src":"n0","dest":"lin-kv","body":{"type":"read","key":[1000001]}}`)
	f.Add(`{"src":"n0","dest":"c0","body":{"type":"read_ok","messages":[1,"2"]}} {`)
	h := &host{nodes: []*node{{id: 1, name: "n0"}}, clients: clients{all: []*client{{name: "c0"}}}, cfg: DefaultConfig()}
	h.prepareAddresses()
	h.submitted.Store(5)
	f.Fuzz(func(t *testing.T, line string) {
		if m := h.parse(line); m.mistake != nil {
			assert.NotEmpty(t, m.mistake.hint)
		} else if m.line != "" {
			assert.True(t, m.body.IsObject() && m.src.name != "" && m.dest.name != "")
		}
	})
}
