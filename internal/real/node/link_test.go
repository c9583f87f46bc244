package node

import (
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
)

// deadlineConn calls a function before each SetDeadline.
type deadlineConn struct {
	net.Conn
	before func()
}

func (c deadlineConn) SetDeadline(at time.Time) error {
	c.before()
	return c.Conn.SetDeadline(at)
}

// A peer can be removed as soon as its link is up. The link then has a deadline, which must stay.
func TestALinkEndsThoughItsPeerIsRemovedAtOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := nodeConfig(t, 9, listen(t))
		cfg.Peers = []wire.Peer{{ID: 1, Addr: "127.0.0.1:1"}}
		n, err := New(cfg)
		require.NoError(t, err)
		defer n.cancel()
		n.do(n.start)
		near, _ := net.Pipe() // the peer reads nothing
		defer near.Close()
		conn := deadlineConn{near, func() {
			if n.mu.TryLock() {
				n.dropPeer(n.driver, 1)
				n.mu.Unlock()
			}
		}}
		ended := make(chan error, 1)
		go func() {
			l := newLink(1, conn, wire.NewReader(conn, 1000, nil))
			ended <- n.runLink(n.ctx, l, []byte("greeting\n"), func() {})
		}()
		synctest.Wait()
		n.do(func(d *driver) { n.dropPeer(d, 1) })
		select {
		case err := <-ended:
			require.NoError(t, err)
		case <-time.After(10 * cfg.StopTimeout):
			require.Fail(t, "the link does not end")
		}
	})
}
