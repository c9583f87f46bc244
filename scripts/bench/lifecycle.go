package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/live/load"
)

// A lifecycle has the figures of one run of the section "size".
type lifecycle struct {
	startSeconds     float64 // the time to start the network, until all links are up
	listenersSeconds float64 // the baseline: the time to start the same number of scripts/bench/listener processes
	stopSeconds      float64 // the time to stop the network
	idleMiB          float64 // the mean proportional set size (PSS) of an idle node
	lastNodeMS       float64 // the median time from the acceptance of a message to its arrival at the last node
}

// startRatio returns the time to start the network, relative to the baseline in the same run.
func (l lifecycle) startRatio() float64 { return l.startSeconds / l.listenersSeconds }

// size measures networks of each size. In each run, the baseline and the network take turns.
func (b *bench) size(ctx context.Context) (string, error) {
	listener, err := buildListener(ctx, b.dir)
	if err != nil {
		return "", err
	}

	t := newTable("Nodes", "Start", "Start of bare listeners", "Ratio", "Stop", "Memory per idle node (PSS)",
		"Idle latency of `flood`")
	for _, n := range b.sizes.networks {
		runs, err := b.measureLifecycles(ctx, listener, n)
		if err != nil {
			return "", fmt.Errorf("%d nodes: %w", n, err)
		}

		start := medianOf(runs, func(l lifecycle) float64 { return l.startSeconds })
		listeners := medianOf(runs, func(l lifecycle) float64 { return l.listenersSeconds })
		ratio := medianOf(runs, lifecycle.startRatio)
		stop := medianOf(runs, func(l lifecycle) float64 { return l.stopSeconds })
		memory := medianOf(runs, func(l lifecycle) float64 { return l.idleMiB })
		latency := medianOf(runs, func(l lifecycle) float64 { return l.lastNodeMS })
		t.add(text.Thousands(n), amount(start, 2, "s"), amount(listeners, 2, "s"), number(ratio, 3),
			amount(stop, 2, "s"), amount(memory, 3, "MiB"), amount(latency, 2, "ms"))

		if n == b.sizes.largestNetwork() {
			b.figures[figureKey{startSeconds, ""}] = start
			b.figures[figureKey{nodeMiB, ""}] = memory
		}
	}
	return t.String(), nil
}

// measureLifecycles returns all runs with networks of one size.
func (b *bench) measureLifecycles(ctx context.Context, listener string, nodes int) ([]lifecycle, error) {
	var runs []lifecycle
	for run := range b.runs {
		baseline, err := timeListeners(ctx, listener, nodes)
		if err != nil {
			return nil, err
		}
		measured, err := b.measureLifecycle(ctx, nodes, run)
		if err != nil {
			return nil, err
		}
		measured.listenersSeconds = baseline.Seconds()
		runs = append(runs, measured)
	}
	return runs, nil
}

// measureLifecycle starts a network, measures it, and stops it. The number of the run, counted from 0, chooses the
// graph and the node that publishes.
func (b *bench) measureLifecycle(ctx context.Context, nodes, run int) (measured lifecycle, err error) {
	g, err := randomGraph(nodes, uint64(run+1))
	if err != nil {
		return measured, err
	}

	begin := time.Now()
	network, err := startOurs(ctx, b.home, g, cluster.StartOptions{Protocol: "flood"})
	if err != nil {
		return measured, err
	}
	measured.startSeconds = time.Since(begin).Seconds()

	// The network is stopped on every return. The time that this takes is added to the result.
	defer func() {
		begin := time.Now()
		stopErr := network.Stop(context.WithoutCancel(ctx))
		err = errors.Join(err, stopErr)
		measured.stopSeconds = time.Since(begin).Seconds()
	}()

	infos, err := network.Nodes(ctx)
	if err != nil {
		return measured, err
	}
	for _, info := range infos {
		mib := float64(info.PSSBytes) / (1 << 20)
		measured.idleMiB += mib / float64(nodes)
	}

	// The interval is long enough for the network to be quiet again before the next message.
	interval := 10*time.Millisecond + time.Duration(nodes)*time.Millisecond/2
	messagesInHalfSecond := int(500 * time.Millisecond / interval)
	plan := load.Plan{
		Messages: cmp.Or(b.messages, max(5, messagesInHalfSecond)),
		Size:     textSize,
		Rate:     1 / interval.Seconds(),
		From:     run%nodes + 1,
		Timeout:  arrivalTimeout,
	}
	result, err := load.Run(ctx, network, plan, printNote)
	measured.lastNodeMS = orNaN(result.LatencyMS.P50)
	return measured, err
}
