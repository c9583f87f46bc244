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

// samples are means of the nodes that are never killed, one for each sample.
type samples struct {
	messages []float64
	stored   []float64 // bytes, as the nodes count them
	pss      []float64 // bytes
}

// sample takes a sample, and prints a line.
func (s *soak) sample(ctx context.Context, at time.Duration, happened []string) error {
	nodes, err := s.network.Nodes(ctx)
	if err != nil {
		return err
	}
	var messages, stored, pss float64
	n := float64(s.neverKilled())
	for _, node := range nodes[:s.neverKilled()] {
		messages += float64(node.Messages) / n
		stored += float64(node.Status.StoredBytes) / n
		pss += float64(node.PSSBytes) / n
	}
	s.messages, s.stored, s.pss = append(s.messages, messages), append(s.stored, stored), append(s.pss, pss)
	open, err := s.files()
	if err != nil {
		return err
	}
	fmt.Printf("%8s  %9d  %9.0f  %8.1f MiB  %8.1f MiB  %6d  %s\n", at.Round(time.Second), s.accepted.Load(),
		messages, stored/(1<<20), pss/(1<<20), sum(open), strings.Join(happened, ", "))
	return nil
}

// checkMemory prints how much memory a message costs. It fails if a message of the second half costs more
// than twice the average: then memory grows by more than messages.
func (s *soak) checkMemory() error {
	// The garbage collector lets memory grow in steps, so the cost in one half can differ much from that.
	const (
		warmUp     = 5 // the part of the samples that is left out: one in so many
		minSamples = 8 // fewer samples cannot fail the check
		maxGrowth  = 2 // cost of a message in the second half, relative to the average
	)
	from, to := len(s.messages)/warmUp, len(s.messages)
	half := (from + to) / 2
	if half-from < 2 {
		fmt.Printf("\n%d samples are too few to say what a message costs\n", to)
		return nil
	}
	cost := func(of []float64, from, to int) (base, perMessage float64) {
		return stat.LinearRegression(s.messages[from:to], of[from:to], nil, false)
	}
	idle, whole := cost(s.pss, from, to)
	_, account := cost(s.stored, from, to)
	_, first := cost(s.pss, from, half)
	_, second := cost(s.pss, half, to)
	fmt.Printf("\nmemory of a node = %.1f MiB + %.0f bytes a message: %d of its text, %.0f beside it\n",
		idle/(1<<20), whole, s.size, whole-float64(s.size))
	fmt.Printf("  by its own account %.0f bytes a message (store-limit counts these)\n", account)
	fmt.Printf("  %.0f bytes a message in the first half, %.0f in the second\n", first, second)
	if to-from >= minSamples && second > maxGrowth*whole {
		return fmt.Errorf("memory grows by more than the messages: %.0f bytes each in the second half, "+
			"%.0f over all", second, whole)
	}
	return nil
}

// files counts the open files of each node; 0 where unknown.
func (s *soak) files() ([]int, error) {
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
	const maxMore = 3 // connections of clients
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

// checkMessages waits until all nodes have the same messages, with all that are expected.
func (s *soak) checkMessages(ctx context.Context) error {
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

// compareStores compares the messages of all nodes with the expected ones. missing says what may still
// arrive; the error is about what cannot be right any more.
func (s *soak) compareStores(ctx context.Context) (missing string, err error) {
	var first map[gossip.Key]bool
	for node := 1; node <= s.nodes; node++ {
		held, err := s.messagesAt(ctx, node)
		if err != nil {
			return "", err
		}
		if first == nil {
			first = held
			for key, owed := range s.expected {
				if owed && !held[key] {
					return fmt.Sprintf("node %d lacks what node %d accepted at %d",
						node, key.Origin, key.Time), nil
				}
			}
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
		held[gossip.Key{Origin: gossip.NodeID(d[0]), Time: d[1]}] = true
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
