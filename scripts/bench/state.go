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
	var spread, restart []float64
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
		if err := withNetwork(ctx, b.home, b.sizes.compared[0], cluster.StartOptions{}, measure); err != nil {
			return "", err
		}
	}
	costs, err := b.durableKeys(ctx)
	if err != nil {
		return "", err
	}
	return paragraph("%s keys written to one of %d nodes reach all of them in %s. Restarting a node then takes %s, "+
		"including fetching the keys.", text.Thousands(b.sizes.keys), b.sizes.compared[0],
		amount(median(spread), 2, "s"), amount(median(restart), 2, "s")) + "\n" + costs, nil
}

// spreadKeys writes some keys at one node, and waits until all nodes have the last one.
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
	for id := 1; id <= b.sizes.compared[0]; id++ {
		if err := b.awaitKey(ctx, id, keys); err != nil {
			return err
		}
	}
	return nil
}

// restartWithKeys restarts a node, and waits until it has the last key again.
func (b *bench) restartWithKeys(ctx context.Context, net load.ClusterNetwork) error {
	id := min(5, b.sizes.compared[0])
	if _, err := net.RestartNode(ctx, id); err != nil {
		return err
	}
	return b.awaitKey(ctx, id, b.sizes.keys)
}

func (b *bench) awaitKey(ctx context.Context, id, number int) error {
	ctx, cancel := context.WithTimeout(ctx, runTimeout)
	defer cancel()
	for {
		_, err := output(b.gossip(ctx, "get", fmt.Sprint("key", number), "--node", strconv.Itoa(id)))
		if err == nil {
			return nil
		}
		if !wait.Sleep(ctx, 10*time.Millisecond) {
			return fmt.Errorf("wait for the last key at node %d: %w", id, errors.Join(ctx.Err(), err))
		}
	}
}

// durableKeys returns the table of BenchmarkDurableKeys.
func (b *bench) durableKeys(ctx context.Context) (string, error) {
	t := newTable("Keys in a durable node", "Write", "Overwrite", "Read all", "Resume", "Delete", "Memory")
	for _, keys := range b.sizes.durableKeys {
		metrics, err := goBenchmark(ctx, fmt.Sprint("DurableKeys/keys=", keys), 1,
			"heap-B/key", "write-ns/key", "overwrite-ns/key", "read-ns/key", "resume-ns/key", "delete-ns/key")
		if err != nil {
			return "", err
		}
		row := []string{text.Thousands(keys)}
		for _, ns := range metrics[1:] {
			row = append(row, amount(ns/1000, 2, "µs"))
		}
		t.add(append(row, amount(metrics[0], 2, "bytes"))...)
	}
	return t.String(), nil
}
