package node

import (
	"context"
	"encoding/json"
	"io"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/test/memnet"
)

// inVirtualTime runs a test on an in-memory network and the clock of synctest, which advances only while all goroutines
// wait. The test cannot have subtests, and must not wait while it holds the lock of a node.
func inVirtualTime(t *testing.T, test func(*testing.T)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		useTransport(t, new(memory))
		test(t)
	})
}

// onRealSockets runs a test on the loopback interface and the real clock. It is for tests that need the kernel. Such a
// test must wait for states, and never assume that something happens within a short time.
func onRealSockets(t *testing.T, test func(*testing.T)) {
	t.Helper()
	useTransport(t, sockets{})
	test(t)
}

// transport carries the connections of a test.
type transport interface {
	Listen(addr string) (net.Listener, error)
	Dial(ctx context.Context, addr string) (net.Conn, error)
	configure(*Config)
}

type memory struct{ memnet.Network }

func (m *memory) configure(c *Config) {
	c.Dial = m.Dial
	c.Open = true // no kernel can identify the callers
}

type sockets struct{}

func (sockets) Listen(addr string) (net.Listener, error) { return net.Listen("tcp", addr) }

func (sockets) Dial(ctx context.Context, addr string) (net.Conn, error) {
	return new(net.Dialer).DialContext(ctx, "tcp", addr)
}

// configure keeps a node from giving up on a request or a handshake only because the machine is busy.
func (sockets) configure(c *Config) { c.RequestTimeout = 2 * testTimeout }

// transports maps each running *testing.T to its transport, so that connect and launch need no further argument.
var transports sync.Map

func useTransport(t *testing.T, tr transport) {
	transports.Store(t, tr)
	t.Cleanup(func() { transports.Delete(t) })
}

func transportOf(t *testing.T) transport {
	t.Helper()
	tr, found := transports.Load(t)
	require.True(t, found, "a test with connections must call inVirtualTime or onRealSockets")
	return tr.(transport)
}

// listen listens on a free port.
func listen(t *testing.T) net.Listener {
	t.Helper()
	return must(transportOf(t).Listen("127.0.0.1:0"))(t)
}

// halfCloser is a connection of either transport.
type halfCloser interface {
	net.Conn
	CloseWrite() error
}

// talk sends a request, closes its side of the connection, and returns all that the node replies.
func talk(t *testing.T, addr, request string) string {
	t.Helper()
	conn := connect(t, addr)
	_, _ = io.WriteString(conn, request) // the node may hang up in the middle
	_ = conn.CloseWrite()
	answer, _ := io.ReadAll(conn)
	return string(answer)
}

func connect(t *testing.T, addr string) halfCloser {
	t.Helper()
	conn, err := transportOf(t).Dial(ctx(t), addr)
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	require.NoError(t, conn.SetDeadline(time.Now().Add(testTimeout)))
	return conn.(halfCloser)
}

// failure returns the text of an error reply. It fails if the answer is none.
func failure(t *testing.T, answer string) string {
	t.Helper()
	var f wire.ErrorReply
	require.NoError(t, json.Unmarshal([]byte(answer), &f), "%q", answer)
	require.NotEmpty(t, f.Error, "%q", answer)
	return f.Error
}
