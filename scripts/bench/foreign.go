package main

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/rpc"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/live/load"
	"gossip/internal/real/client"
	"gossip/internal/real/proc"
	"gossip/scripts/bench/rawflood"
	"gossip/topology"
)

// foreign is a network whose nodes run a program other than gossip. The node with the ID i is at index i-1. Package
// rawflood describes the calls that control these nodes.
type foreign []*foreignNode

// A foreignNode is the process of one node in a foreign network. It implements load.Node.
type foreignNode struct {
	id         int
	cmd        *exec.Cmd
	control    *rpc.Client // the RPC client, connected to the standard input and output of the process
	clientAddr string      // the address on which the node accepts clients
	peerAddr   string      // the address on which the node accepts other nodes
}

// startForeign starts a process for each node of g, by running command with the node ID as a last argument, and links
// the nodes. Of the two ends of an edge, the node with the higher ID dials.
func startForeign(ctx context.Context, g *topology.Graph, command ...string) (_ foreign, err error) {
	var nodes foreign
	defer func() {
		if err != nil {
			err = errors.Join(err, nodes.Stop(ctx))
		}
	}()

	for id := range g.IDs() {
		n, err := spawn(ctx, id, command...)
		if err != nil {
			return nil, fmt.Errorf("spawn node %d: %w", id, err)
		}
		nodes = append(nodes, n)

		var peerAddrs []string
		for _, peer := range g.NeighborIDs(id) {
			if peer < id {
				peerAddrs = append(peerAddrs, nodes[peer-1].peerAddr)
			}
		}
		if err := n.control.Call("Node.Connect", peerAddrs, nil); err != nil {
			return nil, fmt.Errorf("link node %d: %w", id, err)
		}
	}
	return nodes, nil
}

// spawn starts a node and asks for its addresses.
func spawn(ctx context.Context, id int, command ...string) (*foreignNode, error) {
	args := append(slices.Clone(command[1:]), strconv.Itoa(id))
	cmd := exec.CommandContext(ctx, command[0], args...)
	cmd.Stderr = os.Stderr

	// Each node gets one processor, as in gossip's networks. With more processors, the reference program spreads a
	// sixth fewer messages per second, takes a fifth longer to reach the last node, and uses more CPU time.
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1")

	// Each node gets its own session, also as in gossip's networks, because Linux divides the processors among
	// sessions. The node still ends when the benchmark ends, because that closes the node's input.
	const endWithParent = true
	cmd.SysProcAttr = proc.NodeAttributes(endWithParent)

	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}

	pipes := struct {
		io.Reader
		io.WriteCloser
	}{out, in}
	n := &foreignNode{id: id, cmd: cmd, control: rpc.NewClient(pipes)}

	var addrs [2]string
	if err := n.control.Call("Node.Addresses", 0, &addrs); err != nil {
		stopErr := n.stop()
		return nil, errors.Join(err, stopErr)
	}
	n.clientAddr, n.peerAddr = addrs[0], addrs[1]
	return n, nil
}

// Stop ends all processes and waits for them.
func (f foreign) Stop(context.Context) error {
	return errors.Join(parallel.Each(f, (*foreignNode).stop)...)
}

// stop closes the input of the process, which makes it exit, and waits for it. A process that does not exit is killed.
func (n *foreignNode) stop() error {
	const killAfter = 5 * time.Second
	_ = n.control.Close()
	timer := time.AfterFunc(killAfter, func() { _ = n.cmd.Process.Kill() })
	defer timer.Stop()
	return n.cmd.Wait()
}

// Record returns an empty record, because another program has no recorded state.
func (f foreign) Record() record.Network { return record.Network{} }

func (f foreign) Dial(_ context.Context, id int) (load.Node, error) { return f[id-1], nil }

// Clocks returns the zero value, which says that all nodes use the clock of this machine.
func (f foreign) Clocks(context.Context) *cluster.Clocks { return new(cluster.Clocks) }

func (f foreign) ProcessorTimes() map[int]time.Duration {
	times := make(map[int]time.Duration)
	for _, n := range f {
		times[n.id] = proc.ProcessorTime(n.cmd.Process.Pid)
	}
	return times
}

// Nodes returns the state of the nodes.
func (f foreign) Nodes(context.Context) ([]cluster.NodeInfo, error) {
	infos := make([]cluster.NodeInfo, len(f))
	for i, n := range f {
		var count [3]int64
		if err := n.control.Call("Node.Count", 0, &count); err != nil {
			return nil, fmt.Errorf("node %d: %w", n.id, err)
		}
		messages, relays, relayBytes := count[0], count[1], count[2]

		pid := n.cmd.Process.Pid
		infos[i] = cluster.NodeInfo{
			ID:       n.id,
			PID:      pid,
			State:    cluster.NodeRunning,
			Messages: int(messages),
			PSSBytes: proc.MemoryOf(pid),
			Status:   wire.Status{Traffic: wire.Traffic{RelaysSent: relays, BytesSent: relayBytes}},
		}
	}
	return infos, nil
}

// Identity returns the node ID and the process ID.
func (n *foreignNode) Identity() wire.Identity {
	return wire.Identity{Node: n.id, PID: n.cmd.Process.Pid}
}

// Close does nothing: the connection is needed until the network is stopped.
func (n *foreignNode) Close() error { return nil }

// PublishStream publishes messages as frames, whose format package rawflood describes.
func (n *foreignNode) PublishStream(ctx context.Context, messages <-chan client.PublishRequest, window int,
	answered func(client.PublishRequest, wire.PostReply, error)) error {
	conn, err := net.Dial("tcp", n.clientAddr)
	if err != nil {
		return err
	}
	defer conn.Close()

	frames := client.Codec{Append: appendFrame, Read: n.readReply}
	return client.NewForeign(conn, frames).PublishStream(ctx, messages, window, answered)
}

// readReply reads the reply to a frame, which is the time at which the node accepted the message. A PostReply carries
// that time inside the message ID, which has the form TEXT_TIME, so readReply makes up such an ID.
func (n *foreignNode) readReply(in *bufio.Reader) (wire.PostReply, error) {
	var accepted [8]byte
	_, err := io.ReadFull(in, accepted[:])
	ns := strconv.FormatUint(binary.BigEndian.Uint64(accepted[:]), 10)
	return wire.PostReply{Node: n.id, ID: "frame_" + ns}, err
}

// appendFrame appends the frame for a message. It replaces the text by random bytes of the same length, because
// memberlist would compress a repetitive text.
func appendFrame(to []byte, m client.PublishRequest) []byte {
	const keySize = rawflood.HeaderSize - 4 // the header after the length field; the node fills it in
	to = binary.BigEndian.AppendUint32(to, uint32(keySize+len(m.Text)))
	to = append(to, make([]byte, keySize)...)

	// Append random words, and cut off what the last word adds beyond the length of the text.
	end := len(to) + len(m.Text)
	for len(to) < end {
		to = binary.BigEndian.AppendUint64(to, rand.Uint64())
	}
	return to[:end]
}

// Await asks the node every 20 ms whether it has the wanted number of messages.
func (n *foreignNode) Await(ctx context.Context, wanted wire.AwaitRequest) (wire.AwaitReply, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(wanted.TimeoutMS)*time.Millisecond)
	defer cancel()

	for {
		var count [3]int64
		err := n.control.Call("Node.Count", 0, &count)
		messages := int(count[0])
		held := messages >= wanted.Messages
		reply := wire.AwaitReply{Node: n.id, Held: held}
		if err != nil || held {
			return reply, err
		}
		if !wait.Sleep(ctx, 20*time.Millisecond) {
			return reply, nil
		}
	}
}

// Deliveries returns the node's deliveries, starting at the index from.
func (n *foreignNode) Deliveries(_ context.Context, from int) ([]wire.Delivery, error) {
	var arrivals []wire.Delivery
	err := n.control.Call("Node.Arrivals", from, &arrivals)
	return arrivals, err
}
