package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"os"
	"sync"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/peercred"
)

// link is the connection to a peer.
type link struct {
	peer gossip.NodeID
	conn net.Conn // nil while overlay.dial is opening the connection
	in   *wire.Reader

	compresses bool // both ends have agreed on compressed frames; set together with conn
	beganEmpty bool // both ends said in the handshake that they have no messages

	// Node.mu guards all the following fields.

	out      *outbox
	dropping bool  // the outbox was full, so ordinary packets are dropped until it is empty
	stalled  bool  // nothing was written for Config.StallTime, so clients do not wait for this link
	ended    error // why the link ended; io.EOF if either side ended it on purpose

	isForgotten bool          // the core knows that the link has ended, and gets no more packets from it
	sentAt      time.Duration // when the last packet is due to be written; may be in the future
	flowID      uint64        // the link's flow in the uplink; 0 until the link first uses the uplink
	unprocessed int           // the number of received packets that wait for the processing delay
	processedAt time.Duration // when the last packet that waits for the processing delay is due
	isOld       bool          // the peer runs an earlier release; see noteOldPeer

	droppingUrgent bool // outbox.priority was full, so urgent packets are dropped until it is empty
	lacksPriority  bool // the peer runs a release without urgent messages; see noteOldPeer

	// These fields are the state of the /KEPT requests, by which a peer confirms that it holds messages; see
	// acknowledge.go.
	heardAt     time.Duration // when the last line arrived
	givenUp     bool          // a request has timed out, so the peer is not asked again until it answers
	keeps                     // the requests for ordinary messages
	urgentKeeps keeps         // the requests for urgent messages

	probes     probes
	backlog    backlogNotices
	hasSkipped bool // a relay was skipped for lack of room; see repairSkipped
}

func newLink(peer gossip.NodeID, conn net.Conn, in *wire.Reader) *link {
	return &link{peer: peer, conn: conn, in: in, out: newOutbox()}
}

// leaving is the last line that a node sends when it ends a link on purpose. Without this line, the other side logs
// a lost link.
const leaving = `{"leaving":true}`

// abort ends the link at once.
func (l *link) abort() { _ = l.conn.Close() }

// closeWhenSent ends the link once the peer has read the bytes in the outbox and has closed its side. If that takes
// longer than the grace period, this node stops reading. runLink then gives the peer Config.StopTimeout to read the
// rest.
func (l *link) closeWhenSent(grace time.Duration) {
	l.ended = io.EOF
	l.out.releaseAll()
	l.out.append([]byte(leaving+"\n"), math.MaxInt)
	l.out.close()
	_ = l.conn.SetReadDeadline(time.Now().Add(grace))
}

// dial maintains a link to a peer with a higher ID until ctx ends. It reconnects with exponential backoff and jitter.
func (n *Node) dial(ctx context.Context, id gossip.NodeID, addr string) {
	pause := n.cfg.RedialMin
	for ctx.Err() == nil {
		opened, err := n.handshake(ctx, id, addr)
		if err == nil {
			pause = n.cfg.RedialMin
			err = n.runLink(ctx, opened, nil, func() {})
		}
		if ctx.Err() != nil {
			return
		}

		n.cfg.Log.Debug("no link", "peer", id, "err", err, "retry_in", pause)
		var jittered time.Duration
		n.do(func(d *driver) { jittered = d.drawRedialPause(id, pause) })
		wait := time.NewTimer(jittered)
		select {
		case <-ctx.Done():
		case <-wait.C:
		}
		wait.Stop()
		pause = min(2*pause, n.cfg.RedialMax)
	}
}

// drawRedialPause draws a time between half of the longest pause and all of it.
func (d *driver) drawRedialPause(id gossip.NodeID, longest time.Duration) time.Duration {
	half := longest / 2
	jitter := d.streams.generator(forRedial, id).Int64N(int64(half) + 1)
	return half + time.Duration(jitter)
}

// handshake connects to a peer and introduces this node. The reader of the returned link may already hold the peer's
// first packets.
func (n *Node) handshake(ctx context.Context, id gossip.NodeID, addr string) (*link, error) {
	ctx, cancel := context.WithTimeout(ctx, n.cfg.RequestTimeout)
	defer cancel()
	conn, err := n.cfg.connect(ctx, addr, n.cfg.TLS)
	if err != nil {
		return nil, err
	}

	conn = newRawConn(conn)
	stop := context.AfterFunc(ctx, func() { _ = conn.SetDeadline(longAgo) })
	l := newLink(id, conn, wire.NewReader(conn, n.cfg.lineLimit(), nil))
	err = n.introduce(l)
	// stop returns false if ctx has ended. The deadline longAgo then makes the connection unusable.
	isExpired := !stop()
	if isExpired && err == nil {
		err = ctx.Err()
	}
	if err != nil {
		l.in.Release()
		_ = conn.SetWriteDeadline(time.Now().Add(time.Second))
		// A busy peer may still accept the link later. This line keeps it from logging a lost link.
		_, _ = io.WriteString(conn, leaving+"\n")
		_ = conn.Close()
		return nil, fmt.Errorf("open a link to node %d at %s: %w", id, addr, err)
	}
	return l, nil
}

// introduce sends /OPEN on a new link, and checks that the reply comes from the expected peer.
func (n *Node) introduce(l *link) error {
	open := wire.OpenRequest{
		Peer:      n.cfg.ID,
		Network:   n.cfg.Network,
		StartID:   n.cfg.StartID,
		Addr:      n.cfg.Addr,
		StartedNS: n.started.UnixNano(),
		Compress:  n.cfg.compression(),
		Empty:     n.isEmpty(),
	}
	if _, err := l.conn.Write(wire.AppendRequest(nil, wire.VerbOpen, open)); err != nil {
		return err
	}
	line, err := l.in.Line()
	if err != nil {
		return err
	}

	// Check who has answered, because any user can bind the port of a dead peer.
	if who := n.callerOf(l.conn); who != peercred.Owner {
		if who == peercred.Stranger {
			n.cfg.Log.Warn("another user has the port of a peer", "peer", l.peer)
		}
		return errNotOwner
	}

	var reply struct {
		wire.LinkReply
		wire.ErrorReply
	}
	if err := json.Unmarshal(line, &reply); err != nil {
		return errors.New("the reply is not from a gossip node")
	}

	// If the peer knows an older process with this node's ID, it sends the address of that process, which keeps the ID.
	namesOlderProcess := CheckAddr(reply.FirstAddr) == nil
	if namesOlderProcess {
		n.giveUpID(reply.FirstAddr)
	}

	if reply.Error != "" {
		return errors.New(reply.Error)
	}
	if reply.Node != int(l.peer) {
		return fmt.Errorf("the address belongs to node %d", reply.Node)
	}

	l.compresses = n.cfg.agreesOn(reply.Compress)
	l.beganEmpty = open.Empty && reply.Empty
	return nil
}

// accept serves a link that a peer opened, until the link ends. It calls joined as runLink does. It returns a
// refusedError if the node refuses the link.
func (n *Node) accept(conn net.Conn, in *wire.Reader, open wire.OpenRequest, joined func()) error {
	if open.Network != n.cfg.Network || open.StartID != n.cfg.StartID {
		return &refusedError{errOtherRun(n.cfg)}
	}
	if open.Peer < 0 || open.Peer > gossip.MaxNodeID {
		return &refusedError{fmt.Errorf("%d is not a node ID", open.Peer)}
	}
	if CheckAddr(open.Addr) == nil { // older releases send no address
		if err := n.admitProcess(gossip.NodeID(open.Peer), process{open.Addr, open.StartedNS}); err != nil {
			return &refusedError{err}
		}
	}

	l := newLink(gossip.NodeID(open.Peer), conn, in)
	l.beganEmpty = open.Empty && n.isEmpty()
	l.compresses = n.cfg.agreesOn(open.Compress)
	reply := wire.LinkReply{Identity: n.identity, Empty: l.beganEmpty}
	if l.compresses {
		reply.Compress = open.Compress
	}
	return n.runLink(n.ctx, l, wire.AppendJSON(nil, reply), joined)
}

// runLink attaches a link to its peer, calls joined under the lock, and serves the link until it ends. greeting is
// the reply to the peer's /OPEN, or nil if this node has dialed.
//
// If the node refuses the link, runLink returns a refusedError. It then closes a connection that this node has dialed,
// and leaves an accepted connection open, so that the caller can send the error.
func (n *Node) runLink(ctx context.Context, l *link, greeting []byte, joined func()) error {
	var refused error
	n.do(func(d *driver) {
		refused = d.attach(l, greeting)
		if refused == nil {
			joined()
			// Clear the deadline under the lock. Otherwise this could erase a deadline that closeWhenSent has set.
			_ = l.conn.SetDeadline(time.Time{})
		}
	})
	if refused != nil {
		if hasDialed := greeting == nil; hasDialed {
			l.in.Release()
			_ = l.conn.Close()
		}
		return &refusedError{refused}
	}
	defer l.in.Release()
	l.in.Exempt() // exempt from the input budget: a peer has only one link, which bounds the memory anyway

	var writer sync.WaitGroup
	writer.Go(func() { n.writeLink(l) })
	stop := context.AfterFunc(ctx, func() {
		n.do(func(*driver) { l.closeWhenSent(n.cfg.StopTimeout) })
	})
	err := n.readLink(l)
	stop()

	n.do(func(d *driver) {
		l.ended = cmp.Or(l.ended, err, errors.New("closed without notice: the peer may have crashed"))
		d.detach(l)
		l.out.close()
	})

	_ = l.conn.SetWriteDeadline(time.Now().Add(n.cfg.StopTimeout))
	writer.Wait()
	n.do(func(*driver) { l.out.discard() })
	_ = l.conn.Close()
	return err
}

func errOtherRun(c Config) error {
	return fmt.Errorf("network or run token does not match: this is node %d of network %q", c.ID, c.Network)
}

// refusedError is the reason why this node has refused a link.
type refusedError struct{ error }

// writeLink writes the outbox to the connection. Once the outbox is closed and empty, writeLink closes this side of
// the connection.
func (n *Node) writeLink(l *link) {
	for range l.out.wake {
		chunk, closed := n.nextChunk(l, 0)
		for len(chunk) > 0 {
			if _, err := l.conn.Write(chunk); err != nil {
				n.do(func(*driver) { l.ended = cmp.Or(l.ended, err) })
				l.abort()
				return
			}
			chunk, closed = n.nextChunk(l, len(chunk))
		}
		if closed {
			break
		}
	}

	if half, ok := l.conn.(interface{ CloseWrite() error }); ok {
		_ = half.CloseWrite()
	}
	_ = l.conn.SetReadDeadline(time.Now().Add(n.cfg.StopTimeout))
}

// nextChunk takes how many bytes of the last chunk the link's writer has written. It returns the next chunk, and
// whether the outbox is closed.
//
// The writer calls it whenever it can take more data, so it also does what waits for that moment: it adds the waiting
// batch, the packets whose latency is over and a due probe to the outbox, and tells the core if the link has room
// again.
func (n *Node) nextChunk(l *link, written int) (chunk []byte, closed bool) {
	if n.cfg.Compress {
		n.sendBatch(l)
	}

	n.do(func(d *driver) {
		l.out.release(d.clock.now)
		l.out.shrink(d.clock.now)
		d.probe(l)

		chunk = l.out.nextByPriority(written)
		closed = l.out.closed
		if len(chunk) == 0 {
			l.stalled = false
		}
		d.drained(l)
	})
	return chunk, closed
}

// readLink handles what the peer sends. It takes the lock once for all lines that have already arrived.
func (n *Node) readLink(l *link) error {
	for {
		line, err := l.in.Line()
		if err == io.EOF || errors.Is(err, os.ErrDeadlineExceeded) {
			return nil
		}
		if err != nil {
			return err
		}

		if wire.IsFrame(line) {
			n.receiveFrame(l, line)
			continue
		}

		var frame []byte
		n.do(func(d *driver) { frame = d.receiveReady(l, line) })
		if frame != nil {
			n.receiveFrame(l, frame)
		}
	}
}

// receiveReady handles a line, and all following lines that have already arrived. If it meets a compressed frame, it
// stops and returns the frame. Otherwise it returns nil.
func (d *driver) receiveReady(l *link, line []byte) (frame []byte) {
	d.beginFeedback(l.peer)
	defer d.endFeedback()
	for !wire.IsFrame(line) {
		d.receive(l, line)
		if !l.in.Ready() {
			return nil
		}
		var err error
		if line, err = l.in.Line(); err != nil {
			return nil // the next call of Line fails, too
		}
	}
	return line
}
