package slice

import (
	"context"

	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
)

// Bind implements host.Host.
func (c *Client) Bind(ctx context.Context, next *record.Network, ids []int) (host.Launch, host.Bound, error) {
	conn, err := c.dial(ctx)
	if err != nil {
		return nil, host.Bound{}, err
	}
	reply, err := conn.call(ctx, request{Verb: verbBind, Record: next, IDs: ids}, nil)
	if err != nil {
		conn.close()
	}
	return &clientLaunch{client: c, conn: conn}, reply.Bound, err
}

// A clientLaunch is a host.Launch on another host. It lasts as long as its connection: if the connection ends before
// the commit, the slice kills the new nodes.
type clientLaunch struct {
	client *Client
	conn   *clientConn
	loss   host.Loss // the result of EndReplaced, which the slice sends at the commit
}

func (l *clientLaunch) Spawn(ctx context.Context, next *record.Network, o host.SpawnOptions,
	progress func(int)) ([]record.Node, error) {
	q := request{Verb: verbSpawn, Record: next, Spawn: o}
	done, err := l.conn.call(ctx, q, func(partial reply) { progress(partial.Ready) })
	return done.Nodes, err
}

func (l *clientLaunch) OpenGate(ctx context.Context) error {
	_, err := l.conn.call(ctx, request{Verb: verbOpenGate}, nil)
	l.client.DiscardStatus()
	return err
}

// Commit makes the slice record the new processes, and end the processes that they replace. Unlike local nodes, a slice
// cannot read the command's state file to find out later whether the launch has succeeded.
func (l *clientLaunch) Commit(ctx context.Context, next *record.Network, progress host.Progress) error {
	reply, err := l.conn.call(ctx, request{Verb: verbCommit, Record: next}, handoverReplies(progress))
	l.loss = reply.Loss
	l.client.DiscardStatus()
	return err
}

func (l *clientLaunch) EndReplaced(context.Context) (host.Loss, error) { return l.loss, nil }

func (l *clientLaunch) Close(hasFailed bool) error {
	if hasFailed { // wait until the slice has killed the new nodes, unless the connection is broken
		_, _ = l.conn.call(context.Background(), request{Verb: verbAbort}, nil)
	}
	l.conn.close()
	return nil
}
