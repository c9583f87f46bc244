// Command libp2p runs a node of go-libp2p-pubsub's GossipSub for the benchmark in scripts/bench. Each message
// of a client is published to one topic, and the node records when each message first arrived. It is a
// module of its own, so that the program's go.mod does not need what libp2p needs.
//
// The parameters of GossipSub are the library's defaults, which are also those of the protocol gossipsub.
// Everything else is set for speed: see newHost and newPubSub.
//
// Package gossip/scripts/bench/rawflood describes the calls on standard input and output and the frames of
// clients.
package main

import (
	"fmt"
	"io"
	"net/rpc"
	"os"
	"runtime/debug"
	"strconv"
)

// gcPercent is the setting of the garbage collector in a node of gossip.
const gcPercent = 200

func main() {
	debug.SetGCPercent(gcPercent)
	if err := run(os.Args[1:], os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// run runs a node until in ends. The process must end then, because the goroutines do not.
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
	go n.serveClients()
	go n.recordArrivals()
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
