package node

import (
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

// leave has a node serve a caller that has left a request, and cannot be identified.
func (nw *network) leave(id int, request string) {
	near, far := net.Pipe()
	go func() {
		_, _ = io.WriteString(far, request)
		_ = far.Close()
	}()
	nw.nodes[id].node.serveUnidentified(newConnection(near))
}

func (nw *network) statusOf(id int) wire.Status {
	nw.t.Helper()
	c := nw.client(id)
	defer c.Close()
	return must(c.Status(ctx(nw.t)))(nw.t)
}

func (nw *network) messagesOf(id int) []wire.StoredMessage {
	nw.t.Helper()
	return must(nw.client(id).Messages(ctx(nw.t), wire.All))(nw.t)
}

func TestUnidentifiedCallersGetAShareOfTheStore(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const limit, sent = 8 << 20, 200
		text := strings.Repeat("x", 10<<10)
		for _, format := range []string{"/NEW:1|%s%d", `/RELAY:1|["%s_%d", [1]]`} {
			nw := launch(t, map[int][]int{2: {1}}, func(c *Config) { c.StoreLimit, c.Nodes = limit, 2 })
			for i := range sent {
				nw.leave(2, fmt.Sprintf(format, text, i+1))
			}
			s := nw.statusOf(2)
			assert.LessOrEqual(t, s.StoredBytes, int64(limit/8))
			assert.Greater(t, s.StoredBytes, int64(limit/8-2*len(text)))
			assert.Equal(t, wire.Refused{Unidentified: int64(sent - s.Messages)}, s.Refused)
			nw.holders(2) // the owner is served
		}
	})
}

// In a ring, the paths of one message with the relay limit 64 take some 190 KB at each node.
func TestPathsOfHighRelayLimitsDoNotUseUpTheShare(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const limit = 2 << 20
		ring := map[int][]int{1: {2, 4}, 2: {1, 3}, 3: {2, 4}, 4: {1, 3}}
		nw := start(t, ring, func(c *Config) { c.StoreLimit, c.Nodes = limit, 4 })
		for sent := 1; ; sent++ {
			before := nw.statusOf(1).StoredBytes
			nw.leave(1, "/NEW:64|x")
			fits := before+messageOverhead+1 <= 3*limit/8
			require.Equal(t, fits, nw.statusOf(1).Messages == sent, "with %d bytes stored", before)
			if !fits {
				return
			}
			testenv.Until(t, func() error {
				if nw.statusOf(1).Traffic.RelaysReceived < int64(sent*2*64) {
					return fmt.Errorf("message %d is still on its way", sent)
				}
				return nil
			})
		}
	})
}

// Nodes that have not heard of each other's messages yet would each take a whole share.
func TestUnidentifiedCallersCannotFillANetworkAtOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const limit, nodes = 8 << 20, 16
		alone := make(map[int][]int)
		for id := 1; id <= nodes; id++ {
			alone[id] = nil
		}
		nw := start(t, alone, func(c *Config) { c.StoreLimit, c.Nodes = limit, nodes })
		together := int64(0)
		for id := range alone {
			for range 20 {
				nw.leave(id, "/NEW:1|"+strings.Repeat("x", 50<<10))
			}
			together += nw.statusOf(id).StoredBytes
		}
		assert.Greater(t, together, int64(limit/4))
		assert.LessOrEqual(t, together, int64(limit/2))
	})
}

func TestAnUnidentifiedRelayReplacesNoText(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1, 3}, 3: {2}})
		nw.setConditions(2, 3, wire.Conditions{Separated: true})
		nw.publish(1, "the real text")
		var real wire.StoredMessage
		testenv.Until(t, func() error {
			if nw.statusOf(2).Messages == 0 {
				return fmt.Errorf("node 2 has no message")
			}
			real = nw.messagesOf(2)[0]
			return nil
		})

		nw.leave(2, fmt.Sprintf(`/RELAY:1|["a_%d", [1]]`, real.TimeNS))
		assert.Equal(t, int64(1), nw.statusOf(2).Refused.Unidentified)

		// Node 3 lacks the message, so it sees no conflict. Its peers must not get one.
		nw.leave(3, fmt.Sprintf(`/RELAY:1|["b_%d", [1, 2]]`, real.TimeNS))
		nw.setConditions(2, 3, wire.Conditions{})
		for id := 1; id <= 3; id++ {
			testenv.Until(t, func() error {
				if have := nw.statusOf(id).Messages; have != 2 {
					return fmt.Errorf("node %d has %d messages", id, have)
				}
				return nil
			})
			origins := make(map[string]int)
			for _, m := range nw.messagesOf(id) {
				origins[m.ID] = m.Origin
			}
			assert.Equal(t, map[string]int{real.ID: 1, fmt.Sprint("b_", real.TimeNS): 2}, origins)
		}
	})
}

func TestAnUnidentifiedRelayKeepsItsPathUnlessItsOriginMayHaveItsTime(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC))) // virtual time begins in 2000
		now := time.Now().UnixNano() / 1024 * 1024
		for name, c := range map[string]struct {
			time int64
			path string
			want []int
		}{
			"a time of another node":   {now + 7, "[5, 1]", []int{5, 1, 2}},
			"a time of long ago":       {1700000000000000001, "[1]", []int{1, 2}},
			"an origin beyond all ids": {now + 1, "[1025, 1]", []int{1025, 1, 2}},
			"a time of the origin":     {now + 5, "[5, 1]", []int{1, 2}},
			"a time of the peer":       {now + 1, "[1]", []int{2, 1, 2}},
		} {
			nw := launch(t, map[int][]int{2: {1}})
			nw.leave(2, fmt.Sprintf(`/RELAY:1|["x_%d", %s]`, c.time, c.path))
			messages := nw.messagesOf(2)
			require.Len(t, messages, 1, name)
			assert.Equal(t, fmt.Sprint("x_", c.time), messages[0].ID, name)
			assert.Equal(t, [][]int{c.want}, messages[0].Paths, name)
		}
	})
}

func TestUnidentifiedCallersRemoveOnlyTheDead(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2, 3, 4}, 2: {1}, 3: {1}, 4: {1}},
			func(c *Config) { c.StopTimeout, c.StallTime = 200*time.Millisecond, 100*time.Millisecond })
		nw.setConditions(1, 3, wire.Conditions{Separated: true}) // no link, but it lives
		nw.nodes[4].end(t)
		delete(nw.nodes, 4)
		for range 50 {
			for id := 2; id <= 4; id++ {
				nw.leave(1, fmt.Sprintf("/REMOVE:%d\n", id))
			}
		}
		testenv.Until(t, func() (err error) {
			nw.nodes[1].node.do(func(d *driver) {
				for _, p := range d.peers {
					if p.removalRequests > 0 {
						err = fmt.Errorf("requests for node %d wait", p.id)
					}
				}
			})
			return err
		})
		s := nw.statusOf(1)
		require.Len(t, s.Peers, 2)
		assert.Equal(t, []int{2, 3}, []int{s.Peers[0].ID, s.Peers[1].ID})
		assert.Equal(t, wire.Refused{Unidentified: 100}, s.Refused)
	})
}

// The node must recognize the kernel's error for a refused connection.
func TestAnUnidentifiedRemovalWaitsForTheDeath(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) { c.StallTime = testTimeout })
		nw.leave(1, "/REMOVE:2\n")
		assert.Equal(t, int64(1), nw.statusOf(1).Refused.Unidentified, "so far")
		nw.nodes[2].end(t)
		delete(nw.nodes, 2)
		testenv.Until(t, func() error {
			if s := nw.statusOf(1); len(s.Peers) > 0 || s.Refused.Unidentified > 0 {
				return fmt.Errorf("peers %v, refused %v", s.Peers, s.Refused)
			}
			return nil
		})
	})
}

func TestWhatCountsAsRefusedForLackOfIdentity(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		for request, want := range map[string]int64{
			"/GET:all|all\n": 1, "/STOP:{}\n": 1, `/POST:{"text":"x"}`: 1, "/OPEN:{}\n/NEW:1|x\n": 1,
			"": 0, "/OPEN:{}\n": 0, `/OPEN:{"peer":1}` + "\n" + leaving + "\n": 0, // nothing is lost
			"garbage": 0, "/NEW:0|x": 0, "/REMOVE:7\n": 0, `/RELAY:1|["x_1", [7]]`: 0, // the owner is refused, too
		} {
			nw := launch(t, map[int][]int{2: {1}})
			nw.leave(2, request)
			s := nw.statusOf(2)
			assert.Equal(t, want, s.Refused.Unidentified, request)
			assert.Zero(t, s.Messages, request)
		}
	})
}

// The node's peer never confirms, so each request takes StallTime, and the burst exceeds both limits.
// Admission depends on notifyBeforeWait, which needs a real socket.
func TestABurstWaitsInsteadOfBeingRefused(t *testing.T) {
	testenv.NeedLinux(t, "reads a request before it admits the next caller")
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		const clients = 40
		for name, limit := range map[string]func(*Config){
			"connections": func(c *Config) { c.MaxConnections = 8 },
			"input":       func(c *Config) { c.InputBudget = 1 << 20 },
		} {
			nw := launch(t, map[int][]int{9: {1}}, limit, func(c *Config) { c.StallTime = 50 * time.Millisecond })
			peer := nw.play(1, 9)
			var reading sync.WaitGroup
			reading.Go(func() { _, _ = io.Copy(io.Discard, peer) })
			var conns []net.Conn
			// Under its lock the node admits nobody, so the requests form a burst however slowly the test sends them.
			nw.nodes[9].node.do(func(*driver) {
				for range clients {
					conn := connect(t, nw.nodes[9].addr)
					_, err := io.WriteString(conn, "/NEW:1|"+strings.Repeat("x", 30<<10)+"\n")
					require.NoError(t, err)
					require.NoError(t, conn.CloseWrite())
					conns = append(conns, conn)
				}
			})
			for _, conn := range conns {
				assert.Contains(t, string(must(io.ReadAll(conn))(t)), `"holders":1`, name)
			}
			require.NoError(t, peer.Close())
			reading.Wait()
		}
	})
}
