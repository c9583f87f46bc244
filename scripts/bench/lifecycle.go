package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/load"
)

// A lifecycle has the figures of one run of the first table.
type lifecycle struct {
	startSeconds     float64 // until all links are up
	listenersSeconds float64 // until as many processes of scripts/bench/listener listen
	stopSeconds      float64
	idleMiB          float64 // the PSS of an idle node
	lastNodeMS       float64 // the median time from the acceptance of a message to its arrival at the last node
}

// startRatio returns the time to start the network as a multiple of the baseline's in the same run.
func (l lifecycle) startRatio() float64 { return l.startSeconds / l.listenersSeconds }

// A lifecycleRow has all runs with networks of one size.
type lifecycleRow struct {
	nodes int
	runs  []lifecycle
}

// values returns one figure of each run.
func (r lifecycleRow) values(of func(lifecycle) float64) []float64 {
	var all []float64
	for _, run := range r.runs {
		all = append(all, of(run))
	}
	return all
}

// lifecycles measures and prints the first table.
func lifecycles(ctx context.Context, home cluster.StateDir, sizes []int, runs, messages int) error {
	rows, err := measureLifecycles(ctx, home, sizes, runs, messages)
	if err == nil {
		printLifecycles(rows, runs)
	}
	return err
}

// measureLifecycles returns a row for each size. In each run, the baseline and the network take turns.
func measureLifecycles(ctx context.Context, home cluster.StateDir,
	sizes []int, runs, messages int) (rows []lifecycleRow, err error) {
	dir, err := os.MkdirTemp("", "gossip-listener-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	listener, err := buildListener(ctx, dir)
	if err != nil {
		return nil, err
	}
	for _, n := range sizes {
		row := lifecycleRow{nodes: n}
		for run := range runs {
			baseline, err := timeListeners(ctx, listener, n)
			if err != nil {
				return nil, err
			}
			figures, err := measureLifecycle(ctx, home, n, run, messages)
			if err != nil {
				return nil, fmt.Errorf("%d nodes: %w", n, err)
			}
			figures.listenersSeconds = baseline.Seconds()
			row.runs = append(row.runs, figures)
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// measureLifecycle starts a network, measures it, and stops it.
func measureLifecycle(ctx context.Context, home cluster.StateDir,
	nodes, run, messages int) (figures lifecycle, err error) {
	g, err := random(nodes, uint64(run+1))
	if err != nil {
		return figures, err
	}
	begin := time.Now()
	network, err := startOurs(ctx, home, g, "flood")
	if err != nil {
		return figures, err
	}
	figures.startSeconds = time.Since(begin).Seconds()
	defer func() {
		begin := time.Now()
		err = errors.Join(err, network.Stop(context.WithoutCancel(ctx)))
		figures.stopSeconds = time.Since(begin).Seconds()
	}()
	infos, err := network.Nodes(ctx)
	if err != nil {
		return figures, err
	}
	for _, info := range infos {
		figures.idleMiB += float64(info.PSSBytes) / (1 << 20) / float64(nodes)
	}
	// The network is quiet again before the next message comes.
	rest := 10*time.Millisecond + time.Duration(nodes)*time.Millisecond/2
	result, err := load.Run(ctx, network, load.Plan{Messages: min(messages, 20_000/nodes), Size: textSize,
		Rate: 1 / rest.Seconds(), From: run%nodes + 1, Timeout: arrivalTimeout}, note)
	if err == nil && result.Complete > 0 {
		figures.lastNodeMS = *result.LatencyMS.P50
	}
	return figures, err
}

func printLifecycles(rows []lifecycleRow, runs int) {
	const line = "%6v  %-26s  %-26s  %-22s  %-26s  %-12s  %s\n"
	fmt.Printf(`%s, %d cores, random %d-regular, medians of %d runs (least to greatest).
The times to start and to stop leave out the gossip command itself. The baseline starts as many Go programs
that only listen.

`, runtime.Version(), runtime.NumCPU(), graphDegree, runs)
	fmt.Printf(line, "nodes", "start to ready", "baseline", "ratio", "stop", "PSS per node",
		"last node has the message after")
	for _, r := range rows {
		fmt.Printf(line, r.nodes,
			spread(r.values(func(l lifecycle) float64 { return l.startSeconds }), "s", 3),
			spread(r.values(func(l lifecycle) float64 { return l.listenersSeconds }), "s", 3),
			spread(r.values(lifecycle.startRatio), "x", 2),
			spread(r.values(func(l lifecycle) float64 { return l.stopSeconds }), "s", 3),
			fmt.Sprintf("%.2f MiB", quantile(r.values(func(l lifecycle) float64 { return l.idleMiB }), 0.5)),
			spread(r.values(func(l lifecycle) float64 { return l.lastNodeMS }), "ms", 2))
	}
}
