package node

import (
	"context"
	"fmt"
	"math"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"gossip/internal/core/gossip"
)

// connection is a TCP connection that is not a link.
type connection struct {
	net.Conn
	unidentified  bool            // it has hung up before the node could ask who it was, or is foreign
	foreign       bool            // see peercred.Foreign
	markRead      func()          // tells admit that the first request is read and counted; may be called again
	accepted      []gossip.Packet // messages that are published and whose reply is pending
	silentSince   atomic.Int64    // Unix ns; 0 while the node works for the client
	evicted       atomic.Bool
	cancelRequest atomic.Pointer[context.CancelFunc] // nil if no request waits

	mu            sync.Mutex // guards the write deadline
	writeDeadline time.Time  // for all writes; zero until the node stops
}

func newConnection(conn net.Conn) *connection {
	c := &connection{Conn: conn, markRead: func() {}}
	c.silentSince.Store(time.Now().UnixNano())
	return c
}

// evict makes the connection end soon. It cuts off a reply that is being sent; otherwise the client can still
// be told why.
func (c *connection) evict() {
	c.mu.Lock()
	c.evicted.Store(true)
	_ = c.SetWriteDeadline(time.Unix(1, 0))
	c.mu.Unlock()
	_ = c.SetReadDeadline(time.Unix(1, 0))
	if cancel := c.cancelRequest.Load(); cancel != nil {
		(*cancel)()
	}
}

// finish ends the connection because the node stops. The client must take its reply within the grace.
func (c *connection) finish(grace time.Duration) {
	c.mu.Lock()
	c.writeDeadline = time.Now().Add(grace)
	_ = c.SetWriteDeadline(c.writeDeadline)
	c.mu.Unlock()
	_ = c.SetReadDeadline(time.Unix(1, 0))
}

// allowWrite lets the next write last until the given time, but no longer than finish allows.
func (c *connection) allowWrite(until time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.writeDeadline.IsZero() && c.writeDeadline.Before(until) {
		until = c.writeDeadline
	}
	_ = c.SetWriteDeadline(until)
}

type connections struct {
	mu    sync.Mutex
	limit int // the limit that the last call of add was given
	all   map[*connection]struct{}
}

// add adds a connection. At the limit it evicts others, or fails. A caller that has hung up evicts nobody.
func (cs *connections) add(c *connection, limit int) error {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.limit = limit
	for len(cs.all) >= limit {
		if c.unidentified || !cs.evictOne() {
			return errTooMany(limit)
		}
	}
	if cs.all == nil {
		cs.all = make(map[*connection]struct{})
	}
	cs.all[c] = struct{}{}
	return nil
}

// evictOne evicts a caller that has hung up, or else the one that has been silent longest. It returns false
// if none is silent. The caller holds mu.
func (cs *connections) evictOne() bool {
	var oldest *connection
	var oldestSince int64
	for c := range cs.all {
		since := c.silentSince.Load()
		if c.unidentified {
			since = 1
		}
		if since > 0 && (oldest == nil || since < oldestSince) {
			oldest, oldestSince = c, since
		}
	}
	if oldest != nil {
		delete(cs.all, oldest)
		oldest.evict()
	}
	return oldest != nil
}

// makeRoom is for a process that has no file left for a new connection.
func (cs *connections) makeRoom() bool {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return cs.evictOne()
}

func (cs *connections) remove(c *connection) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	delete(cs.all, c)
}

func (cs *connections) tooMany() error {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return errTooMany(cs.limit)
}

func errTooMany(limit int) error {
	return fmt.Errorf("too many connections (the limit is %d); try again later", limit)
}

// Open files that are not for links.
const (
	ownFiles       = 20 // listener, log, journal, those of Go's runtime, and closing connections
	minConnections = 4
)

// socketLimit returns how many links and connections the process can have open. That can change while it
// runs.
func socketLimit() int {
	var files syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &files) != nil {
		return math.MaxInt32
	}
	return int(min(files.Cur, math.MaxInt32)) - ownFiles
}

// connectionLimit leaves a file for each link, and for each connection that waits to be admitted.
func (n *Node) connectionLimit() int {
	var peers int
	n.do(func(d *driver) { peers = len(d.peers) })
	return min(n.cfg.MaxConnections, max(socketLimit()-peers-n.queueLength, minConnections))
}

// minReadRate is how fast a client must read a reply, in bytes per second. Even slow terminals are much
// faster.
const minReadRate = 64 << 10

// replyWriter writes replies to a client. The client may keep the node waiting for the timeout, and a second
// longer for each minReadRate bytes that it takes. While the node waits, the client counts as silent.
type replyWriter struct {
	c       *connection
	timeout time.Duration
	left    time.Duration // what the client has not used up of the timeout
}

func newReplyWriter(c *connection, timeout time.Duration) *replyWriter {
	return &replyWriter{c: c, timeout: timeout, left: timeout}
}

// Write implements io.Writer. It writes in chunks, so that a client that does not read is noticed as soon
// with a long reply as with a short one.
func (w *replyWriter) Write(b []byte) (written int, err error) {
	for err == nil && written < len(b) {
		var n int
		n, err = w.writeChunk(b[written:min(len(b), written+minReadRate)])
		written += n
	}
	return written, err
}

func (w *replyWriter) writeChunk(b []byte) (int, error) {
	start := time.Now()
	w.left += time.Duration(len(b)) * time.Second / minReadRate
	w.c.silentSince.Store(start.UnixNano())
	w.c.allowWrite(start.Add(w.left))
	n, err := w.c.Write(b)
	w.c.silentSince.Store(0)
	w.left = min(w.timeout, w.left-time.Since(start))
	return n, err
}

// send writes events to a watcher. It fails if the watcher does not take a chunk within the timeout.
func (c *connection) send(b []byte, timeout time.Duration) error {
	for chunk := range slices.Chunk(b, minReadRate) {
		c.allowWrite(time.Now().Add(timeout))
		if _, err := c.Write(chunk); err != nil {
			return err
		}
	}
	return nil
}
