package node

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/test/testenv"
)

func TestFurtherLinesGetAnErrorAndAreNotExecuted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		for _, request := range []string{"/NEW a\n/NEW b\n", "/PEERS\r\n\r\n/NEW c", "/REMOVE 9\n/NEW d\n"} {
			_, second, _ := strings.Cut(talk(t, nw.nodes[1].addr, request), "\n")
			assert.Equal(t, errFurtherLines.Error(), failure(t, second), request)
		}
		nw.holds(1)
	})
}

func TestOneRequestGetsOneReply(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		for _, end := range []string{"\n", "\r\n", "\n\n", "\r\n \t\r\n", "\r\n\r\x00"} {
			conn := connect(t, nw.nodes[1].addr) // stays open
			_, err := io.WriteString(conn, "/NEW a"+end)
			require.NoError(t, err)

			sent := time.Now()
			answer, err := io.ReadAll(conn)
			require.NoError(t, err)
			assert.Regexp(t, `^\{"id":"a_.*\n$`, string(answer))
			assert.Zero(t, time.Since(sent), "the node waits for nothing")
		}
	})
}

func TestLateLinesCloseTheConnection(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) { c.RequestTimeout = time.Hour })
		conn := connect(t, nw.nodes[1].addr)
		require.NoError(t, conn.SetWriteDeadline(time.Time{})) // only the node can make a write fail
		_, err := io.WriteString(conn, "/NEW first\n")
		require.NoError(t, err)
		_, err = io.ReadAll(conn)
		require.NoError(t, err)

		testenv.Until(t, func() error {
			if _, err := io.WriteString(conn, "/NEW late\n"); err == nil {
				return errors.New("the client can still write")
			}
			return nil
		})
		nw.holds(1)
	})
}

// The client reads only after the connection was closed. The longest reply still waits in the node's socket then.
func TestAResetLeavesTheReplyWhole(t *testing.T) {
	t.Parallel()
	testenv.NeedLinux(t, "keeps the received bytes after a reset")
	onRealSockets(t, func(t *testing.T) {
		listener := listen(t)
		defer listener.Close()

		for _, size := range []int{10, 32 << 10, 200 << 10} {
			conn := connect(t, listener.Addr().String())
			accepted, err := listener.Accept()
			require.NoError(t, err)

			c := newConnection(newRawConn(accepted))
			_, err = newReplyWriter(c, testTimeout).Write(make([]byte, size))
			require.NoError(t, err)
			resetOnClose(c)
			require.NoError(t, c.Close())

			reply, _ := io.ReadAll(conn)
			assert.Equal(t, size, len(reply))
		}
	})
}

func TestLinesThatWaitInTheSocketAreFurtherLines(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		listener := listen(t)
		defer listener.Close()
		conn := connect(t, listener.Addr().String())
		accepted, err := listener.Accept()
		require.NoError(t, err)
		defer accepted.Close()

		c := newConnection(newRawConn(accepted))
		in := wire.NewReader(c, 100, nil)
		assert.False(t, hasFurtherLines(c, in))

		_, err = io.WriteString(conn, "\r\n/NEW second\n")
		require.NoError(t, err)
		require.Eventually(t, func() bool { return hasFurtherLines(c, in) }, testTimeout, time.Millisecond)
	})
}

// Clients recognize these errors by their texts.
func TestErrorsThatAskForANewConnection(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {}}, func(c *Config) { c.IdleTimeout = 200 * time.Millisecond })
		began := time.Now()
		conn := connect(t, nw.nodes[1].addr)
		_, err := io.WriteString(conn, "/OPEN\n")
		require.NoError(t, err)
		answer, err := io.ReadAll(conn)
		require.NoError(t, err)
		assert.Equal(t, 200*ms, time.Since(began))
		_, idle, _ := strings.Cut(string(answer), "\n")

		for _, text := range []string{failure(t, idle), errStopping(1).Error(), errTooMany(4).Error()} {
			assert.True(t, client.NeedsNewConnection(&client.RemoteError{Text: text}), text)
		}
	})
}

// The requests are several times the size of the node's first read, and all arrive before the node starts to serve.
func TestRequestsOfAClientThatHasHungUpAreCarriedOut(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		const requests = 1000
		var log logText
		cfg := nodeConfig(t, 1, listen(t))
		cfg.Open = true // the kernel cannot identify a caller that has hung up
		log.config(&cfg)

		conn := connect(t, cfg.Addr)
		_, err := io.WriteString(conn, "/OPEN\n"+strings.Repeat("/NEW unread\n", requests))
		require.NoError(t, err)
		require.NoError(t, conn.Close())

		nw := launch(t, nil)
		nw.run(cfg)
		nw.holds(requests)
		log.await(t, "WARN.*does not read its replies")
	})
}
