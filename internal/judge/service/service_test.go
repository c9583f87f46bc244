package service

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

// A client calls one service.
type client struct {
	t             *testing.T
	services      *Services
	service, name string
}

func (c client) as(name string) client { return client{c.t, c.services, c.service, name} }

func (c client) call(format string, args ...any) (a answer) {
	reply, err := c.services.Handle(c.service, Caller{Name: c.name}, fmt.Appendf(nil, format, args...))
	require.NoError(c.t, err)
	require.NoError(c.t, json.Unmarshal(reply.Body, &a))
	return a
}

func (c client) write(key string, v int) { c.call(`{"type":"write","key":%q,"value":%d}`, key, v) }

// read returns 0 for a missing key.
func (c client) read(key string) int {
	v, _ := strconv.Atoi(string(c.call(`{"type":"read","key":%q}`, key).Value))
	return v
}

func (c client) cas(key string, from, to int) bool {
	return c.call(`{"type":"cas","key":%q,"from":%d,"to":%d,"create_if_not_exists":true}`,
		key, from, to).Type == "cas_ok"
}

// With a single caller, seq-kv answers as lin-kv does.
func TestReplies(t *testing.T) {
	const (
		missing = `{"type":"error","code":20,"text":"key does not exist","in_reply_to":null}`
		swapped = `{"type":"cas_ok","in_reply_to":null}`
	)
	for _, service := range []string{linKV, SeqKV} {
		s := New(1)
		for _, step := range [][2]string{
			{`{"type":"read","key":1}`, missing},
			{`{"type":"cas","key":1,"from":0,"to":1}`, missing},
			{`{"type":"cas","key":1,"to":1,"create_if_not_exists":false}`, missing},
			{`{"type":"read","key":1,"create_if_not_exists":true}`, missing},
			{`{"type":"cas","key":1,"from":7,"to":0,"create_if_not_exists":true}`, swapped},
			{`{"type":"read","key":1,"msg_id":0,"Key":2}`, `{"type":"read_ok","value":0,"in_reply_to":0}`},
			{`{"type":"read","key":"1"}`, missing},
			{`{"type":"read","key":1.0}`, missing},
			{`{"type":"cas","key":1,"to":2,"create_if_not_exists":true}`,
				`{"type":"error","code":22,"text":"current value 0 is not null","in_reply_to":null}`},
			{`{"type":"write","msg_id":"a"}`, `{"type":"write_ok","in_reply_to":"a"}`},
			{`{"type":"read","key":null}`, `{"type":"read_ok","value":null,"in_reply_to":null}`},
			{`{"type":"cas","to":{"b": "<", "a": 9007199254740993}}`, swapped},
			{`{"type":"read"}`, `{"type":"read_ok","value":{"b":"<","a":9007199254740993},"in_reply_to":null}`},
			{`{"type":"cas","from":{"a":9007199254740993,"b":"\u003c"},"to":[]}`, swapped},
			{`{"type":"cas","key":{"x":1,"y":2},"to":3,"create_if_not_exists":1}`, swapped},
			{`{"type":"read","key":{"y":2, "x":1}}`, `{"type":"read_ok","value":3,"in_reply_to":null}`},
		} {
			reply, err := s.Handle(service, Caller{Name: "n0"}, []byte(step[0]))
			require.NoError(t, err)
			assert.Equal(t, step[1], string(reply.Body), "%s: %s", service, step[0])
		}
	}
}

func TestTimestampsRise(t *testing.T) {
	s := New(1)
	for i := range 3 {
		reply, err := s.Handle(linTSO, Caller{Name: "n" + strconv.Itoa(i)}, []byte(`{"type":"ts","msg_id":5}`))
		require.NoError(t, err)
		assert.Equal(t, fmt.Sprintf(`{"type":"ts_ok","ts":%d,"in_reply_to":5}`, i), string(reply.Body))
	}
}

func TestBadRequests(t *testing.T) {
	for _, c := range []struct{ service, body, text, hint string }{
		{linKV, `[]`, "the body of a request to lin-kv is not a JSON object", `{"type": "cas"`},
		{linKV, `null`, "the body of a request to lin-kv is not a JSON object", `{"type": "cas"`},
		{SeqKV, `{"Type":"read"}`, `a request to seq-kv has no "type"`, `{"type": "read"`},
		{lwwKV, `{"type":"ts"}`, `lww-kv has no request of the type "ts"`, `{"type": "write"`},
		{lwwKV, `{"type":3}`, `lww-kv has no request of the type 3`, `{"type": "write"`},
		{linTSO, `{"type":"read"}`, `lin-tso has no request of the type "read"`, `{"type": "ts"}`},
		{"kv", `{}`, `there is no service "kv"`, "lin-kv, seq-kv, lww-kv and lin-tso"},
	} {
		_, err := New(1).Handle(c.service, Caller{Name: "n0"}, []byte(c.body))
		assert.EqualError(t, err, c.text)
		assert.Contains(t, problem.HintOf(err), c.hint)
	}
}

func TestLinKVIsNeverStale(t *testing.T) {
	c := client{t, New(1), linKV, "n0"}
	for i := 1; i <= 50; i++ {
		c.write("x", i)
		require.Equal(t, i, c.as("n1").read("x"))
	}
	assert.Zero(t, client{t, c.services, SeqKV, "n0"}.read("x"), "each service has its own keys")
}

func TestSeqKVIsStaleButOrdered(t *testing.T) {
	writer := client{t, New(1), SeqKV, "n0"}
	reader := writer.as("n1")
	last, lags := 0, map[int]bool{}
	for i := 1; i <= 400; i++ {
		writer.write("x", i)
		writer.write("y", i)
		require.Equal(t, i, writer.read("x"), "a caller sees its own writes")
		y, x := reader.read("y"), reader.read("x")
		require.LessOrEqual(t, last, 2*y+1, "a caller never goes back")
		require.LessOrEqual(t, last, 2*x, "a caller never goes back")
		require.LessOrEqual(t, y, x, "writes to different keys keep their order")
		last = max(2*x-1, 2*y) // the writes that the reader has seen
		lags[i-writer.as("new"+strconv.Itoa(i)).read("x")] = true
	}
	assert.Len(t, lags, keptVersions/2, "each kept version can answer, and no older one")
	for range 50 {
		last = reader.read("y")
	}
	assert.Equal(t, 400, last, "repeated reads reach the newest version")

	late := writer.as("n2")
	late.write("sync", 1)
	assert.Equal(t, 400, late.read("y"), "a write moves its caller to the newest version")
}

// The usual solution of the counter workload.
func TestSeqKVLosesNoIncrement(t *testing.T) {
	c := client{t, New(2), SeqKV, "n0"}
	successes := 0
	for i := range 500 {
		node := c.as("n" + strconv.Itoa(i%5))
		if v := node.read("sum"); node.cas("sum", v, v+1) {
			successes++
		}
	}
	c.write("sync", 1)
	assert.Equal(t, successes, c.read("sum"))
	assert.Less(t, successes, 500)
	assert.Positive(t, successes)
}

func TestLWWKVDivergesAndConverges(t *testing.T) {
	stale := 0
	for seed := range uint64(20) {
		c := client{t, New(seed), lwwKV, "n0"}
		require.False(t, c.cas("x", 0, 1), "cas creates no key")
		for i := 1; i <= 10; i++ {
			if c.write("x", i); c.read("x") != i {
				stale++
			}
		}
		settle := func() int {
			for range 60 {
				c.read("other")
			}
			final := c.read("x")
			for range 10 {
				require.Equal(t, final, c.read("x"), "seed %d", seed)
			}
			return final
		}
		require.True(t, c.cas("x", settle(), 99))
		require.Equal(t, 99, settle(), "a write wins against all that its replica has seen")
	}
	assert.Positive(t, stale)
}

func TestSeedReplays(t *testing.T) {
	reads := func(service string, seed uint64) (values []int) {
		c := client{t, New(seed), service, "n0"}
		for i := range 50 {
			c.write("x", i)
			values = append(values, c.as("n1").read("x"))
		}
		return values
	}
	for _, service := range []string{SeqKV, lwwKV} {
		assert.Equal(t, reads(service, 1), reads(service, 1))
		assert.NotEqual(t, reads(service, 1), reads(service, 2))
	}
}

func TestQuotaCountsWhatIsKept(t *testing.T) {
	s, rng := New(1), rand.New(rand.NewPCG(1, 1))
	for range 2000 {
		c := client{t, s, Names()[rng.IntN(3)], "n" + strconv.Itoa(rng.IntN(3))}
		if key, v := strings.Repeat("k", rng.IntN(4)), 50*rng.IntN(3); rng.IntN(2) == 0 {
			c.write(key, v)
		} else {
			c.cas(key, 50, v)
		}
	}
	lin := s.stores[linKV].(*table)
	seq := s.stores[SeqKV].(*sequential)
	lww := s.stores[lwwKV].(*replicated)
	kept := 0
	for key := range lin.values {
		kept += entrySize(key, lin.values[key]) + entrySize(key, seq.values[key]) + lww.sizeOf(key)
	}
	for _, c := range seq.changes {
		kept += entrySize(c.key, c.previous)
	}
	assert.Equal(t, kept, lin.space.used)
}

func TestFullQuota(t *testing.T) {
	for _, service := range []string{linKV, SeqKV, lwwKV} {
		c := client{t, New(1), service, "n0"}
		c.services.stores[linKV].(*table).space.used = 64<<20 - entrySize(`"x"`, "1")
		c.write("x", 1)
		_, err := c.services.Handle(service, Caller{Name: "n0"}, []byte(`{"type":"write","key":"y","value":1}`))
		assert.EqualError(t, err, service+` cannot store the key "y": the services would hold more than 64 MiB`)
		assert.Contains(t, problem.HintOf(err), "store fewer or smaller values")
		assert.Zero(t, c.read("y"))
	}
}
