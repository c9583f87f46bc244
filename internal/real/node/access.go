package node

import (
	"errors"
	"fmt"
	"net"
	"sync"
	"sync/atomic"

	"gossip/internal/core/wire"
	"gossip/internal/real/keytls"
	"gossip/internal/real/peercred"
)

var errNotOwner = errors.New(
	"permission denied: without --open, a node serves only the user who started it and root")

// asksKernel reports whether the node asks the kernel to identify its callers. That works only on a loopback address.
func (c Config) asksKernel() bool { return !c.Open && c.TLS == nil }

// checkAccess fails if the node must identify its callers but cannot do so.
func (c Config) checkAccess() error {
	if !c.asksKernel() {
		return nil
	}

	if addr, ok := c.Listener.Addr().(*net.TCPAddr); !ok || !addr.IP.IsLoopback() {
		return fmt.Errorf("a node cannot identify callers at %s: listen on a loopback address, "+
			"use --key-file, or allow all callers with --open", c.Addr)
	}
	if err := peercred.Check(c.Listener); err != nil {
		return fmt.Errorf("%w; use --open or GOSSIP_OPEN=1 to allow all callers", err)
	}
	return nil
}

// callerOf returns who holds the other end of a connection. If the node does not ask the kernel, every caller counts as
// the owner: either the node is open to all, or TLS checks the key.
func (n *Node) callerOf(conn net.Conn) peercred.Kind {
	if !n.cfg.asksKernel() {
		return peercred.Owner
	}
	return peercred.Of(conn)
}

// refusals counts the connections and requests that the node refused because it could not confirm that the caller
// was its owner.
type refusals struct{ otherUsers, unidentified atomic.Int64 }

func (r *refusals) status() wire.Refused {
	return wire.Refused{OtherUsers: r.otherUsers.Load(), Unidentified: r.unidentified.Load()}
}

// identify asks the kernel who holds the other end of a new connection. If the caller is another user, identify
// refuses the connection and returns nil. It never blocks.
func (n *Node) identify(conn net.Conn) *connection {
	who := n.callerOf(conn)
	if who == peercred.Stranger {
		n.refused.otherUsers.Add(1)
		n.refuse(conn, errNotOwner)
		return nil
	}

	c := newConnection(newRawConn(conn))
	c.unidentified = who != peercred.Owner
	c.foreign = who == peercred.Foreign
	return c
}

// admitWithKey admits a caller once the TLS handshake has proven that the caller holds the network's key.
func (n *Node) admitWithKey(plain net.Conn) {
	conn, err := n.cfg.TLS.Accept(n.ctx, newRawConn(plain))
	if err == nil {
		n.admit(newConnection(conn))
	} else if n.ctx.Err() == nil && !keytls.IsHangUp(err) {
		n.cfg.Log.Warn("connection refused", "remote_addr", plain.RemoteAddr(), "err", err)
	}
}

// admit starts to serve a connection, unless there are too many. It never waits for the caller.
func (n *Node) admit(c *connection) {
	if err := n.conns.add(c, n.connectionLimit()); err != nil {
		// An unidentified caller may be the owner. Had the node known that, it would have tried to make room by
		// evicting another connection. So this refusal counts as a failure to identify the caller.
		if c.unidentified {
			n.refused.unidentified.Add(1)
		}
		n.refuse(c, err)
		return
	}

	// If the first request has already arrived, admit returns only after that request is read and counted in
	// Node.requests. Otherwise a burst of connections could fill the limits before any of their requests is counted.
	// If the request has not arrived, admit returns as soon as the first read would block.
	unblocked := make(chan struct{})
	c.unblockAdmit = sync.OnceFunc(func() { close(unblocked) })
	n.tasks.Go(func() {
		defer c.unblockAdmit()
		notifyBeforeWait(c.Conn, c.unblockAdmit)
		if c.unidentified {
			n.serveUnidentified(c)
		} else {
			n.serve(c)
		}
	})
	<-unblocked
}

func (n *Node) refuse(conn net.Conn, why error) {
	n.cfg.Log.Warn("connection refused", "remote_addr", conn.RemoteAddr(), "err", why)
	// The write does not block, because the short line fits into the socket's buffer.
	_, _ = conn.Write(wire.AppendReply(nil, wire.ErrorReply{Error: why.Error()}))
	_ = conn.Close()
}
