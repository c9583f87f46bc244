package rawflood

import (
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/rpc"
	"sync"
	"time"
)

const (
	HeaderSize = 16      // the bytes of a frame before its text
	bufferSize = 1 << 17 // the size of a connection's read buffer; larger frames are refused
)

// These are the offsets of the fields in a frame's header, which begins with the length; see doc.go.
const (
	lengthSize   = 4
	originOffset = lengthSize
	timeOffset   = originOffset + 4
)

// key identifies a message: its origin, and the time of acceptance.
type key struct {
	origin uint32
	time   int64 // Unix ns
}

// A node is one node of the reference. Its exported methods are the calls of the benchmark.
type node struct {
	id    uint32
	addrs [2]string // the address for clients and the address for peers

	mu       sync.Mutex // guards the fields below and link.out; held for a whole batch of frames
	seen     map[key]struct{}
	arrivals [][4]int64 // see Node.Arrivals in doc.go
	links    []*link
	relays   int64 // the number of relays sent
	bytes    int64 // the bytes of all relays sent
	accepted int64 // the time at which this node last accepted a message, in Unix ns
}

// A link is the connection to a peer.
type link struct {
	conn net.Conn
	out  []byte        // the frames to write; it can grow without limit, because the reference has no backpressure
	wake chan struct{} // tells the link's writer that out is not empty
}

// Run serves peers, clients and the benchmark's calls until it reaches the end of in. The process must then exit,
// because Run does not stop its goroutines.
func Run(id uint32, in io.Reader, out io.WriteCloser) error {
	n := &node{id: id, seen: map[key]struct{}{}}
	for i, serve := range []func(net.Conn){n.serveClient, n.servePeer} { // in the order of n.addrs
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return fmt.Errorf("listen: %w", err)
		}
		n.addrs[i] = listener.Addr().String()
		go accept(listener, serve)
	}

	calls := rpc.NewServer()
	if err := calls.RegisterName("Node", n); err != nil {
		return err
	}
	calls.ServeConn(struct {
		io.Reader
		io.WriteCloser
	}{in, out})
	return nil
}

// accept serves each connection of the listener in its own goroutine.
func accept(listener net.Listener, serve func(net.Conn)) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		go serve(conn)
	}
}

func (n *node) Addresses(_ int, reply *[2]string) error {
	*reply = n.addrs
	return nil
}

// Connect links the node to peers. When it returns, the peers have the links, too.
func (n *node) Connect(addrs []string, _ *int) error {
	for _, addr := range addrs {
		conn, err := net.Dial("tcp", addr)
		if err != nil {
			return err
		}
		// Wait for the byte with which the peer confirms the link; see servePeer.
		if _, err := io.ReadFull(conn, make([]byte, 1)); err != nil {
			return err
		}

		l := n.addLink(conn)
		go n.serveLink(l)
	}
	return nil
}

func (n *node) Count(_ int, reply *[3]int64) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	*reply = [3]int64{int64(len(n.arrivals)), n.relays, n.bytes}
	return nil
}

func (n *node) Arrivals(from int, reply *[][4]int64) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	*reply = n.arrivals[from:]
	return nil
}

// servePeer serves a link that a peer has dialed. It sends one byte to tell the peer that the link is ready.
func (n *node) servePeer(conn net.Conn) {
	l := n.addLink(conn)
	if _, err := conn.Write([]byte{0}); err == nil {
		n.serveLink(l)
	}
}

func (n *node) addLink(conn net.Conn) *link {
	l := &link{conn: conn, wake: make(chan struct{}, 1)}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.links = append(n.links, l)
	return l
}

// serveLink reads and writes a link until its connection ends.
func (n *node) serveLink(l *link) {
	go n.write(l)
	handle := func(frame []byte, at int64) { n.arrive(frame, l, at) }
	nothingAfterBatch := func() error { return nil }
	n.read(l.conn, handle, nothingAfterBatch)
}

// serveClient accepts the messages of a client. It writes all replies to a batch of frames at once.
func (n *node) serveClient(conn net.Conn) {
	var replies []byte
	handle := func(frame []byte, at int64) {
		n.accepted = max(n.accepted+1, at) // the time identifies the message, so it must not repeat
		binary.BigEndian.PutUint32(frame[originOffset:], n.id)
		binary.BigEndian.PutUint64(frame[timeOffset:], uint64(n.accepted))
		replies = binary.BigEndian.AppendUint64(replies, uint64(n.accepted))
		n.arrive(frame, nil, at)
	}
	sendReplies := func() error {
		_, err := conn.Write(replies)
		replies = replies[:0]
		return err
	}
	n.read(conn, handle, sendReplies)
}

// read reads frames from conn until the connection fails. The complete frames of one Read form a batch. For each batch
// it takes the lock once, calls handle with each frame and its arrival time, and wakes the writers. Then it releases
// the lock and calls afterBatch.
func (n *node) read(conn net.Conn, handle func(frame []byte, at int64), afterBatch func() error) {
	defer conn.Close()
	buf := make([]byte, bufferSize)
	buffered := 0 // the number of bytes at the start of buf that have not been handled
	for {
		got, err := conn.Read(buf[buffered:])
		if err != nil {
			return
		}
		buffered += got
		at := time.Now().UnixNano()
		rest := buf[:buffered]

		n.mu.Lock()
		for len(rest) >= HeaderSize {
			size := lengthSize + int(binary.BigEndian.Uint32(rest))
			if size < HeaderSize || size > len(buf) {
				n.mu.Unlock()
				return
			}
			if size > len(rest) {
				break // the frame is incomplete
			}
			handle(rest[:size], at)
			rest = rest[size:]
		}
		n.wake()
		n.mu.Unlock()

		buffered = copy(buf, rest) // move an incomplete frame to the front
		if err := afterBatch(); err != nil {
			return
		}
	}
}

// arrive records a frame and relays it, unless the frame has arrived before. from is the link on which the frame came,
// or nil for a frame from a client. The frame is not sent back on that link. The caller holds mu.
func (n *node) arrive(frame []byte, from *link, at int64) {
	k := key{
		origin: binary.BigEndian.Uint32(frame[originOffset:]),
		time:   int64(binary.BigEndian.Uint64(frame[timeOffset:])),
	}

	// Comparing the sizes of the map detects a duplicate with a single map operation.
	sizeBefore := len(n.seen)
	n.seen[k] = struct{}{}
	if len(n.seen) == sizeBefore {
		return
	}

	n.arrivals = append(n.arrivals, [4]int64{int64(k.origin), k.time, at, 1})
	for _, l := range n.links {
		if l != from {
			l.out = append(l.out, frame...)
			n.relays++
			n.bytes += int64(len(frame))
		}
	}
}

// wake wakes the writers of all links with something to send. The caller holds mu.
func (n *node) wake() {
	for _, l := range n.links {
		if len(l.out) > 0 {
			select {
			case l.wake <- struct{}{}:
			default:
			}
		}
	}
}

// write is the writer of a link. Each time it is woken, it sends all frames that were queued since its last write.
func (n *node) write(l *link) {
	var batch []byte
	for range l.wake {
		// Take the queued frames, and give the link the buffer of the previous batch to fill next.
		n.mu.Lock()
		l.out, batch = batch[:0], l.out
		n.mu.Unlock()

		if len(batch) == 0 {
			continue // the previous write has already sent these frames
		}
		if _, err := l.conn.Write(batch); err != nil {
			return
		}
	}
}
