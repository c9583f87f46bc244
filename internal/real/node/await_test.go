package node

import (
	"bufio"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// awaiting waits until the wanted number of clients wait at a node.
func (r *running) awaiting(t *testing.T, want int) {
	t.Helper()
	testenv.Until(t, func() error {
		var have int
		r.node.do(func(d *driver) { have = len(d.waits) })
		if have != want {
			return fmt.Errorf("%d wait, not %d", have, want)
		}
		return nil
	})
}

func TestAwaitOneMessage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, withLatency)
		accepted, err := nw.client(1).Publish(ctx(t), "one", 1)
		require.NoError(t, err)
		id := accepted.ID
		_, ns, err := gossip.ParseID(id)
		require.NoError(t, err)
		c := nw.client(2)
		a, err := c.Await(ctx(t), wire.AwaitRequest{Origin: 1, TimeNS: ns, TimeoutMS: testTimeout.Milliseconds()})
		require.NoError(t, err)
		assert.True(t, a.Held)
		assert.GreaterOrEqual(t, a.ReceivedNS, ns)
		assert.Equal(t, []int{2, 1}, []int{a.Node, a.Messages})

		began := time.Now()
		a, err = c.Await(ctx(t), wire.AwaitRequest{Origin: 1, TimeNS: ns + 1024, TimeoutMS: 20})
		require.NoError(t, err)
		assert.Equal(t, wire.AwaitReply{Node: 2, Messages: 1}, a, "a message that there is not")
		assert.Equal(t, 20*ms, time.Since(began))
		nw.nodes[2].awaiting(t, 0)
	})
}

func TestAwaitANumberOfMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		answered := make(chan wire.AwaitReply, 1)
		c := nw.client(2)
		go func() {
			a, _ := c.Await(ctx(t), wire.AwaitRequest{Messages: 3, TimeoutMS: testTimeout.Milliseconds()})
			answered <- a
		}()
		nw.nodes[2].awaiting(t, 1)
		for i := range 3 {
			synctest.Wait()
			require.Empty(t, answered)
			_, err := nw.client(1).Publish(ctx(t), fmt.Sprint(i), 1)
			require.NoError(t, err)
		}
		a := <-answered
		assert.Equal(t, wire.AwaitReply{Node: 2, Held: true, Messages: 3}, a)
		a, err := nw.client(2).Await(ctx(t), wire.AwaitRequest{Messages: 4})
		require.NoError(t, err)
		assert.Equal(t, wire.AwaitReply{Node: 2, Messages: 3}, a, "without a timeout it only looks")
	})
}

// publish publishes texts at a node and returns the times of the messages.
func (nw *network) publish(id int, texts ...string) (times []int64) {
	nw.t.Helper()
	c := nw.client(id)
	for _, text := range texts {
		accepted, err := c.Publish(ctx(nw.t), text, 1)
		require.NoError(nw.t, err)
		id := accepted.ID
		_, ns, err := gossip.ParseID(id)
		require.NoError(nw.t, err)
		times = append(times, ns)
	}
	return times
}

func TestAwaitMessagesOfASpan(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		before := nw.publish(1, "before")[0]
		at := nw.publish(1, "a", "b", "c")
		other := nw.publish(2, "of another")[0]
		after := nw.publish(1, "after")[0]
		nw.holds(6)
		span := func(origin int, from, to int64, messages int) wire.AwaitRequest {
			return wire.AwaitRequest{Origin: origin, FromNS: from, ToNS: to, Messages: messages}
		}
		for name, test := range map[string]struct {
			wanted wire.AwaitRequest
			held   bool
			have   int
		}{
			"all of the span":           {span(1, at[0], at[2], 3), true, 3},
			"some of it":                {span(1, at[0], at[2], 2), true, 3},
			"more than there are":       {span(1, at[0], at[2], 4), false, 3},
			"how many there are":        {span(1, at[0], at[2], 0), true, 3},
			"of one time":               {span(1, at[1], at[1], 1), true, 1},
			"between two times":         {span(1, at[0]+1, at[2]-1, 2), false, 1},
			"from the beginning":        {span(1, 0, at[2], 5), false, 4},
			"of another origin":         {span(2, before, after, 2), false, 1},
			"of another origin, all":    {span(2, other, other, 1), true, 1},
			"of nobody":                 {span(3, before, after, 1), false, 0},
			"after all that there were": {span(1, after+1, after+2, 1), false, 0},
		} {
			a, err := nw.client(2).Await(ctx(t), test.wanted)
			require.NoError(t, err, name)
			assert.Equal(t, []any{test.held, test.have}, []any{a.Held, a.Messages}, name)
			assert.Equal(t, test.held && test.wanted.Messages > 0, a.ReceivedNS > 0, name)
		}
	})
}

// Messages of other origins, or from before the span, do not end the wait.
func TestAwaitASpanThatFills(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2, 3}, 2: {1}, 3: {1}}, withLatency)
		from := nw.publish(1, "first")[0]
		nw.holds(1)
		answered := make(chan wire.AwaitReply, 1)
		c := nw.client(2)
		go func() {
			a, _ := c.Await(ctx(t), wire.AwaitRequest{
				Origin: 1, FromNS: from, ToNS: 1 << 62, Messages: 3, TimeoutMS: testTimeout.Milliseconds(),
			})
			answered <- a
		}()
		nw.nodes[2].awaiting(t, 1)
		nw.publish(3, "x", "y", "z")
		nw.publish(1, "second")
		nw.holds(5)
		synctest.Wait()
		require.Empty(t, answered)
		last := nw.publish(1, "third")[0]
		a := <-answered
		assert.Equal(t, []any{true, 3}, []any{a.Held, a.Messages})
		assert.GreaterOrEqual(t, a.ReceivedNS, last)
	})
}

func TestAwaitRefuses(t *testing.T) {
	t.Parallel()
	const wanted = "origin and time_ns for one message, or messages"
	cases := map[string]struct{ request, want string }{
		"a negative time":     {`/AWAIT:{"time_ns":-1}`, wanted},
		"a negative number":   {`/AWAIT:{"messages":-1}`, wanted},
		"a huge origin":       {`/AWAIT:{"origin":16777217,"time_ns":1}`, wanted},
		"a negative span":     {`/AWAIT:{"origin":1,"from_ns":-1,"to_ns":1}`, "from_ns and to_ns restrict"},
		"a span backwards":    {`/AWAIT:{"origin":1,"from_ns":2,"to_ns":1}`, "from_ns and to_ns restrict"},
		"a span without end":  {`/AWAIT:{"origin":1,"from_ns":2}`, "from_ns and to_ns restrict"},
		"a span of nobody":    {`/AWAIT:{"from_ns":1,"to_ns":2}`, "from_ns and to_ns restrict"},
		"a span and a time":   {`/AWAIT:{"origin":1,"from_ns":1,"to_ns":2,"time_ns":1}`, "from_ns and to_ns restrict"},
		"a negative timeout":  {`/AWAIT:{"messages":1,"timeout_ms":-1}`, "between 0 and 600000"},
		"a huge timeout":      {`/AWAIT:{"messages":1,"timeout_ms":600001}`, "between 0 and 600000"},
		"bad JSON":            {`/AWAIT:{"messages":1`, "invalid JSON"},
		"ready, huge timeout": {`/READY:{"timeout_ms":600001}`, "between 0 and 600000"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				assert.Contains(t, failure(t, talk(t, pair(t).nodes[1].addr, c.request)), c.want)
			})
		})
	}
}

func TestANodeThatStopsAnswersThoseWhoWait(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		answered := make(chan wire.AwaitReply, 1)
		c := nw.client(1)
		go func() {
			a, err := c.Await(ctx(t), wire.AwaitRequest{Messages: 3, TimeoutMS: 600_000})
			assert.NoError(t, err)
			answered <- a
		}()
		nw.nodes[1].awaiting(t, 1)
		nw.nodes[1].stop()
		assert.False(t, (<-answered).Held)
	})
}

func TestAWaitEndsWhenTheClientHangsUp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {1}}) // never ready
		for _, request := range []string{
			`/AWAIT:{"messages":3,"timeout_ms":600000}`, `/READY:{"timeout_ms":600000}`,
		} {
			conn := connect(t, nw.nodes[9].addr)
			_, err := io.WriteString(conn, "/OPEN:{}\n"+request+"\n")
			require.NoError(t, err)
			nw.nodes[9].awaiting(t, 1)
			require.NoError(t, conn.Close())
			nw.nodes[9].awaiting(t, 0)
		}
	})
}

// A client that sends one request may close its side after it, and still gets the reply.
// The kernel must identify such a half-closed caller.
func TestAWaitOutlivesTheEndOfItsRequest(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := pair(t)
		conn := connect(t, nw.nodes[2].addr)
		_, err := io.WriteString(conn, `/AWAIT:{"messages":1,"timeout_ms":600000}`)
		require.NoError(t, err)
		require.NoError(t, conn.CloseWrite())
		nw.nodes[2].awaiting(t, 1)
		_, err = nw.client(1).Publish(ctx(t), "now", 1)
		require.NoError(t, err)
		answer, err := io.ReadAll(conn)
		require.NoError(t, err)
		assert.JSONEq(t, `{"node":2,"held":true,"received_ns":0,"messages":1}`, string(answer))
	})
}

func TestRequestsBehindAWaitAreAnsweredInTurn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		conn := connect(t, nw.nodes[1].addr)
		_, err := io.WriteString(conn, "/OPEN:{}\n"+
			`/AWAIT:{"messages":1,"timeout_ms":20}`+"\n/PEERS:\n"+`/AWAIT:{"messages":0}`+"\n/PEERS:\n")
		require.NoError(t, err)
		in := bufio.NewReader(conn)
		for _, want := range []string{
			"Gossip-Node-1", `"held":false`, "Gossip-Node-2", `"held":true`, "Gossip-Node-2",
		} {
			line, err := in.ReadString('\n')
			require.NoError(t, err)
			assert.Contains(t, line, want)
		}
	})
}

func TestThoseWhoWaitMakeRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) { c.MaxConnections, c.RequestTimeout = 4, time.Hour })
		const request = `/AWAIT:{"messages":3,"timeout_ms":600000}`
		inSession := "/OPEN:{}\n" + request + "\n"
		for _, lines := range []string{inSession, request, request, request, request, request} {
			conn := connect(t, nw.nodes[1].addr)
			_, err := io.WriteString(conn, lines)
			require.NoError(t, err)
			if !strings.HasPrefix(lines, "/OPEN") {
				require.NoError(t, conn.CloseWrite())
			}
		}
		nw.healthy("served all the same")
	})
}
