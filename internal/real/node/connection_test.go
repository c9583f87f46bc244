package node

import (
	"bufio"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"gossip/internal/real/client"
	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// slowReader reads size bytes after each pause until the end, and returns how many it read in all.
func slowReader(conn net.Conn, size int, pause time.Duration) <-chan int {
	taken := make(chan int, 1)
	go func() {
		total := 0
		tick := time.NewTicker(pause)
		defer tick.Stop()
		b := make([]byte, size)
		for range tick.C {
			n, err := io.ReadFull(conn, b)
			if total += n; err != nil {
				taken <- total
				return
			}
		}
	}()
	return taken
}

func TestAClientMustReadItsReplyFastEnough(t *testing.T) {
	t.Parallel()
	const answer = 20 * minReadRate
	for _, c := range []struct {
		name  string
		size  int
		pause time.Duration
		whole bool
	}{
		{"at once", answer, time.Millisecond, true},
		{"late", answer, 9 * time.Second, true},
		{"never", 1, time.Hour, false},
		{"just fast enough", minReadRate, time.Second, true},
		{"a little in every write", 1000, 100 * time.Millisecond, false},
		{"much, rarely", 15 * minReadRate, 12 * time.Second, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				near, far := net.Pipe()
				taken := slowReader(far, c.size, c.pause)
				out := newReplyWriter(newConnection(near), 10*time.Second)
				_, err := out.Write(make([]byte, answer))
				require.NoError(t, near.Close())
				if c.whole {
					require.NoError(t, err)
					assert.Equal(t, answer, <-taken)
					return
				}
				require.ErrorIs(t, err, os.ErrDeadlineExceeded)
				assert.Less(t, <-taken, answer)
			})
		})
	}
}

func TestManyShortRepliesShareOneTimeout(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		taken := slowReader(far, 10, time.Second)
		out := newReplyWriter(newConnection(near), 10*time.Second)
		answers := 0
		for {
			if _, err := out.Write(make([]byte, 10)); err != nil {
				require.ErrorIs(t, err, os.ErrDeadlineExceeded)
				break
			}
			answers++
		}
		require.NoError(t, near.Close())
		assert.Equal(t, 10, answers)
		<-taken
	})
}

func TestAWriteEndsWithTheNode(t *testing.T) {
	t.Parallel()
	for name, after := range map[string]bool{"before": false, "after": true} {
		t.Run("it begins "+name+" the end", func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				near, _ := net.Pipe()
				c := newConnection(near)
				end := time.Now().Add(3 * time.Second)
				if !after {
					time.AfterFunc(time.Second, func() { c.finish(2 * time.Second) })
				} else {
					c.finish(3 * time.Second)
				}
				_, err := newReplyWriter(c, 10*time.Second).Write([]byte("x"))
				require.ErrorIs(t, err, os.ErrDeadlineExceeded)
				assert.Equal(t, end, time.Now())
			})
		})
	}
}

// An evicted connection loses the reply that is being sent, but can still be told why.
func TestEvictionEndsAWrite(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		c := newConnection(near)
		cut := make(chan error)
		go func() {
			_, err := newReplyWriter(c, time.Hour).Write([]byte("answer"))
			cut <- err
		}()
		synctest.Wait()
		assert.Positive(t, c.silentSince.Load(), "it counts as silent")
		c.evict()
		require.ErrorIs(t, <-cut, os.ErrDeadlineExceeded)
		assert.Zero(t, c.silentSince.Load())

		told := slowReader(far, len("why"), time.Second)
		_, err := newReplyWriter(c, time.Hour).Write([]byte("why"))
		require.NoError(t, err)
		require.NoError(t, near.Close())
		assert.Equal(t, len("why"), <-told)
	})
}

// launchFull starts node 9 with 30 MB of messages, which is more than fits into a socket.
func launchFull(t *testing.T, change func(*Config)) *network {
	t.Helper()
	nw := launch(t, map[int][]int{9: {}}, change)
	nw.nodes[9].accept(t, 300, strings.Repeat("x", 100_000))
	return nw
}

// counted calls see with the connections that count towards the limit.
func (r *running) counted(see func(all map[*connection]struct{}) error) error {
	cs := &r.node.conns
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return see(cs.all)
}

// An eviction must interrupt a write to a full socket.
func TestClientsThatDoNotTakeTheirAnswersMakeRoom(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := launchFull(t, func(c *Config) { c.MaxConnections, c.RequestTimeout = 3, time.Hour })
		for range 3 {
			conn := connect(t, nw.nodes[9].addr)
			_, err := io.WriteString(conn, "/MESSAGES:all\n")
			require.NoError(t, err)
			_, err = conn.Read(make([]byte, 1)) // so the node has begun its reply
			require.NoError(t, err)
		}
		testenv.Until(t, func() error { // until its socket is full, the node is busy with each of them
			c, err := client.Dial(ctx(t), nw.nodes[9].addr)
			if err != nil {
				return err
			}
			defer c.Close()
			assert.Equal(t, 300, must(c.Status(ctx(t)))(t).Messages)
			return nil
		})
	})
}

// A stop must interrupt a write to a full socket.
func TestANodeStopsThoughAClientDoesNotTakeItsAnswers(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := launchFull(t, func(c *Config) { c.StopTimeout, c.RequestTimeout = 50*time.Millisecond, time.Hour })
		for name, request := range map[string]string{
			"one": "/GET:all|all\n", "many": "/OPEN:{}\n" + strings.Repeat("/MESSAGES:all\n", 10_000),
		} {
			conn := connect(t, nw.nodes[9].addr)
			_, err := io.WriteString(conn, request)
			require.NoError(t, err, name)
			_, err = bufio.NewReader(conn).ReadByte()
			require.NoError(t, err, name)
		}
		nw.nodes[9].end(t)
		delete(nw.nodes, 9)
	})
}

// If the node refuses a link, the connection stays an ordinary one: it counts, can be evicted, and does not
// delay the end of the node.
func TestARefusedLinkIsAConnection(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		few := func(c *Config) { c.MaxConnections, c.RequestTimeout = 3, time.Hour }
		nw := launch(t, map[int][]int{9: {1}}, few)
		for _, open := range slices.Repeat([]string{
			`{"peer":5,"network":"test","run":"run-1"}`,
			`{"peer":1,"network":"x","run":"x"}`,
			`{"peer":-1,"network":"test","run":"run-1"}`,
		}, 2) {
			answer, err := io.ReadAll(strangerAs(t, nw.nodes[9].addr, open))
			require.NoError(t, err)
			failure(t, string(answer))
		}
		require.NoError(t, nw.nodes[9].counted(func(all map[*connection]struct{}) error {
			assert.Len(t, all, 3)
			return nil
		}))
		peer := nw.play(1, 9)
		require.NoError(t, nw.nodes[9].counted(func(all map[*connection]struct{}) error {
			assert.Len(t, all, 2, "one was evicted for the peer, whose link does not count")
			return nil
		}))
		require.NoError(t, peer.Close())
		nw.nodes[9].end(t)
		delete(nw.nodes, 9)
	})
}

// strangerAs tries to open a link with the given request.
func strangerAs(t *testing.T, addr, open string) net.Conn {
	t.Helper()
	conn := connect(t, addr)
	_, err := io.WriteString(conn, "/OPEN:"+open+"\n")
	require.NoError(t, err)
	return conn
}
