package node

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// pair starts two nodes that are peers.
func pair(t *testing.T, change ...func(*Config)) *network {
	t.Helper()
	return start(t, map[int][]int{1: {2}, 2: {1}}, change...)
}

// healthy checks that node 1 goes on serving: a message through it arrives at node 2.
func (nw *network) healthy(text string) {
	nw.t.Helper()
	accepted, err := nw.client(1).Publish(ctx(nw.t), text, 1)
	require.NoError(nw.t, err)
	id := accepted.ID
	c := nw.client(2)
	testenv.Until(nw.t, func() error {
		all, err := c.Messages(ctx(nw.t), wire.All)
		if err != nil {
			return err
		}
		for _, m := range all {
			if m.ID == id {
				return nil
			}
		}
		return fmt.Errorf("node 2 lacks %q", id)
	})
}

func TestBadLinesGetAnErrorAndHarmNothing(t *testing.T) {
	t.Parallel()
	cases := map[string]struct{ line, want string }{
		"unknown verb":          {"/DANCE:now\n", "unknown verb"},
		"no payload":            {"/POST\n", "the payload is missing"},
		"http":                  {"GET / HTTP/1.1\r\nHost: x\r\n\r\n", "not a request"},
		"binary":                {"\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03\n", "not"},
		"empty line":            {"\n", "empty line"},
		"not UTF-8":             {"/NEW:1|\xff\xfe\n", "not valid UTF-8"},
		"relay limit a letter":  {"/NEW:x|hello", "relay limit"},
		"relay limit 0":         {"/NEW:0|hello", "relay limit"},
		"relay limit 65":        {"/NEW:65|hello", "relay limit"},
		"empty text":            {"/NEW:1|", "text is empty"},
		"bad JSON":              {`/RELAY:1|["a_7", [2]`, "path"},
		"forged path: no peer":  {`/RELAY:1|["a_7", [2, 99]]`, "not a peer"},
		"forged path: itself":   {`/RELAY:1|["a_7", [2, 1]]`, "not a peer"},
		"forged path: in place": {`/RELAY:1|["a_7", [2, 2]]`, "to itself"},
		"bad selection":         {"/GET:some|all\n", "expected all, unread or read"},
		"remove nobody":         {"/REMOVE:\n", "not a node ID"},
		"remove a stranger":     {"/REMOVE:77\n", "not a peer"},
		"remove a minus":        {"/REMOVE:-2\n", "not a node ID"},
		"connect to nobody":     {`/CONNECT:{}`, "the ID must be between 1 and"},
		"connect to port 0":     {`/CONNECT:{"id":9,"addr":"127.0.0.1:0"}`, "needs a port between 1 and 65535"},
		"a long list of zeros":  {`/REPLACE:[` + strings.Repeat("0,", 1<<20) + `0]`, "or more than 262144 commas"},
		"peer: ourselves":       {`/REPLACE:[{"id":1,"addr":"127.0.0.1:1"}]`, "its own peer"},
		"peer without address":  {`/REPLACE:[{"id":9,"addr":"nowhere"}]`, "not host:port"},
		"peer without a port":   {`/REPLACE:[{"id":9,"addr":"127.0.0.1:"}]`, "needs a port between 1 and 65535"},
		"peer at port 0":        {`/REPLACE:[{"id":9,"addr":"127.0.0.1:0"}]`, "needs a port between 1 and 65535"},
		"peer at a huge port":   {`/REPLACE:[{"id":9,"addr":"127.0.0.1:65536"}]`, "needs a port between 1 and 65535"},
		"peer at a named port":  {`/REPLACE:[{"id":9,"addr":"127.0.0.1:http"}]`, "needs a port between 1 and 65535"},
		"replace with no port":  {`/REPLACE:[{"id":9,"addr":"[::1]:-1"}]`, "needs a port between 1 and 65535"},
		"peer without an id":    {`/REPLACE:[{}]`, "the ID must be between 1 and"},
		"replace with twins":    {`/REPLACE:[{"id":9,"addr":"a:1"},{"id":9,"addr":"a:2"}]`, "twice"},
		"stop another run":      {`/STOP:{"run":"run-0"}`, "run token does not match"},
		"link from a stranger":  {`/OPEN:{"peer":9,"network":"test","run":"run-1"}` + "\n", "not a peer"},
		"link from another run": {`/OPEN:{"peer":2,"network":"test","run":"run-0"}` + "\n", "run token does not match"},
		"link from nobody":      {`/OPEN:{"peer":-2,"network":"test","run":"run-1"}` + "\n", "not a node ID"},
		"open without newline":  {`/OPEN:{}`, "newline"},
		"open a session twice":  {"/OPEN:{}\n/OPEN:{}\n", "this connection is already open"},
		"cut in a session":      {"/OPEN:{}\n/REMOVE:2", ""},
	}

	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		for name, c := range cases {
			answer := talk(t, nw.nodes[1].addr, c.line)
			if lines := strings.SplitAfter(answer, "\n"); len(lines) > 2 {
				answer = lines[len(lines)-2] // after the identity
			}
			assert.Contains(t, failure(t, answer), c.want, name)
		}
		peers, err := nw.client(1).Peers(ctx(t))
		require.NoError(t, err)
		assert.Len(t, peers, 1, "a cut /REMOVE removed nobody")
		nw.healthy("after all that")
	})
}

// If the node closed its socket with unread input, the kernel would reset the connection and discard the reply.
func TestBytesAfterARequestAreIgnored(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := pair(t)
		answer := talk(t, nw.nodes[1].addr, "/PEERS:\n/REMOVE:2\n"+strings.Repeat("x", 1<<20))
		assert.Contains(t, answer, "Gossip-Node-2")
		peers, err := nw.client(1).Peers(ctx(t))
		require.NoError(t, err)
		assert.Len(t, peers, 1)
	})
}

// Only a real socket shows whether unread input resets the connection.
func TestALineOverTheLimitIsNeverBuffered(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) { c.TextLimit = 1000 })
		conn := connect(t, nw.nodes[1].addr)
		limit := Config{TextLimit: 1000}.lineLimit()
		go func() { // a hundred times the limit
			block := bytes.Repeat([]byte("x"), limit)
			for range 100 {
				if _, err := conn.Write(block); err != nil {
					return
				}
			}
			_ = conn.CloseWrite()
		}()
		answer, err := io.ReadAll(conn)
		require.NoError(t, err, "the answer survives the unread input")
		assert.Contains(t, failure(t, string(answer)), "exceeds the limit")
		nw.healthy("still here")
	})
}

func TestTextLimit(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) { c.TextLimit = 1000 })
		c := nw.client(1)
		_, err := c.Publish(ctx(t), strings.Repeat("x", 1000), 1)
		require.NoError(t, err)
		_, err = c.Publish(ctx(t), strings.Repeat("x", 1001), 1)
		require.ErrorContains(t, err, "the text has 1001 bytes, but the limit is 1000")
		long := talk(t, nw.nodes[1].addr, "/NEW:1|"+strings.Repeat("x", 1001))
		require.Contains(t, failure(t, long), "limit is 1000")
	})
}

func TestASlowClientIsCutOff(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := nodeConfig(t, 1, listen(t))
		n, err := New(cfg)
		require.NoError(t, err)
		near, conn := net.Pipe()
		began, served := time.Now(), time.Duration(0)
		var both sync.WaitGroup
		both.Go(func() {
			n.serve(newConnection(near))
			served = time.Since(began)
		})
		both.Go(func() { // never a pause longer than the limit, never a line
			tick := time.NewTicker(time.Second)
			defer tick.Stop()
			for range tick.C {
				if _, err := conn.Write([]byte("x")); err != nil {
					return
				}
			}
		})
		answer, err := bufio.NewReader(conn).ReadString('\n')
		require.NoError(t, err)
		assert.Contains(t, failure(t, answer), "no complete line within 10s")
		assert.Equal(t, cfg.RequestTimeout, time.Since(began))
		both.Wait()
		assert.Equal(t, 2*cfg.RequestTimeout, served, "the node reads on for a while before it hangs up")
	})
}

func TestTooManyConnections(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) { c.MaxConnections = 20 })
		idle := make([]halfCloser, 100)
		for i := range idle {
			idle[i] = connect(t, nw.nodes[1].addr)
		}
		answer, err := io.ReadAll(idle[0])
		require.NoError(t, err)
		assert.Contains(t, failure(t, string(answer)), "too many connections (the limit is 20)")
		nw.healthy("served all the same")
	})
}

func TestABusyNodeRefusesWhatItCannotMakeRoomFor(t *testing.T) {
	t.Parallel()
	var cs connections
	cs.limit = 1
	busy, second := &connection{}, &connection{}
	require.NoError(t, cs.add(busy, 1)) // silentSince is 0: the node is working for it
	require.Error(t, cs.add(second, 1))
	cs.remove(busy)
	require.NoError(t, cs.add(second, 1))
}

func TestIncompleteLinesShareABudget(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) { c.InputBudget, c.RequestTimeout = 1<<20, time.Hour })
		const clients = 8
		answers := make(chan string, clients)
		var open []halfCloser
		for range clients { // each line is within its limit, but two exceed the budget
			conn := connect(t, nw.nodes[2].addr)
			open = append(open, conn)
			go func() {
				_, err := conn.Write(bytes.Repeat([]byte("x"), 1<<20-1000))
				answer, readErr := io.ReadAll(conn)
				answers <- fmt.Sprint(string(answer), err, readErr)
			}()
		}
		// At most one fits, and gets no reply before the end of its line.
		for range clients - 1 {
			assert.Contains(t, <-answers, "input buffers are full")
		}
		nw.healthy("while one line goes on")
		for _, conn := range open {
			_ = conn.CloseWrite()
		}
		<-answers
		nw.healthy("still here")
	})
}

func TestLinksWorkWhenStrangersHaveUsedTheBudgetUp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) {
			if c.ID == 2 {
				c.InputBudget = 10_000
			}
		})
		testenv.Until(t, func() error { // the second of the two is refused
			conn := connect(t, nw.nodes[2].addr)
			if _, err := conn.Write(bytes.Repeat([]byte("x"), 5000)); err != nil { // and no newline
				return err
			}
			busy := talk(t, nw.nodes[2].addr, "/PEERS:"+strings.Repeat("x", 5000))
			if !strings.Contains(busy, "input buffers are full") {
				return errors.New("the budget is not used up yet")
			}
			return nil
		})
		_, err := nw.client(1).Publish(ctx(t), strings.Repeat("y", 50_000), 1)
		require.NoError(t, err)
		receiver := nw.client(2)
		testenv.Until(t, func() error {
			s, err := receiver.Status(ctx(t))
			if err == nil && s.Messages != 1 {
				err = errors.New("the message has not arrived")
			}
			return err
		})
	})
}

// This test fills the real socket of a link.
func TestAPeerThatDoesNotReadIsCutOffAndGetsEverythingLater(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) {
			c.OutboxLimit = 100_000
			if c.ID == 1 {
				c.RedialMax = 20 * time.Millisecond
			}
		})
		// The test plays node 2.
		fake := listen(t)
		defer fake.Close()
		real := nw.nodes[2].addr
		c := nw.client(1)
		_, err := c.SetPeers(ctx(t), []wire.Peer{{ID: 2, Addr: fake.Addr().String()}})
		require.NoError(t, err)
		conn, err := fake.Accept()
		require.NoError(t, err)
		defer conn.Close()
		_, err = bufio.NewReader(conn).ReadString('\n')
		require.NoError(t, err)
		_, err = conn.Write(wire.AppendJSON(nil, wire.Identity{Node: 2, Network: "test", StartID: "run-1"}))
		require.NoError(t, err)

		require.Empty(t, must(c.Ready(ctx(t)))(t))
		const messages = 60
		for i := range messages { // far more than outbox and socket buffers hold
			_, err := c.Publish(ctx(t), fmt.Sprint(i, strings.Repeat("x", 200_000)), 1)
			require.NoError(t, err, "nobody waits for a peer that does not read")
		}
		_, err = c.SetPeers(ctx(t), []wire.Peer{{ID: 2, Addr: real}})
		require.NoError(t, err)
		other := nw.client(2)
		testenv.Until(t, func() error {
			s, err := other.Status(ctx(t))
			if err == nil && s.Messages != messages {
				err = fmt.Errorf("node 2 has %d messages, not %d", s.Messages, messages)
			}
			return err
		})
	})
}

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		require.NoError(t, err)
		return v
	}
}
