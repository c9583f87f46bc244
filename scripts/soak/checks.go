package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"strings"
	"time"

	"gonum.org/v1/gonum/stat"

	"gossip/internal/base/wait"
	"gossip/internal/core/gossip"
)

// samples holds the measurements, with one element for each sample. Each element is the mean over the first
// soak.neverKilled nodes.
type samples struct {
	messages []float64 // the number of stored messages
	stored   []float64 // the size of the stored messages as the nodes report it, in bytes
	pss      []float64 // the proportional set size, in bytes
}

// sample takes a sample, and prints it as a line of the table, with the faults that have happened since the last line.
func (s *soak) sample(ctx context.Context, at time.Duration, happened []string) error {
	nodes, err := s.network.Nodes(ctx)
	if err != nil {
		return err
	}

	var messages, stored, pss float64
	sampled := nodes[:s.neverKilled()]
	n := float64(len(sampled))
	for _, node := range sampled {
		messages += float64(node.Messages) / n
		stored += float64(node.Status.StoredBytes) / n
		pss += float64(node.PSSBytes) / n
	}
	s.samples.messages = append(s.samples.messages, messages)
	s.samples.stored = append(s.samples.stored, stored)
	s.samples.pss = append(s.samples.pss, pss)

	open, err := s.openFiles()
	if err != nil {
		return err
	}
	fmt.Printf("%8s  %9d  %9.0f  %8.1f MiB  %8.1f MiB  %6d  %s\n", at.Round(time.Second), s.accepted.Load(),
		messages, stored/(1<<20), pss/(1<<20), sum(open), strings.Join(happened, ", "))
	return nil
}

// checkMemory prints how much memory a message costs. It fails if a message costs more than twice as much in the
// second half of the run as over the whole run, because then something other than the messages is growing.
func (s *soak) checkMemory() error {
	const (
		warmUpDivisor = 5 // the first fifth of the samples is left out
		minSamples    = 8 // with fewer samples, the check never fails

		// maxGrowth limits the cost of a message in the second half, relative to the whole run. It is generous because
		// the garbage collector lets memory grow in steps, so the cost in one half can differ much from the average.
		maxGrowth = 2
	)

	// The check uses the samples [start:end], and compares the halves [start:middle] and [middle:end].
	end := len(s.samples.messages)
	start := end / warmUpDivisor
	middle := (start + end) / 2
	if middle-start < 2 { // fitting a line takes two samples
		fmt.Printf("\n%d samples are too few to say what a message costs\n", end)
		return nil
	}

	// fit fits a line to some samples of the memory, as a function of the number of messages.
	fit := func(memory []float64, from, to int) (base, perMessage float64) {
		return stat.LinearRegression(s.samples.messages[from:to], memory[from:to], nil, false)
	}
	idleBytes, overall := fit(s.samples.pss, start, end)
	_, reported := fit(s.samples.stored, start, end)
	_, firstHalf := fit(s.samples.pss, start, middle)
	_, secondHalf := fit(s.samples.pss, middle, end)

	fmt.Printf("\nmemory of a node = %.1f MiB + %.0f bytes a message: %d of its text, %.0f beside it\n",
		idleBytes/(1<<20), overall, s.size, overall-float64(s.size))
	fmt.Printf("  by its own account %.0f bytes a message (store-limit counts these)\n", reported)
	fmt.Printf("  %.0f bytes a message in the first half, %.0f in the second\n", firstHalf, secondHalf)

	if end-start >= minSamples && secondHalf > maxGrowth*overall {
		return fmt.Errorf("memory grows by more than the messages: %.0f bytes each in the second half, "+
			"%.0f over all", secondHalf, overall)
	}
	return nil
}

// openFiles returns the number of open files of each node, or 0 for a node that has no entry in /proc.
func (s *soak) openFiles() ([]int, error) {
	open := make([]int, s.nodes)
	for i, n := range s.network.Record().Nodes {
		entries, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", n.PID))
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return nil, err
		}
		open[i] = len(entries)
	}
	return open, nil
}

func sum(open []int) (all int) {
	for _, n := range open {
		all += n
	}
	return all
}

// checkFiles fails if a node has more open files than before.
func checkFiles(before, after []int) error {
	const maxMore = 3 // this many additional files are allowed, for the connections of clients
	fmt.Printf("open files: %d in the beginning, %d in the end\n", sum(before), sum(after))

	var leaks []error
	for i, n := range after {
		if n > before[i]+maxMore {
			leaks = append(leaks, fmt.Errorf("node %d has %d open files, and had %d", i+1, n, before[i]))
		}
	}
	return errors.Join(leaks...)
}

// deliveryTimeout is how long the nodes may take to get the last messages.
const deliveryTimeout = time.Minute

// checkMessages waits until all nodes have the same messages, including all messages that must not be lost.
func (s *soak) checkMessages(ctx context.Context) error {
	// Each node has one client, so a kill explains at most one broken connection.
	if s.broken > s.kills {
		return fmt.Errorf("%d connections of clients broke, but only %d nodes were killed", s.broken, s.kills)
	}

	waiting, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()
	begin := time.Now()
	for {
		missing, err := s.compareStores(waiting)
		if err != nil {
			return err
		}
		if missing == "" {
			fmt.Printf("\nall nodes hold all messages, %.1f s after the last one; %d kills\n",
				time.Since(begin).Seconds(), s.kills)
			return nil
		}
		if !wait.Sleep(waiting, 200*time.Millisecond) {
			return fmt.Errorf("messages were lost: %s", missing)
		}
	}
}

// compareStores checks that node 1 has all required messages, and that every other node has the same messages as node
// 1. The result missing describes a difference that may still disappear, and is empty if there is none. An error means
// that waiting will not help.
func (s *soak) compareStores(ctx context.Context) (missing string, err error) {
	const firstNode = 1
	first, err := s.messagesAt(ctx, firstNode)
	if err != nil {
		return "", err
	}
	for key, isRequired := range s.expected {
		if isRequired && !first[key] {
			return fmt.Sprintf("node %d lacks what node %d accepted at %d", firstNode, key.Origin, key.Time), nil
		}
	}

	for node := firstNode + 1; node <= s.nodes; node++ {
		held, err := s.messagesAt(ctx, node)
		if err != nil {
			return "", err
		}
		if !maps.Equal(held, first) {
			return fmt.Sprintf("node %d holds %d messages, and not the %d of node 1",
				node, len(held), len(first)), nil
		}
	}
	return "", nil
}

// messagesAt asks a node for its messages.
func (s *soak) messagesAt(ctx context.Context, node int) (map[gossip.Key]bool, error) {
	c, err := s.network.Dial(ctx, node)
	if err != nil {
		return nil, err
	}
	defer c.Close()

	deliveries, err := c.Deliveries(ctx, 0)
	if err != nil {
		return nil, err
	}

	held := make(map[gossip.Key]bool, len(deliveries))
	for _, d := range deliveries {
		origin, accepted := d[0], d[1]
		held[gossip.Key{Origin: gossip.NodeID(origin), Time: accepted}] = true
	}

	if len(held) < len(deliveries) {
		return nil, fmt.Errorf("node %d holds a message twice", node)
	}
	if submitted := int(s.submitted.Load()); len(held) > submitted {
		return nil, fmt.Errorf("node %d holds %d messages, but only %d were submitted",
			node, len(held), submitted)
	}
	return held, nil
}
