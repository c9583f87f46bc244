package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/live/load"
)

// state measures the shared state in a network, and in one durable node.
func (b *bench) state(ctx context.Context) (string, error) {
	var spread, restart []float64 // the seconds in each run
	for range b.fewRuns() {
		measure := func(net load.ClusterNetwork) error {
			begin := time.Now()
			if err := b.spreadKeys(ctx, b.sizes.keys); err != nil {
				return err
			}
			spread = append(spread, time.Since(begin).Seconds())

			begin = time.Now()
			if err := b.restartWithKeys(ctx, net); err != nil {
				return err
			}
			restart = append(restart, time.Since(begin).Seconds())
			return nil
		}
		if err := withNetwork(ctx, b.home, b.sizes.baseNetwork(), cluster.StartOptions{}, measure); err != nil {
			return "", err
		}
	}

	durableTable, err := b.durableKeys(ctx)
	if err != nil {
		return "", err
	}

	summary := paragraph("%s keys written to one of %d nodes reach all of them in %s. "+
		"Restarting a node then takes %s, including fetching the keys.",
		text.Thousands(b.sizes.keys), b.sizes.baseNetwork(),
		amount(median(spread), 2, "s"), amount(median(restart), 2, "s"))
	return summary + "\n" + durableTable, nil
}

// spreadKeys writes the given number of keys at one node, and waits until all nodes have the last key.
func (b *bench) spreadKeys(ctx context.Context, keys int) error {
	var lines strings.Builder
	for i := 1; i <= keys; i++ {
		fmt.Fprintf(&lines, "key%d value%[1]d\n", i)
	}

	set := b.gossip(ctx, "set", "-")
	set.Stdin = strings.NewReader(lines.String())
	if _, err := output(set); err != nil {
		return err
	}

	for id := 1; id <= b.sizes.baseNetwork(); id++ {
		if err := b.awaitKey(ctx, id, keys); err != nil {
			return err
		}
	}
	return nil
}

// restartWithKeys restarts a node, and waits until it has the last key again.
func (b *bench) restartWithKeys(ctx context.Context, net load.ClusterNetwork) error {
	id := min(5, b.sizes.baseNetwork()) // node 5, or the last node of a smaller network
	if _, err := net.RestartNode(ctx, id); err != nil {
		return err
	}
	return b.awaitKey(ctx, id, b.sizes.keys)
}

// awaitKey waits until the node with the given ID has the key with the given number.
func (b *bench) awaitKey(ctx context.Context, id, number int) error {
	ctx, cancel := context.WithTimeout(ctx, runTimeout)
	defer cancel()

	key := fmt.Sprint("key", number)
	for {
		_, err := output(b.gossip(ctx, "get", key, "--node", strconv.Itoa(id)))
		if err == nil {
			return nil
		}
		if !wait.Sleep(ctx, 10*time.Millisecond) {
			return fmt.Errorf("wait for the last key at node %d: %w", id, errors.Join(ctx.Err(), err))
		}
	}
}

// durableKeys runs BenchmarkDurableKeys, and returns its results as a table.
func (b *bench) durableKeys(ctx context.Context) (string, error) {
	t := newTable("Keys in a durable node", "Write", "Overwrite", "Read all", "Resume", "Delete", "Memory")
	for _, keys := range b.sizes.durableKeys {
		metrics, err := goBenchmark(ctx, fmt.Sprint("DurableKeys/keys=", keys), 1,
			"heap-B/key", "write-ns/key", "overwrite-ns/key", "read-ns/key", "resume-ns/key", "delete-ns/key")
		if err != nil {
			return "", err
		}
		heapBytes, nanoseconds := metrics[0], metrics[1:]

		row := []string{text.Thousands(keys)}
		for _, ns := range nanoseconds {
			row = append(row, amount(ns/1000, 2, "µs"))
		}
		row = append(row, amount(heapBytes, 2, "bytes"))
		t.add(row...)
	}
	return t.String(), nil
}
