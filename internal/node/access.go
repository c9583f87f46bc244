package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"golang.org/x/time/rate"

	"gossip/internal/caller"
	"gossip/internal/secure"
	"gossip/internal/wire"
)

var errNotOwner = errors.New(
	"a node talks only to the user who started it, and to root, unless it has --open")

// The client of the Python program says /NEW and hangs up, often before the kernel can be asked who it is. So
// any user can do the same. Such a message costs hungUpCost and the size of its text, times its relay limit.
const (
	hungUpCost     = 1 << 10
	maxHungUpBurst = 2 << 20
)

// hungUpLimiter bounds that cost so that the bursts at all nodes together take a sixteenth of a store.
func (c Config) hungUpLimiter() *rate.Limiter {
	burst := min(max(c.StoreLimit/16/int64(c.Nodes), 4*hungUpCost), maxHungUpBurst)
	return rate.NewLimiter(rate.Limit(burst/16), int(burst))
}

// asksKernel reports whether the node learns from the kernel who calls. That works only on loopback.
func (c Config) asksKernel() bool { return !c.Open && c.TLS == nil }

// checkAccess fails if the node has to tell its owner from others, and cannot.
func (c Config) checkAccess() error {
	if !c.asksKernel() {
		return nil
	}
	if addr, ok := c.Listener.Addr().(*net.TCPAddr); !ok || !addr.IP.IsLoopback() {
		return fmt.Errorf("at %s a node cannot tell who calls: choose a loopback address, "+
			"give it a --key-file, or serve everybody with --open", c.Addr)
	}
	if err := caller.Check(c.Listener); err != nil {
		return fmt.Errorf("%w; --open serves everybody", err)
	}
	return nil
}

func (n *Node) callerOf(conn net.Conn) caller.Kind {
	if !n.cfg.asksKernel() {
		return caller.Owner
	}
	return caller.Of(conn)
}

// admitWithKey admits a caller once it has proven the key.
func (n *Node) admitWithKey(plain net.Conn) {
	conn, err := n.cfg.TLS.Accept(n.ctx, newRawConn(plain))
	if err == nil {
		n.admit(conn)
	} else if n.ctx.Err() == nil && !secure.IsHangUp(err) {
		n.cfg.Log.Warn("connection refused", "remote_addr", plain.RemoteAddr(), "err", err)
	}
}

// admit decides what becomes of a new connection. It never waits for the caller, and a stranger takes no
// room.
func (n *Node) admit(conn net.Conn) {
	c := newConnection(newRawConn(conn))
	who := n.callerOf(conn)
	c.hungUp = who == caller.HungUp
	refusal := errNotOwner
	if who != caller.Stranger {
		refusal = n.conns.add(c, n.connectionLimit())
	}
	switch {
	case refusal != nil:
		n.cfg.Log.Warn("connection refused", "remote_addr", conn.RemoteAddr(), "err", refusal)
		// So short a line fits into the socket.
		_, _ = conn.Write(wire.AppendJSON(nil, wire.ErrorReply{Error: refusal.Error()}))
		_ = conn.Close()
	case c.hungUp:
		n.tasks.Go(func() { n.serveHungUp(c) })
	default:
		n.tasks.Go(func() { n.serve(c) })
	}
}

// serveHungUp handles what an unknown caller has left behind. Nobody reads an answer, so refusals are logged.
func (n *Node) serveHungUp(c *connection) {
	defer c.Close()
	defer n.conns.remove(c)
	defer context.AfterFunc(n.ctx, c.evict)()
	in := wire.NewReader(c, n.cfg.lineLimit(), n.hungUpBudget)
	defer in.Release()
	line, err := n.next(c, in, n.cfg.RequestTimeout)
	if err == nil || err == wire.ErrUnterminated {
		err = n.publishHungUp(line)
	}
	if err != nil && err != errDisconnected {
		n.cfg.Log.Warn("refused a caller that had hung up", "err", err)
	}
}

func (n *Node) publishHungUp(line []byte) error {
	verb, payload, err := wire.Split(line)
	switch {
	case err != nil:
		return err
	case verb == wire.VerbOpen:
		return errDisconnected // a client or a peer has given up on a stalled node
	case verb != wire.VerbNew:
		return fmt.Errorf("%.40q is only for callers that wait for the reply", verb)
	}
	relays, text, err := wire.ParseNew(payload)
	if err != nil {
		return err
	}
	if !n.hungUpLimiter.AllowN(time.Now(), (hungUpCost+len(text))*int(relays)) {
		return errors.New("too many messages from callers that do not wait for the reply")
	}
	n.do(func(s *state) {
		// At other nodes paths can take far more.
		if s.core.Store().Bytes()+int64(len(text)) > s.cfg.StoreLimit/8 {
			err = errors.New("the rest of the store is for callers that wait for the reply")
			return
		}
		_, err = s.publish(text, relays)
	})
	return err
}
