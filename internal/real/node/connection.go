package node

import (
	"context"
	"fmt"
	"math"
	"net"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"gossip/internal/core/gossip"
)

// longAgo is a deadline in the past. Setting it interrupts a blocked read or write.
var longAgo = time.Unix(1, 0)

// connection is a TCP connection that is not a link.
type connection struct {
	net.Conn
	unidentified bool // the caller is foreign, or hung up before the node could identify it
	foreign      bool // the caller's socket is in another kernel; see peercred.Foreign

	// Node.admit waits until the first request has been read and counted. unblockAdmit ends that wait, and may be
	// called more than once.
	unblockAdmit func()

	accepted     []gossip.Packet // the published messages whose replies are pending
	hasPublished bool            // the node has accepted a message on this connection
	replyBytes   int             // the size of the replies that were sent

	// silentSince is when the node began to wait for the client, in Unix nanoseconds. It is 0 while the node works
	// on a request.
	silentSince   atomic.Int64
	evicted       atomic.Bool
	cancelRequest atomic.Pointer[context.CancelFunc] // cancels the waiting request; nil if no request waits

	mu            sync.Mutex // guards the write deadline
	finalDeadline time.Time  // no write may last beyond this time; zero until finish is called
}

func newConnection(conn net.Conn) *connection {
	c := &connection{Conn: conn, unblockAdmit: func() {}}
	c.silentSince.Store(time.Now().UnixNano())
	return c
}

// evict makes the connection end soon. A reply that is being sent is cut off. If no reply is being sent, the client
// can still be told why the connection ends.
func (c *connection) evict() {
	c.mu.Lock()
	c.evicted.Store(true)
	_ = c.SetWriteDeadline(longAgo)
	c.mu.Unlock()

	_ = c.SetReadDeadline(longAgo)
	if cancel := c.cancelRequest.Load(); cancel != nil {
		(*cancel)()
	}
}

// finish ends the connection because the node stops. The client must read its reply within the grace period.
func (c *connection) finish(grace time.Duration) {
	c.mu.Lock()
	c.finalDeadline = time.Now().Add(grace)
	_ = c.SetWriteDeadline(c.finalDeadline)
	c.mu.Unlock()
	_ = c.SetReadDeadline(longAgo)
}

// allowWrite sets the deadline for the next writes, but never beyond the deadline that finish has set. The zero time
// means no deadline of their own.
func (c *connection) allowWrite(until time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	endsLater := until.IsZero() || until.After(c.finalDeadline)
	if !c.finalDeadline.IsZero() && endsLater {
		until = c.finalDeadline
	}
	_ = c.SetWriteDeadline(until)
}

// connections is the set of a node's open connections, without its links.
type connections struct {
	mu    sync.Mutex
	limit int // the limit that the last call of add was given
	all   map[*connection]struct{}
}

// add adds a connection. At the limit, it evicts other connections to make room, and fails if none can be evicted. If
// the new caller is unidentified, add fails at the limit without evicting anyone.
func (cs *connections) add(c *connection, limit int) error {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.limit = limit
	for len(cs.all) >= limit {
		if c.unidentified {
			return errTooMany(limit)
		}
		if madeRoom := cs.evictOne(); !madeRoom {
			return errTooMany(limit)
		}
	}

	if cs.all == nil {
		cs.all = make(map[*connection]struct{})
	}
	cs.all[c] = struct{}{}
	return nil
}

// evictOne evicts an unidentified caller if there is one, and otherwise the connection that has been silent longest.
// It returns false if there is neither. cs.mu must be held.
func (cs *connections) evictOne() bool {
	var oldest *connection
	var oldestSince int64
	for c := range cs.all {
		since := c.silentSince.Load()
		if c.unidentified {
			since = 1 // earlier than any real time, so that this caller is evicted first
		}
		isSilent := since > 0
		if isSilent && (oldest == nil || since < oldestSince) {
			oldest, oldestSince = c, since
		}
	}

	if oldest == nil {
		return false
	}
	delete(cs.all, oldest)
	oldest.evict()
	return true
}

// makeRoom evicts one connection, and reports whether it could. It is called when the process has no file descriptor
// left for a new connection.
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

// These numbers of file descriptors are reserved, and cannot be used for links.
const (
	ownFiles       = 20 // for the listener, the log, the journal, Go's runtime, and connections that are closing
	minConnections = 4  // for clients
)

// socketLimit returns how many links and connections the process can have open. The limit can change while the
// process runs.
func socketLimit() int {
	var files syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &files) != nil {
		return math.MaxInt32
	}
	return int(min(files.Cur, math.MaxInt32)) - ownFiles
}

// connectionLimit returns how many connections the node serves at once. It reserves a file descriptor for each link,
// and for each connection that can wait to be admitted.
func (n *Node) connectionLimit() int {
	var peers int
	n.do(func(d *driver) { peers = len(d.peers) })
	available := socketLimit() - peers - n.queueLength
	return min(n.cfg.MaxConnections, max(available, minConnections))
}

// minReadRate is how fast a client must read a reply, in bytes per second. Even slow terminals are much
// faster.
const minReadRate = 64 << 10

// chunkSize is the size of one write to a client, in bytes. The slowest allowed client reads it in one second.
const chunkSize = minReadRate

// replyWriter writes replies to a client. The client may keep the node waiting for the timeout, plus one second for
// every minReadRate bytes that it reads. While the node waits, the client counts as silent.
type replyWriter struct {
	c       *connection
	timeout time.Duration
	left    time.Duration // the part of the timeout that the client has not used up
}

func newReplyWriter(c *connection, timeout time.Duration) *replyWriter {
	return &replyWriter{c: c, timeout: timeout, left: timeout}
}

// Write implements io.Writer. It writes in chunks, so that the time to detect a client that does not read is the same
// for long and short replies.
func (w *replyWriter) Write(b []byte) (written int, err error) {
	for err == nil && written < len(b) {
		end := min(len(b), written+chunkSize)
		var n int
		n, err = w.writeChunk(b[written:end])
		written += n
	}
	return written, err
}

func (w *replyWriter) writeChunk(b []byte) (int, error) {
	start := time.Now()
	timeForChunk := time.Duration(len(b)) * time.Second / minReadRate
	w.left += timeForChunk

	w.c.silentSince.Store(start.UnixNano())
	w.c.allowWrite(start.Add(w.left))
	n, err := w.c.Write(b)
	w.c.replyBytes += n
	w.c.silentSince.Store(0)

	w.left = min(w.timeout, w.left-time.Since(start)) // a fast client cannot save up more than the timeout
	return n, err
}
