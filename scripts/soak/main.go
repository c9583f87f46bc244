// Command soak keeps a network of real processes under load for minutes, while faults happen to it. It
// looks for what only shows after some time: lost messages, and leaks of memory or files. `make soak` runs
// it.
//
// Messages are published at every node of a durable network. Again and again one node is paused, cut off,
// attacked, or killed and restarted with a part of its journal; or a command is killed (faults.go). Half of
// the nodes live until the end, so that their memory can be measured. Then all are killed and resumed. The
// last line is the verdict. The exit status is 1 unless all of this is true (checks.go):
//
//   - Every node has every acknowledged message. One with a single holder is at all nodes or at none.
//   - The memory has grown only by the stored messages.
//   - No node has more open files than at the beginning.
//
// The cost of a stored message is the slope of memory over messages. That includes the free memory that
// the garbage collector keeps; with GOGC=20 in the environment there is little of it.
//
//	go run ./scripts/soak [-program bin/gossip] [-duration 10m] [-rate 200] [-nodes 16] [-protocol flood]
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/core/gossip"
	"gossip/topology"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), nodecmd.EndingSignals()...)
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // a closed pipe must not leave nodes behind
	defer stop()
	s := &soak{expected: make(map[gossip.Key]bool)}
	if err := run(ctx, s, os.Args[1:]); err != nil {
		fmt.Println("FAIL:", strings.ReplaceAll(err.Error(), "\n", "; "))
		os.Exit(1)
	}
	fmt.Printf("PASS: %d messages acknowledged, none lost that was promised; %d faults; no leak\n",
		len(s.expected), s.faults)
}

func (s *soak) parse(args []string) (err error) {
	flags := flag.NewFlagSet("soak", flag.ExitOnError)
	flags.StringVar(&s.program, "program", "bin/gossip", "the gossip program")
	flags.DurationVar(&s.duration, "duration", 10*time.Minute, "how long the load lasts")
	flags.Float64Var(&s.rate, "rate", 200, "messages/s, from all nodes together")
	flags.IntVar(&s.nodes, "nodes", 16, "size of the network (random 3-regular)")
	flags.IntVar(&s.size, "size", 64, "bytes of each text")
	flags.StringVar(&s.protocol, "protocol", "flood", "protocol of the network")
	flags.DurationVar(&s.faultInterval, "faults", 10*time.Second, "time from one fault to the next")
	flags.DurationVar(&s.sampleInterval, "samples", 15*time.Second,
		"time from one line of the table to the next")
	flags.Uint64Var(&s.seed, "seed", 7, "seed of the graph and the faults")
	_ = flags.Parse(args) // it ends the program if something is wrong
	shortest := min(s.duration, s.faultInterval, s.sampleInterval)
	if s.nodes < 4 || s.rate <= 0 || s.size < 1 || shortest <= 0 {
		return errors.New("at least 4 nodes are needed, and rate, size and all times must be positive")
	}
	s.program, err = filepath.Abs(s.program)
	return err
}

func run(ctx context.Context, s *soak, args []string) (err error) {
	if err := s.parse(args); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "gossip-soak-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	s.random = rand.New(rand.NewPCG(s.seed, 1))
	s.home = cluster.StateDir{Path: filepath.Join(dir, "state"), Executable: s.program}
	graph, err := topology.Generate(topology.Spec{Kind: topology.Random, N: s.nodes, Seed: s.seed,
		Values: map[string]float64{"degree": 3}})
	if err != nil {
		return err
	}
	s.network, err = s.home.Start(ctx, cluster.StartOptions{Network: "soak", Graph: graph,
		Protocol: s.protocol, Durable: true, EndWithParent: true})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.network.Stop(context.WithoutCancel(ctx))) }()
	return s.run(ctx)
}

// A soak is a network under load.
type soak struct {
	program        string
	duration       time.Duration
	rate           float64 // messages/s of all nodes together
	nodes          int
	size           int // bytes of each text
	protocol       string
	faultInterval  time.Duration
	sampleInterval time.Duration
	seed           uint64 // of the graph and the faults

	home    cluster.StateDir
	network *cluster.Network // its nodes end with this process
	random  *rand.Rand
	faults  int
	kills   int
	samples

	submitted, accepted atomic.Int64 // numbers of messages

	mu sync.Mutex // guards the following while messages are submitted
	// expected has the accepted messages. The value is false for those that may be lost: they had one
	// holder, and that was killed.
	expected map[gossip.Key]bool
	broken   int // broken connections of clients
}

// run loads the network, and checks it afterwards.
func (s *soak) run(ctx context.Context) error {
	before, err := s.files()
	if err != nil {
		return err
	}
	publishing, stop := context.WithCancel(ctx)
	defer stop()
	failures := make([]error, s.nodes)
	var publishers sync.WaitGroup
	for i, node := range s.network.Record().Nodes {
		publishers.Go(func() { failures[i] = s.publish(publishing, node) })
	}
	err = s.loadAndSample(ctx)
	after, counting := s.files()
	if err = cmp.Or(err, counting); err == nil {
		err = s.killAllAndResume(ctx)
	}
	stop()
	publishers.Wait()
	if err := cmp.Or(err, errors.Join(failures...)); err != nil {
		return err
	}
	return errors.Join(s.checkMessages(ctx), s.checkMemory(), checkFiles(before, after))
}

// loadAndSample lets faults happen and takes samples, until the duration is over.
func (s *soak) loadAndSample(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	over := time.NewTimer(s.duration)
	faults, samples := time.NewTicker(s.faultInterval), time.NewTicker(s.sampleInterval)
	defer over.Stop()
	defer faults.Stop()
	defer samples.Stop()
	begin := time.Now()
	fmt.Printf("%d nodes, random 3-regular, %s, %g messages/s of %d bytes, %v\n\n",
		s.nodes, s.protocol, s.rate, s.size, s.duration)
	fmt.Printf("%8s  %9s  %9s  %12s  %12s  %6s  %s\n",
		"time", "accepted", "stored", "store/node", "PSS/node", "files", "since the last line")
	var happened []string
	for {
		var err error
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-over.C:
			return s.sample(ctx, time.Since(begin), happened)
		case <-faults.C:
			var what string
			what, err = s.fault(ctx)
			happened = append(happened, what)
		case <-samples.C:
			err = s.sample(ctx, time.Since(begin), happened)
			happened = nil
		}
		if err != nil {
			return err
		}
	}
}
