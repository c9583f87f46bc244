package slice

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/real/keytls"
)

// An endpoint says how a slice is reached, and for which start of which network.
type endpoint struct {
	name      string // the name of the host
	addr      string // the address of the slice
	network   string
	startID   string
	key       *keytls.Key
	isOnNomad bool // Nomad runs the slice, so the user cannot start it
}

// call makes one request on a connection of its own.
func (e endpoint) call(ctx context.Context, q request, partial func(reply)) (reply, error) {
	conn, err := e.dial(ctx)
	if err != nil {
		return reply{}, err
	}
	defer conn.close()
	return conn.call(ctx, q, partial)
}

// clientConn is a connection to a slice, on the side of a command.
type clientConn struct {
	endpoint
	conn net.Conn
	in   *json.Decoder
}

func (c *clientConn) close() { c.conn.Close() }

func (e endpoint) dial(ctx context.Context) (*clientConn, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()

	conn, err := e.key.Dial(ctx, e.addr)
	if keytls.IsHangUp(err) {
		// The slice may be ending right now. A second try then gets "connection refused", which HasEnded recognizes.
		conn, err = e.key.Dial(ctx, e.addr)
	}
	if err != nil {
		return nil, e.explain(err)
	}
	return &clientConn{endpoint: e, conn: conn, in: json.NewDecoder(conn)}, nil
}

// call makes a request, and returns the final reply. It passes any earlier replies to partial, unless that is nil.
func (c *clientConn) call(ctx context.Context, q request, partial func(reply)) (reply, error) {
	stopWatching := context.AfterFunc(ctx, c.close)
	defer stopWatching()

	q.Protocol = q.version()
	q.Network = c.network
	q.StartID = c.startID
	_ = c.conn.SetDeadline(time.Now().Add(Timeout))
	if err := json.NewEncoder(c.conn).Encode(q); err != nil {
		return reply{}, c.fail(ctx, err)
	}

	for {
		var r reply
		_ = c.conn.SetDeadline(time.Now().Add(Timeout))
		if err := c.in.Decode(&r); err != nil {
			return reply{}, c.fail(ctx, err)
		}

		switch {
		case r.Error != nil:
			return r, problem.Wrap(r.Error, "host %s", c.name)
		case r.Done:
			return r, nil
		case partial != nil:
			partial(r)
		}
	}
}

// fail closes the connection after a read or a write has failed with err, and returns the error for the caller.
func (c *clientConn) fail(ctx context.Context, err error) error {
	c.close()
	return c.explain(cmp.Or(context.Cause(ctx), err))
}

// HasEnded reports whether an error of a Client means that the slice does not run. Its nodes end with it.
func HasEnded(err error) bool {
	return errors.Is(err, unix.ECONNREFUSED) || errors.Is(err, problem.NotRunning)
}

// explain turns the failure of a connection to the slice into an error for users, with a hint.
func (e endpoint) explain(err error) error {
	failure := problem.Wrap(err, "connect to the slice of host %s at %s", e.name, e.addr)
	switch {
	case HasEnded(err) && e.isOnNomad:
		failure.Hint = fmt.Sprintf("the slice is not running; Nomad restarts it within seconds, so try again\n"+
			"if nomad job status gossip-%s shows that its allocation has ended, replace its nodes with "+
			"remove-node and add-node", e.network)
	case HasEnded(err):
		return failure.WithAdvice(startAdvice("the slice is not running; to start it, run on that host", e.network))
	case errors.Is(err, keytls.ErrOtherKey):
		failure.Hint = "copy the same key file to all hosts; see gossip help slice for its location"
	case keytls.IsHangUp(err):
		failure.Hint = "the slice may have been killed, so check its log; on Nomad, --host-memory " +
			"gives it more memory"
	case failure.Kind == problem.TimedOut:
		failure.Text = fmt.Sprintf("host %s does not answer at %s", e.name, e.addr)
		failure.Err = nil
		failure.Hint = "check the host and its slice; firewalls must allow this port and the ports of the nodes"
	}
	return failure
}

// startAdvice offers the command that starts the slice of a network. It is for another host, so the user's state
// directory does not apply.
func startAdvice(purpose, network string) problem.Advice {
	return problem.Advice{Commands: []problem.Command{problem.ExactCommand(purpose, "slice", "-N", network)}}
}
