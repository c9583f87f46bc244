package experiment

import (
	"context"
	"fmt"
	"io"
	"runtime"

	"golang.org/x/sync/errgroup"

	"gossip/internal/base/parallel"
	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
)

// Run is the result of one run.
type Run struct {
	Number int    // from 0
	Hash   string // of its trace, with --trace-hash
	sim.Result
	Measured map[string]float64 // by name, beside the metrics
}

// Value returns the measured value or metric of that name.
func (r *Run) Value(name string) (float64, bool) {
	if value, ok := r.Measured[name]; ok {
		return value, true
	}
	return r.Result.Value(name)
}

// MakeRuns returns all runs, ordered by point. If ctx ends first, the unfinished ones are nil, and there is no error.
func (d *Design) MakeRuns(ctx context.Context, progress Progress) ([]*Run, error) {
	return d.makeRuns(ctx, Shard{1, 1}.indexes(d), progress)
}

// makeRuns makes the runs with these indexes, or those that it can before ctx ends.
func (d *Design) makeRuns(ctx context.Context, indexes []int, progress Progress) ([]*Run, error) {
	workers := d.Workers
	if workers == 0 {
		workers = runtime.GOMAXPROCS(0)
	}
	made := make([]*Run, len(d.Points)*d.Runs) // ordered by point; nil: not finished
	todo := make(chan int, len(indexes))
	for _, i := range indexes {
		todo <- i
	}
	close(todo)
	m := meter{progress: progress, total: len(indexes)}
	for range min(workers, len(indexes)) {
		m.workers = append(m.workers, sim.NewWorker())
	}
	defer Periodically(func() { m.report(0) })()
	working, inner := errgroup.WithContext(ctx)
	for _, worker := range m.workers {
		working.Go(func() error {
			for i := range todo {
				run, err := d.run(inner, worker, i/d.Runs, i%d.Runs)
				if inner.Err() != nil {
					break // the run may be incomplete
				}
				if err != nil {
					return err
				}
				made[i] = &run
				worker.SetProgress(0)
				m.report(1)
			}
			return nil
		})
	}
	if err := working.Wait(); err != nil && ctx.Err() == nil {
		return nil, err
	}
	return made, nil
}

func (d *Design) run(ctx context.Context, worker *sim.Worker, point, number int) (run Run, err error) {
	seed := RunSeed(d.Scenario.Seed.Value, number)
	cfg, err := parallel.Interruptible(ctx, func() (sim.Config, error) { // large graphs and texts take seconds
		return d.Points[point].Setup.Config(seed)
	})
	if err != nil {
		return run, fmt.Errorf("set up run %d (seed %d): %w", number+1, seed, err)
	}
	if run, err = d.Make(ctx, worker, cfg); err != nil {
		return run, fmt.Errorf("run %d (seed %d): %w", number+1, seed, err)
	}
	run.Number = number
	return run, nil
}

// simulate makes a run, and with --trace-hash a hash of its trace.
func (d *Design) simulate(ctx context.Context, worker *sim.Worker, cfg sim.Config) (run Run, err error) {
	if !d.Scenario.IsOn("trace-hash") {
		run.Result, err = worker.Run(ctx, cfg)
		return run, err
	}
	hasher := sim.NewHasher(cfg)
	cfg.Observer = hasher
	run.Result, err = worker.Run(ctx, cfg)
	run.Hash = hasher.Hex()
	return run, err
}

// DefaultSeed is the default seed of advise and reproduce. It is fixed, so that users get the figures of the
// documentation.
const DefaultSeed = 1

// RunSeed returns the seed of a run, counted from 0. Run 0 has the seed of the experiment, so that other
// commands can repeat it.
func RunSeed(seed uint64, run int) uint64 {
	if run == 0 {
		return seed
	}
	return gossip.Scramble(gossip.Scramble(seed) + uint64(run))
}

// Inspector gets each record of a traced run. During the call it may read the nodes of the worker, for state
// that no record has.
type Inspector func(trace.Record, *sim.Worker)

// Trace sets up the first run. The returned function makes the run and writes its trace.
func (d *Design) Trace(inspectors ...Inspector) (write func(context.Context, io.Writer) error, err error) {
	setup := d.Points[0].Setup
	cfg, err := setup.Config(d.Scenario.Seed.Value)
	if err != nil {
		return nil, err
	}
	return func(ctx context.Context, out io.Writer) error {
		writer, err := trace.NewWriter(out, sim.NewTraceHeader(cfg, setup.Topology))
		if err != nil {
			return err
		}
		worker := sim.NewWorker()
		cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
			writer.Observe(r)
			for _, inspect := range inspectors {
				inspect(r, worker)
			}
		})
		result, err := worker.Run(ctx, cfg)
		if err != nil {
			return err
		}
		return writer.End(result.End)
	}, nil
}
