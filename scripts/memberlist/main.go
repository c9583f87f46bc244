// Command memberlist runs a node of hashicorp/memberlist for the benchmark in scripts/bench. Each message
// from a client becomes a broadcast, and the node records when each broadcast first arrived. The command is a
// separate module, so that gossip's go.mod does not need the dependencies of memberlist.
//
// The nodes listen on 127.0.0.1, and use memberlist's configuration for a single machine (DefaultLocalConfig), tuned
// for speed. All nodes know each other. Each node sends a broadcast a few times to random nodes, in datagrams, so a
// broadcast may not reach all nodes.
//
// Package gossip/scripts/bench/rawflood describes the calls that the node serves on its standard input and output,
// and the frames that clients send.
package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"net"
	"net/rpc"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

func main() {
	if err := run(os.Args[1:], os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// run runs a node until it reaches the end of in.
func run(args []string, in io.Reader, out io.WriteCloser) error {
	if len(args) != 1 {
		return fmt.Errorf("want the ID of the node, got %q", args)
	}
	id, err := strconv.ParseUint(args[0], 10, 32)
	if err != nil {
		return fmt.Errorf("node ID: %w", err)
	}

	n, err := newNode(uint32(id))
	if err != nil {
		return err
	}
	go n.serve()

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

// keySize is the length of a message's key: the origin (4 bytes) and the time of acceptance (8 bytes).
const keySize = 12

// A node is a memberlist instance with a queue of broadcasts. Each broadcast consists of the key and the text of a
// message, as in a frame. The exported methods implement memberlist.Delegate and the calls of the benchmark.
type node struct {
	id       uint32
	list     *memberlist.Memberlist
	queue    *memberlist.TransmitLimitedQueue
	listener net.Listener // accepts the connections of clients
	wire     *counting    // the transport, which counts the bytes sent
	relays   atomic.Int64 // the number of broadcasts sent

	mu       sync.Mutex // guards the fields below
	seen     map[[keySize]byte]bool
	arrivals [][4]int64 // see Node.Arrivals in package rawflood
	accepted int64      // the time at which this node last accepted a message, in Unix ns
}

// counting wraps memberlist's transport, and counts the bytes of the datagrams that it sends. These include the
// broadcasts and the probes of the failure detector.
type counting struct {
	*memberlist.NetTransport
	bytes atomic.Int64
}

func (c *counting) WriteToAddress(b []byte, to memberlist.Address) (time.Time, error) {
	c.bytes.Add(int64(len(b)))
	return c.NetTransport.WriteToAddress(b, to)
}

// A broadcast is a message in the queue. It never invalidates another broadcast.
type broadcast []byte

func (b broadcast) Invalidates(memberlist.Broadcast) bool { return false }
func (b broadcast) Message() []byte                       { return b }
func (b broadcast) Finished()                             {}
func (b broadcast) UniqueBroadcast()                      {}

func newNode(id uint32) (*node, error) {
	quiet := log.New(io.Discard, "", 0)
	transport, err := memberlist.NewNetTransport(&memberlist.NetTransportConfig{
		BindAddrs: []string{"127.0.0.1"},
		Logger:    quiet,
	})
	if err != nil {
		return nil, fmt.Errorf("listen: %w", err)
	}
	n := &node{id: id, wire: &counting{NetTransport: transport}, seen: map[[keySize]byte]bool{}}

	config := configuration()
	config.Name = strconv.Itoa(int(id))
	config.BindAddr = "127.0.0.1"
	config.AdvertiseAddr = "127.0.0.1"
	config.BindPort = transport.GetAutoBindPort()
	config.AdvertisePort = config.BindPort
	config.Transport = n.wire
	config.Delegate = n
	config.Logger = quiet

	n.queue = &memberlist.TransmitLimitedQueue{
		NumNodes:       func() int { return n.list.NumMembers() },
		RetransmitMult: config.RetransmitMult,
	}
	if n.listener, err = net.Listen("tcp", "127.0.0.1:0"); err != nil {
		return nil, fmt.Errorf("listen for clients: %w", err)
	}
	n.list, err = memberlist.Create(config)
	return n, err
}

// configuration returns memberlist's configuration for a single machine, tuned for speed.
func configuration() *memberlist.Config {
	config := memberlist.DefaultLocalConfig()
	config.GossipInterval = 5 * time.Millisecond // instead of 100 ms
	config.UDPBufferSize = 60_000                // about the largest datagram that the loopback interface takes
	config.EnableCompression = false
	config.RetransmitMult = 4 // send each broadcast twice as often as by default, so that few are lost
	return config
}

func (n *node) Addresses(_ int, reply *[2]string) error {
	clientAddr := n.listener.Addr().String()
	peerAddr := fmt.Sprintf("127.0.0.1:%d", n.wire.GetAutoBindPort())
	*reply = [2]string{clientAddr, peerAddr}
	return nil
}

func (n *node) Connect(addrs []string, _ *int) error {
	_, err := n.list.Join(addrs)
	return err
}

// Count returns the numbers of messages that have arrived, of broadcasts sent, and of bytes sent in datagrams.
func (n *node) Count(_ int, reply *[3]int64) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	*reply = [3]int64{int64(len(n.arrivals)), n.relays.Load(), n.wire.bytes.Load()}
	return nil
}

func (n *node) Arrivals(from int, reply *[][4]int64) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	*reply = n.arrivals[from:]
	return nil
}

// NotifyMsg receives a broadcast.
func (n *node) NotifyMsg(b []byte) {
	if len(b) >= keySize {
		n.spread(b)
	}
}

// GetBroadcasts returns the broadcasts for the next datagram.
func (n *node) GetBroadcasts(overhead, limit int) [][]byte {
	messages := n.queue.GetBroadcasts(overhead, limit)
	n.relays.Add(int64(len(messages)))
	return messages
}

// NodeMeta, LocalState and MergeRemoteState are required by memberlist.Delegate, and do nothing.
func (n *node) NodeMeta(int) []byte           { return nil }
func (n *node) LocalState(bool) []byte        { return nil }
func (n *node) MergeRemoteState([]byte, bool) {}

// spread records and relays a message, unless the message has arrived before.
func (n *node) spread(message []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()

	key := [keySize]byte(message)
	if n.seen[key] {
		return
	}
	n.seen[key] = true

	origin := binary.BigEndian.Uint32(message)
	accepted := binary.BigEndian.Uint64(message[4:])
	n.arrivals = append(n.arrivals, [4]int64{int64(origin), int64(accepted), time.Now().UnixNano(), 1})
	n.queue.QueueBroadcast(broadcast(bytes.Clone(message))) // memberlist reuses the buffer
}

func (n *node) serve() {
	for {
		conn, err := n.listener.Accept()
		if err != nil {
			return
		}
		go n.serveClient(conn)
	}
}

// serveClient accepts the messages of a client until its connection ends.
func (n *node) serveClient(conn net.Conn) {
	defer conn.Close()
	const maxText = 1 << 20
	for {
		var length [4]byte
		if _, err := io.ReadFull(conn, length[:]); err != nil {
			return
		}
		size := binary.BigEndian.Uint32(length[:])
		if size < keySize || size > keySize+maxText {
			return
		}

		message := make([]byte, size)
		if _, err := io.ReadFull(conn, message); err != nil {
			return
		}

		// Fill in the key: the time of acceptance and the origin. The key identifies the message, so no two messages of
		// this node may get the same time.
		n.mu.Lock()
		n.accepted = max(n.accepted+1, time.Now().UnixNano())
		binary.BigEndian.PutUint64(message[4:], uint64(n.accepted))
		n.mu.Unlock()
		binary.BigEndian.PutUint32(message, n.id)

		n.spread(message)
		if _, err := conn.Write(message[4:keySize]); err != nil { // the reply is the time of acceptance
			return
		}
	}
}
