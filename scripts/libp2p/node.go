package main

import (
	"bufio"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
)

const (
	// keySize is the size of the key that precedes the text of a message: the origin (4 bytes) and the time of
	// acceptance (8 bytes).
	keySize = 12
	// maxText is the size of the largest text, in bytes.
	maxText = 1 << 19
)

// A node is a host that subscribes to one topic. Its exported methods are the net/rpc calls of the benchmark, which the
// documentation of package rawflood describes.
type node struct {
	id           uint32
	host         host.Host
	topic        *pubsub.Topic
	subscription *pubsub.Subscription
	listener     net.Listener // accepts the connections of clients
	sent         traffic

	mu       sync.Mutex // guards the fields below
	arrivals [][4]int64 // see Node.Arrivals in package rawflood
	accepted int64      // the time at which this node last accepted a message, in Unix ns
}

func newNode(id uint32) (*node, error) {
	h, err := newHost()
	if err != nil {
		return nil, fmt.Errorf("create the host: %w", err)
	}

	n := &node{id: id, host: h}
	router, err := newPubSub(h, &n.sent)
	if err != nil {
		return nil, fmt.Errorf("start GossipSub: %w", err)
	}
	if n.topic, err = router.Join("b"); err != nil {
		return nil, fmt.Errorf("join the topic: %w", err)
	}
	if n.subscription, err = n.topic.Subscribe(pubsub.WithBufferSize(queueSize)); err != nil {
		return nil, fmt.Errorf("subscribe: %w", err)
	}

	if n.listener, err = net.Listen("tcp", "127.0.0.1:0"); err != nil {
		return nil, fmt.Errorf("listen for clients: %w", err)
	}
	return n, nil
}

func (n *node) Addresses(_ int, reply *[2]string) error {
	clientAddr := n.listener.Addr().String()
	peerAddr := fmt.Sprintf("%s/p2p/%s", n.host.Addrs()[0], n.host.ID())
	*reply = [2]string{clientAddr, peerAddr}
	return nil
}

// Connect connects the host to peers. They join its mesh at the next heartbeat.
func (n *node) Connect(addrs []string, _ *int) error {
	for _, addr := range addrs {
		info, err := peer.AddrInfoFromString(addr)
		if err != nil {
			return err
		}
		if err := n.host.Connect(context.Background(), *info); err != nil {
			return err
		}
	}
	return nil
}

func (n *node) Count(_ int, reply *[3]int64) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	*reply = [3]int64{int64(len(n.arrivals)), n.sent.relays.Load(), n.sent.bytes.Load()}
	return nil
}

func (n *node) Arrivals(from int, reply *[][4]int64) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	*reply = n.arrivals[from:]
	return nil
}

// recordArrivals records the messages that the subscription delivers, including those that this node has published.
func (n *node) recordArrivals() {
	for {
		m, err := n.subscription.Next(context.Background())
		if err != nil {
			return
		}

		origin := binary.BigEndian.Uint32(m.Data)
		accepted := binary.BigEndian.Uint64(m.Data[4:])
		n.mu.Lock()
		n.arrivals = append(n.arrivals, [4]int64{int64(origin), int64(accepted), time.Now().UnixNano(), 1})
		n.mu.Unlock()
	}
}

func (n *node) serveClients() {
	for {
		conn, err := n.listener.Accept()
		if err != nil {
			return
		}
		go n.serveClient(conn)
	}
}

// serveClient publishes the messages of a client until its connection ends. Like package rawflood, it buffers the
// replies, and sends them together when it has handled all frames that it has received.
func (n *node) serveClient(conn net.Conn) {
	defer conn.Close()
	in := bufio.NewReaderSize(conn, 1<<16)
	out := bufio.NewWriter(conn)

	for {
		message, err := readFrame(in)
		if err != nil {
			return
		}
		n.setKey(message)
		if err := n.topic.Publish(context.Background(), message); err != nil {
			return
		}

		// The reply is the time of acceptance. If the write fails, Flush returns the error.
		_, _ = out.Write(message[4:keySize])
		if in.Buffered() == 0 {
			if err := out.Flush(); err != nil {
				return
			}
		}
	}
}

// readFrame reads a frame, and returns it without its length field.
func readFrame(in io.Reader) ([]byte, error) {
	var length [4]byte
	if _, err := io.ReadFull(in, length[:]); err != nil {
		return nil, err
	}
	size := binary.BigEndian.Uint32(length[:])
	if size < keySize || size > keySize+maxText {
		return nil, fmt.Errorf("a frame has %d bytes, want %d to %d", size, keySize, keySize+maxText)
	}

	message := make([]byte, size)
	_, err := io.ReadFull(in, message)
	return message, err
}

// setKey fills in the origin and the time of acceptance. The time identifies the message, so setKey never uses the same
// time twice.
func (n *node) setKey(message []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.accepted = max(n.accepted+1, time.Now().UnixNano())
	binary.BigEndian.PutUint32(message, n.id)
	binary.BigEndian.PutUint64(message[4:], uint64(n.accepted))
}
