package memnet

import (
	"io"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// withConnection runs a test in virtual time with both ends of a connection.
func withConnection(t *testing.T, test func(t *testing.T, near, far *conn)) {
	synctest.Test(t, func(t *testing.T) {
		var network Network
		l, err := network.Listen("127.0.0.1:0")
		require.NoError(t, err)
		near, err := network.Dial(t.Context(), l.Addr().String())
		require.NoError(t, err)
		far, err := l.Accept()
		require.NoError(t, err)

		require.Equal(t, l.Addr(), near.RemoteAddr())
		require.Equal(t, near.LocalAddr(), far.RemoteAddr())
		test(t, near.(*conn), far.(*conn))
	})
}

func write(t *testing.T, c net.Conn, text string) {
	_, err := io.WriteString(c, text)
	assert.NoError(t, err)
}

func readAll(t *testing.T, c net.Conn) string {
	all, err := io.ReadAll(c)
	require.NoError(t, err)
	return string(all)
}

func TestAHalfClosedEndGetsItsReply(t *testing.T) {
	withConnection(t, func(t *testing.T, near, far *conn) {
		write(t, near, "request")
		require.NoError(t, near.CloseWrite())
		assert.Equal(t, "request", readAll(t, far))

		write(t, far, "reply")
		require.NoError(t, far.Close())
		assert.Equal(t, "reply", readAll(t, near))
	})
}

func TestLargeWritesArriveWholeAndUnmixed(t *testing.T) {
	withConnection(t, func(t *testing.T, near, far *conn) {
		first, second := strings.Repeat("abc", bufferSize), strings.Repeat("xyz", bufferSize)
		go write(t, near, first)
		synctest.Wait()
		go write(t, near, second)
		time.AfterFunc(time.Second, func() { _ = near.Close() })
		assert.True(t, first+second == readAll(t, far))
	})
}

func TestAFullBufferBlocksAWriteUntilItsDeadline(t *testing.T) {
	withConnection(t, func(t *testing.T, near, _ *conn) {
		deadline := time.Now().Add(time.Hour)
		require.NoError(t, near.SetWriteDeadline(deadline))
		written, err := near.Write(make([]byte, bufferSize+1))
		assert.ErrorIs(t, err, os.ErrDeadlineExceeded)
		assert.Equal(t, bufferSize, written)
		assert.Equal(t, deadline, time.Now())
	})
}

func TestABlockedReadFollowsANewDeadline(t *testing.T) {
	for _, timeout := range []time.Duration{time.Second, time.Hour} {
		withConnection(t, func(t *testing.T, near, _ *conn) {
			began := time.Now()
			require.NoError(t, near.SetDeadline(began.Add(time.Minute)))
			time.AfterFunc(time.Second, func() { _ = near.SetReadDeadline(began.Add(timeout)) })
			_, err := near.Read(make([]byte, 1))
			assert.ErrorIs(t, err, os.ErrDeadlineExceeded)
			assert.Equal(t, timeout, time.Since(began))
		})
	}
}

func TestCloseEndsBlockedCalls(t *testing.T) {
	withConnection(t, func(t *testing.T, near, far *conn) {
		time.AfterFunc(time.Second, func() { _ = far.Close() })
		_, err := near.Write(make([]byte, bufferSize+1))
		assert.ErrorIs(t, err, syscall.EPIPE)
	})
	withConnection(t, func(t *testing.T, near, _ *conn) {
		time.AfterFunc(time.Second, func() { _ = near.Close() })
		_, err := near.Read(make([]byte, 1))
		assert.ErrorIs(t, err, net.ErrClosed)
	})
}

func TestAListenerOwnsItsAddressUntilItCloses(t *testing.T) {
	const addr = "127.0.0.1:7001"
	var network Network
	l, err := network.Listen(addr)
	require.NoError(t, err)
	_, err = network.Listen(addr)
	assert.ErrorIs(t, err, syscall.EADDRINUSE)
	unaccepted, err := network.Dial(t.Context(), addr)
	require.NoError(t, err)

	require.NoError(t, l.Close())
	assert.Empty(t, readAll(t, unaccepted))
	_, err = l.Accept()
	assert.ErrorIs(t, err, net.ErrClosed)
	_, err = network.Dial(t.Context(), addr)
	assert.ErrorIs(t, err, syscall.ECONNREFUSED)
	_, err = network.Listen(addr)
	assert.NoError(t, err)
}
