package node

import (
	"bufio"
	"context"
	"io"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
)

// played is a peer of a node whose part the test plays.
type played struct {
	net.Conn
	t  *testing.T
	in *bufio.Reader
}

// play opens a link to a node as one of its peers.
func (nw *network) play(peer, node int) *played {
	nw.t.Helper()
	conn := connect(nw.t, nw.nodes[node].addr)
	p := &played{Conn: conn, t: nw.t, in: bufio.NewReader(conn)}
	open := wire.OpenRequest{Peer: peer, Network: "test", StartID: "run-1"}
	p.say(string(wire.AppendRequest(nil, wire.VerbOpen, open)))
	require.Contains(nw.t, p.line(), `"node":`)
	return p
}

func (p *played) say(line string) {
	p.t.Helper()
	_, err := io.WriteString(p.Conn, line)
	require.NoError(p.t, err)
}

// line reads one line.
func (p *played) line() string {
	p.t.Helper()
	line, err := p.in.ReadString('\n')
	require.NoError(p.t, err)
	return line
}

// gate is a proxy between two nodes that the test can stop in both directions.
type gate struct {
	net.Listener
	to    string
	mu    sync.Mutex
	open  *sync.Cond
	held  bool
	ended bool
	tasks sync.WaitGroup
}

func newGate(t *testing.T, to string) *gate {
	t.Helper()
	l := listen(t)
	g := &gate{Listener: l, to: to}
	g.open = sync.NewCond(&g.mu)
	tr := transportOf(t)
	g.tasks.Go(func() { g.serve(t.Context(), tr) })
	t.Cleanup(func() {
		_ = l.Close()
		g.set(func() { g.ended = true })
		g.tasks.Wait()
	})
	return g
}

func (g *gate) set(change func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	change()
	g.open.Broadcast()
}

func (g *gate) hold(held bool) { g.set(func() { g.held = held }) }

func (g *gate) serve(ctx context.Context, tr transport) {
	for {
		near, err := g.Accept()
		if err != nil {
			return
		}
		far, err := tr.Dial(ctx, g.to)
		if err != nil {
			_ = near.Close()
			continue
		}
		g.tasks.Go(func() { g.copy(near, far) })
		g.tasks.Go(func() { g.copy(far, near) })
	}
}

func (g *gate) copy(from, to net.Conn) {
	defer from.Close()
	defer to.Close()
	b := make([]byte, 16<<10)
	for {
		g.mu.Lock()
		for g.held && !g.ended {
			g.open.Wait()
		}
		ended := g.ended
		g.mu.Unlock()
		if ended {
			return
		}
		_ = from.SetReadDeadline(time.Now().Add(50 * time.Millisecond)) // to check held again
		n, err := from.Read(b)
		if n > 0 {
			if _, err := to.Write(b[:n]); err != nil {
				return
			}
		}
		if timeout, ok := err.(net.Error); err != nil && (!ok || !timeout.Timeout()) {
			return
		}
	}
}
