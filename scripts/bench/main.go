// Command bench measures the figures of doc/reference/measurements.md on this Linux machine, and prints each section
// when it is done. With `make bench`, it also writes the figures into that page and the README. Run it in the root of
// the checkout:
//
//	go run ./scripts/bench [-sections NAME,...] [-compare 16] [-only NAME,...] [-runs 5] [-small] [-write DIR]
//
// Each section (sections.go) produces one block of Markdown, which replaces the text between two markers of a
// page (page.go). The README's headline is derived from the sections' figures (headline.go).
//
// The throughput of gossip is compared with a minimal reference (rawflood), go-libp2p-pubsub (scripts/libp2p)
// and hashicorp/memberlist (scripts/memberlist); see contender.go. The baseline for starting a network is
// scripts/bench/listener, and the baseline for the simulator is scripts/bench/bareloop.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"syscall"

	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/scripts/bench/rawflood"
)

// rawNode is the first argument of a process that runs a node of the reference.
const rawNode = "raw-node"

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), nodecmd.EndingSignals()...)
	defer stop()
	// Catch SIGPIPE, so that a closed output does not kill this process and leave nodes behind.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)

	run := runBench
	if len(os.Args) > 1 && os.Args[1] == rawNode {
		run = runRawNode
	}
	if err := run(ctx, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

// runRawNode runs a node of the reference in a process that the benchmark has started.
func runRawNode(_ context.Context, args []string) error {
	if len(args) != 2 {
		return fmt.Errorf("want %s <id>, got %q", rawNode, args)
	}
	id, err := strconv.ParseUint(args[1], 10, 32)
	if err != nil {
		return fmt.Errorf("node ID: %w", err)
	}
	return rawflood.Run(uint32(id), os.Stdin, os.Stdout)
}

func runBench(ctx context.Context, args []string) (err error) {
	o, err := parseOptions(args)
	if err != nil {
		return err
	}
	if err := checkPages("."); err != nil {
		return err
	}

	dir, err := os.MkdirTemp("", "gossip-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()

	b := &bench{
		options: o,
		dir:     dir,
		home:    cluster.StateDir{Path: filepath.Join(dir, "state"), Executable: o.program},
		figures: figures{},
	}
	blocks, err := b.measure(ctx, sections(), os.Stdout)
	if err != nil {
		return err
	}

	if o.writeTo == "" {
		return nil
	}
	return writePages(".", o.writeTo, blocks)
}
