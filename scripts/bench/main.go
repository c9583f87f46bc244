// Command bench measures networks of real processes on this machine; `make bench` runs it. It prints two
// tables. Every figure is the median of several runs.
//
// The first table is about networks as such: the time to start and to stop, the memory of an idle node,
// and how fast a single message spreads (ours.go).
//
// The second table compares contenders under load, on the same graph (compare.go): gossip with each of its
// protocols, a minimal reference (rawflood), and hashicorp/memberlist (scripts/memberlist). They take
// turns, so that a change of the machine affects all of them. Each contender is a row of the table in
// contender.go.
//
//	go run ./scripts/bench [-program bin/gossip] [-runs 3] [-nodes 16,64,256,1000] [-compare 16,64]
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/nodecmd"
	"gossip/scripts/bench/rawflood"
)

// rawNode is the first argument of a process that runs a node of the reference.
const rawNode = "raw-node"

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), nodecmd.EndingSignals()...)
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // a closed pipe must not leave nodes behind
	defer stop()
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
	flags := flag.NewFlagSet("bench", flag.ExitOnError)
	program := flags.String("program", "bin/gossip", "the gossip program")
	runs := flags.Int("runs", 3, "runs of each figure")
	nodes := flags.String("nodes", "16,64,256,1000",
		"network sizes of the first table (empty: no such table)")
	messages := flags.Int("messages", 200, "messages for each latency figure of the first table")
	compare := flags.String("compare", "16,64", "network sizes of the comparison (empty: no comparison)")
	only := flags.String("only", "", "the contenders to compare, separated by commas (empty: all)")
	protocols := flags.String("protocols", "",
		"protocols of gossip to compare, with a linger like dedup/5ms (empty: all that spread messages)")
	rate := flags.Float64("rate", 0, "messages/s of the load (0: as many as the network takes)")
	budget := flags.Duration("budget", 160*time.Second,
		"begin no further run of the comparison after this time")
	deliveries := flags.Int("deliveries", 1_000_000, "most deliveries in one measurement of throughput")
	_ = flags.Parse(args) // it ends the program if something is wrong
	path, err := filepath.Abs(*program)
	if err != nil {
		return err
	}
	first, err := numbers(*nodes)
	if err != nil {
		return fmt.Errorf("-nodes: %w", err)
	}
	second, err := numbers(*compare)
	if err != nil {
		return fmt.Errorf("-compare: %w", err)
	}
	dir, err := os.MkdirTemp("", "gossip-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	home := cluster.StateDir{Path: filepath.Join(dir, "state"), Executable: path}
	if len(first) > 0 {
		if err := lifecycles(ctx, home, first, *runs, *messages); err != nil {
			return err
		}
		fmt.Println()
	}
	if len(second) == 0 {
		return nil
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	c := comparison{home: home, runs: *runs, budget: *budget, deliveries: *deliveries, rate: *rate}
	c.contenders = chosen(contenders(ctx, self, dir, words(*protocols)), words(*only))
	return c.table(ctx, second)
}

func words(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' })
}

func numbers(list string) ([]int, error) {
	var all []int
	for _, word := range words(list) {
		n, err := strconv.Atoi(word)
		if err != nil {
			return nil, err
		}
		all = append(all, n)
	}
	return all, nil
}
