package slice

import (
	"context"
	"io"
	"log/slog"
	"net"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/keytls"
	"gossip/internal/test/testenv"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// testSlice is a slice without nodes on a loopback port.
type testSlice struct {
	dir     statedir.NetworkDir
	keyFile string
	addr    string
	stop    func()
}

func newTestSlice(t *testing.T) *testSlice {
	t.Helper()
	s := &testSlice{dir: statedir.NetworkDir{Root: t.TempDir(), Network: "net"}, addr: "127.0.0.1:0",
		keyFile: filepath.Join(t.TempDir(), "key")}
	_, err := keytls.CreateKey(s.keyFile)
	require.NoError(t, err)
	s.start(t)
	return s
}

// start runs the slice until stop is called or the test ends. After a stop it listens on its old port.
func (s *testSlice) start(t *testing.T) {
	t.Helper()
	listener := testenv.Listen(t, s.addr)
	s.addr = listener.Addr().String()
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		err := Run(ctx, Options{Dir: s.dir, Listener: listener.(*net.TCPListener), KeyFile: s.keyFile,
			Log: slog.New(slog.DiscardHandler)})
		assert.NoError(t, err)
	})
	s.stop = func() {
		cancel()
		running.Wait()
	}
	t.Cleanup(s.stop)
}

func (s *testSlice) client(t *testing.T, pool *Pool) *Client {
	t.Helper()
	key, err := keytls.ReadKey(s.keyFile)
	require.NoError(t, err)
	return pool.Client(&record.Network{Network: "net", StartID: "start"}, record.Host{Addr: s.addr}, key)
}

// idleConnOf returns the idle connection of a client, and leaves it in the pool without an expiry.
func idleConnOf(c *Client) *clientConn {
	c.pool.mu.Lock()
	defer c.pool.mu.Unlock()
	idle, exists := c.pool.idle[c]
	if exists {
		idle.expiry.Stop()
	}
	return idle.conn
}

// askAgain makes the client ask for the processes, as it does when its list is too old.
func askAgain(c *Client) error {
	c.DiscardStatus()
	_, err := c.processes()
	return err
}

func TestPollsShareOneConnectionUntilThePoolIsClosed(t *testing.T) {
	t.Parallel()
	s, pool := newTestSlice(t), NewPool()
	c := s.client(t, pool)
	require.NoError(t, askAgain(c))
	first := idleConnOf(c)
	require.NotNil(t, first)

	require.Same(t, c, s.client(t, pool), "a network that is opened again has the same client")
	require.NoError(t, askAgain(c))
	c.Usage(nil, true)
	require.NoError(t, c.CopyLogs(testenv.Patience(t), s.dir))
	assert.Same(t, first, idleConnOf(c))

	pool.Close()
	_, err := first.conn.Write([]byte("\n"))
	assert.ErrorIs(t, err, net.ErrClosed)
	assert.Error(t, askAgain(c))
	assert.Nil(t, idleConnOf(c))
}

func TestTheZeroPoolKeepsNoConnection(t *testing.T) {
	t.Parallel()
	c := newTestSlice(t).client(t, new(Pool))
	require.NoError(t, askAgain(c))
	assert.Nil(t, idleConnOf(c))
}

// The end of an idle connection says nothing about the host: only a new connection tells whether its slice runs.
func TestAQueryIsRepeatedIfTheIdleConnectionHasEnded(t *testing.T) {
	t.Parallel()
	s, pool := newTestSlice(t), NewPool()
	defer pool.Close()
	c := s.client(t, pool)
	require.NoError(t, askAgain(c))
	first := idleConnOf(c)

	s.stop()
	s.start(t)
	require.NoError(t, askAgain(c))
	second := idleConnOf(c)
	require.NotNil(t, second)
	assert.NotSame(t, first, second)

	s.stop()
	c.DiscardStatus()
	assert.Equal(t, host.Status{}, c.Inspect(record.Node{ID: 1}), "the node is dead, not unreachable")
}

func TestClosingThePoolEndsTheWaitForASilentHost(t *testing.T) {
	t.Parallel()
	s, pool := newTestSlice(t), NewPool()
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer silent.Close()
	s.addr = silent.Addr().String()
	c := s.client(t, pool)
	asked := make(chan error, 1)
	go func() { asked <- askAgain(c) }()
	conn, err := silent.Accept()
	require.NoError(t, err)
	defer conn.Close()
	pool.Close()
	assert.ErrorIs(t, <-asked, context.Canceled)
}

func TestAPoolDropsWhatIsNotUsed(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		pool := NewPool()
		defer pool.Close()
		clientOf := func(startID string) *Client {
			return pool.Client(&record.Network{StartID: startID}, record.Host{Addr: "a:7400"}, nil)
		}
		ours, theirs := net.Pipe()
		pool.putIdle(clientOf("stopped"), &clientConn{conn: ours})
		running := clientOf("running")
		_, err := theirs.Read(make([]byte, 1))
		assert.ErrorIs(t, err, io.EOF, "the idle connection expires")

		<-time.After(unusedClientAge)
		clientOf("running")
		clientOf("new")
		assert.Len(t, pool.clients, 2)
		assert.Same(t, running, clientOf("running"))
	})
}
