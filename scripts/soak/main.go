// Command soak keeps a network of real processes under load for minutes, while it injects faults. It looks for
// problems that show only after some time: lost messages, and leaks of memory or files. `make soak` runs it.
//
// Messages are published at every node of a durable network. At regular intervals, one of these faults happens
// (faults.go): a node is paused, partitioned, sent bad requests, or killed and restarted with a truncated journal; or
// the command restart-node is killed while it runs. Half of the nodes are not killed during this time, so that their
// memory can be measured. At the end, all nodes are killed and resumed.
//
// Then a small network without journals gets megabytes of messages over slow links. Its nodes are restarted in turn,
// and then replaced in turn, while more messages arrive (rolling.go).
//
// The last line of the output is the verdict. The exit status is 1 unless all of the following is true (checks.go):
//
//   - Every node has every acknowledged message. As an exception, a message whose only holder was killed may be lost,
//     but then it must be lost at all nodes.
//   - The memory has grown only by the stored messages.
//   - No node has more open files than at the beginning.
//
// To measure the memory that a stored message costs, soak takes the slope of the memory over the number of messages.
// This cost includes the free memory that the garbage collector keeps. To make that part small, set GOGC=20 in the
// environment.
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
	defer stop()
	// Catch SIGPIPE, so that a closed output does not kill this process and leave nodes behind.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)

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
	flags.IntVar(&s.rollingMB, "rolling-mb", 20, "megabytes of messages during the rolling restarts and replacements")
	flags.DurationVar(&s.rollingLatency, "rolling-latency", 100*time.Millisecond, "latency of the links during them")
	_ = flags.Parse(args) // on an error, Parse exits the program

	shortest := min(s.duration, s.faultInterval, s.sampleInterval)
	if s.nodes < 4 || s.rate <= 0 || min(s.size, s.rollingMB) < 1 || shortest <= 0 {
		return errors.New("at least 4 nodes are needed, and rate, sizes and all times must be positive")
	}
	s.program, err = filepath.Abs(s.program)
	return err
}

// run starts the network that the arguments describe, runs the soak test on it, and stops it.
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
	graph, err := topology.Generate(topology.Spec{
		Kind:   topology.Random,
		N:      s.nodes,
		Seed:   s.seed,
		Values: map[string]float64{"degree": 3},
	})
	if err != nil {
		return err
	}

	s.network, err = s.home.Start(ctx, cluster.StartOptions{
		Network:       "soak",
		Graph:         graph,
		Protocol:      s.protocol,
		Durable:       true,
		EndWithParent: true,
	})
	if err != nil {
		return err
	}
	defer func() {
		stopErr := s.network.Stop(context.WithoutCancel(ctx))
		err = errors.Join(err, stopErr)
	}()
	if err := s.loadAndCheck(ctx); err != nil {
		return err
	}
	return s.roll(ctx)
}

// A soak is a network under load.
type soak struct {
	program        string
	duration       time.Duration
	rate           float64 // the messages/s of all nodes together
	nodes          int
	size           int // the length of each message's text, in bytes
	protocol       string
	faultInterval  time.Duration
	sampleInterval time.Duration
	seed           uint64 // the seed for the graph and the faults
	rollingMB      int
	rollingLatency time.Duration

	home    cluster.StateDir
	network *cluster.Network // the running network, whose nodes end with this process
	random  *rand.Rand
	faults  int // the number of faults so far
	kills   int // the number of node processes killed so far
	samples samples

	submitted, accepted atomic.Int64 // the numbers of messages sent to the nodes and accepted by them

	mu sync.Mutex // guards the fields below while messages are submitted
	// expected holds the accepted messages. The value is true for a message that must not be lost. It is false if the
	// message had only one holder, and the connection to that node broke because the node was killed.
	expected map[gossip.Key]bool
	broken   int // the number of client connections that broke
}

// loadAndCheck puts the network under load, and checks it afterward.
func (s *soak) loadAndCheck(ctx context.Context) error {
	filesBefore, err := s.openFiles()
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

	// The publishers keep running while all nodes are killed and resumed. An error does not return early here, because
	// the publishers must first be stopped.
	err = s.injectFaultsAndSample(ctx)
	filesAfter, filesErr := s.openFiles()
	err = cmp.Or(err, filesErr)
	if err == nil {
		err = s.killAllAndResume(ctx)
	}

	stop()
	publishers.Wait()
	if err := cmp.Or(err, errors.Join(failures...)); err != nil {
		return err
	}
	return errors.Join(s.checkMessages(ctx), s.checkMemory(), checkFiles(filesBefore, filesAfter))
}

// injectFaultsAndSample injects faults and takes samples until the duration is over.
func (s *soak) injectFaultsAndSample(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	over := time.NewTimer(s.duration)
	defer over.Stop()
	faultTicker := time.NewTicker(s.faultInterval)
	defer faultTicker.Stop()
	sampleTicker := time.NewTicker(s.sampleInterval)
	defer sampleTicker.Stop()

	begin := time.Now()
	fmt.Printf("%d nodes, random 3-regular, %s, %g messages/s of %d bytes, %v\n\n",
		s.nodes, s.protocol, s.rate, s.size, s.duration)
	fmt.Printf("%8s  %9s  %9s  %12s  %12s  %6s  %s\n",
		"time", "accepted", "stored", "store/node", "PSS/node", "files", "since the last line")

	var happened []string // the faults since the last sample
	for {
		var err error
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-over.C:
			return s.sample(ctx, time.Since(begin), happened)
		case <-faultTicker.C:
			var what string
			what, err = s.fault(ctx)
			happened = append(happened, what)
		case <-sampleTicker.C:
			err = s.sample(ctx, time.Since(begin), happened)
			happened = nil
		}
		if err != nil {
			return err
		}
	}
}
