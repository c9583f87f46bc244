// Command libp2p runs a node of go-libp2p-pubsub's GossipSub for the benchmark in scripts/bench. Each message
// from a client is published to a single topic, and the node records when each message first arrived. The command is
// a separate module, so that gossip's go.mod does not need the dependencies of libp2p.
//
// The parameters of GossipSub are the library's defaults. Gossip's own protocol "gossipsub" has the same defaults.
// Everything else is set for speed: see newHost and newPubSub.
//
// Package gossip/scripts/bench/rawflood describes the calls that the node serves on its standard input and output,
// and the frames that clients send.
package main

import (
	"fmt"
	"io"
	"net/rpc"
	"os"
	"runtime/debug"
	"strconv"
)

// gcPercent is the GOGC setting that gossip's own nodes use.
const gcPercent = 200

func main() {
	debug.SetGCPercent(gcPercent)
	if err := run(os.Args[1:], os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// run runs a node until it reaches the end of in. The process must then exit, because run does not stop its
// goroutines.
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
