package experiment

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"

	"gossip/internal/base/parallel"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// Run is the result of one run.
type Run struct {
	Number int    // the number of the run within its point, from 0
	Hash   string // the hash of the run's trace, with --trace-hash
	measure.Result
	Measured map[string]float64 // further values that a custom Design.Make has measured, by name
	Origin   Origin

	MissesHubs bool // see scenario.Setup.MissesHubs
}

// Origin says how well connected the origin of a run is. It is the zero value unless one node publishes all messages.
type Origin struct {
	Degree     int     `json:"degree"`           // the number of the origin's neighbors in the graph
	MeanDegree float64 `json:"mean_degree"`      // the mean degree of the graph
	Upload     int64   `json:"upload,omitempty"` // the origin's upload in bytes per second; 0 means unlimited
}

// originOf returns the Origin of a run.
func originOf(cfg runspec.Config) Origin {
	hasOtherOrigin := func(m runspec.Message) bool { return m.Origin != cfg.Messages[0].Origin }
	if len(cfg.Messages) == 0 || slices.ContainsFunc(cfg.Messages, hasOtherOrigin) {
		return Origin{}
	}

	index := cfg.Messages[0].Origin - 1 // IDs begin at 1
	return Origin{
		Degree:     cfg.Graph.Degree(index),
		MeanDegree: 2 * float64(cfg.Graph.EdgeCount()) / float64(cfg.Graph.Len()),
		Upload:     cfg.Network.Uploads.Of(index),
	}
}

// Value returns the measured value or metric of that name.
func (r *Run) Value(name string) (float64, bool) {
	if value, ok := r.Measured[name]; ok {
		return value, true
	}
	return r.Result.Value(name)
}

// MakeRuns returns all runs, ordered by point. If ctx ends or a run fails, it returns that error together with the
// finished runs, and the other runs are nil.
func (d *Design) MakeRuns(ctx context.Context, progress Progress) ([]*Run, error) {
	all := Shard{Number: 1, Count: 1}
	return d.makeRuns(ctx, all.indexes(d), progress)
}

// MakeMoreRuns is like MakeRuns, but does not repeat the earlier runs. These must be all runs of a design that differs
// only in having fewer runs.
func (d *Design) MakeMoreRuns(ctx context.Context, earlier []Run, progress Progress) ([]*Run, error) {
	perPoint := len(earlier) / len(d.Points)
	isEarlier := func(index int) bool { return index%d.Runs < perPoint }
	all := Shard{Number: 1, Count: 1}
	missing := slices.DeleteFunc(all.indexes(d), isEarlier)

	made, err := d.makeRuns(ctx, missing, progress)
	for i := range earlier {
		point, number := i/perPoint, i%perPoint
		made[point*d.Runs+number] = &earlier[i]
	}
	return made, err
}

// makeRuns makes the runs with these indexes, or returns an error. In both cases, the result has an element for every
// run of the design, ordered by point. The element is nil if the run was not made.
func (d *Design) makeRuns(ctx context.Context, indexes []int, progress Progress) ([]*Run, error) {
	todo := make(chan int, len(indexes))
	for _, i := range indexes {
		todo <- i
	}
	close(todo)

	workers := d.Workers
	if workers == 0 {
		workers = runtime.GOMAXPROCS(0)
	}
	m := meter{progress: progress, total: len(indexes)}
	for range min(workers, len(indexes)) {
		m.workers = append(m.workers, sim.NewWorker())
	}
	stopReporting := Periodically(func() { m.report(0) })
	defer stopReporting()

	made := make([]*Run, len(d.Points)*d.Runs)
	group, groupCtx := errgroup.WithContext(ctx)
	for _, worker := range m.workers {
		group.Go(func() error {
			for i := range todo {
				point, number := i/d.Runs, i%d.Runs
				run, err := d.makeRun(groupCtx, worker, point, number)
				if groupCtx.Err() != nil {
					break // the run may be incomplete
				}
				if err != nil {
					return err
				}

				made[i] = &run
				worker.SetProgress(0) // otherwise the run would count as both done and running
				m.report(1)
			}
			return nil
		})
	}

	err := group.Wait()
	return made, cmp.Or(ctx.Err(), err)
}

// makeRun sets up and makes one run. point is the index of its point, and number is its Run.Number.
func (d *Design) makeRun(ctx context.Context, worker *sim.Worker, point, number int) (run Run, err error) {
	seed := RunSeed(d.Scenario.Seed.Value, number)

	// The setup must be interruptible too, because generating large graphs and texts takes seconds.
	cfg, err := parallel.Interruptible(ctx, func() (runspec.Config, error) {
		return d.Points[point].Setup.ForRun(number).Config(seed)
	})
	if err != nil {
		return run, fmt.Errorf("set up run %d (seed %d): %w", number+1, seed, err)
	}

	if run, err = d.Make(ctx, worker, cfg); err != nil {
		return run, fmt.Errorf("run %d (seed %d): %w", number+1, seed, err)
	}
	run.Number = number
	run.DropUnrequested(cfg.Request)
	addCircumstances(&run, d.Points[point].Setup, cfg)
	return run, nil
}

// addCircumstances adds what a driver does not know to a finished run: facts about its origin, hubs and faults.
func addCircumstances(run *Run, setup *scenario.Setup, cfg runspec.Config) {
	run.Origin = originOf(cfg)
	run.MissesHubs = setup.MissesHubs(cfg.Graph)

	// The simulator knows only the timeline, which omits the faults that select nothing.
	run.IdleFaults = setup.Faults.WhyIdle(cfg.Faults, sceneOf(cfg), run.IdleFaults)
}

// sceneOf describes the network of a run to its faults.
func sceneOf(cfg runspec.Config) fault.Scene {
	scene := fault.Scene{
		HasLatency:   cfg.Network.LongestLatency() > 0,
		HasDatagrams: cfg.Protocol.HasMembership() || cfg.Network.Datagrams,
	}
	if !cfg.Protocol.HasMembership() {
		scene.Peers = cfg.Graph.NeighborIDs
	}
	return scene
}

// simulate makes a run in the simulator. With --trace-hash, it also hashes the run's trace.
func (d *Design) simulate(ctx context.Context, worker *sim.Worker, cfg runspec.Config) (run Run, err error) {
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

// RunSeed returns the seed of the run with a number, counted from 0. Run 0 has the seed of the experiment itself, so
// that other commands can repeat that run.
func RunSeed(seed uint64, run int) uint64 {
	if run == 0 {
		return seed
	}
	return gossip.Scramble(gossip.Scramble(seed) + uint64(run))
}

// Inspector is called with each record of a traced run. During the call it may read the nodes of the worker, to see
// state that the records do not contain.
type Inspector func(trace.Record, *sim.Worker)

// Trace sets up the first run. The returned function makes the run and writes its trace.
func (d *Design) Trace(inspectors ...Inspector) (write func(context.Context, io.Writer) error, err error) {
	return d.TraceWithResult(new(Run), inspectors...)
}

// TraceWithResult is like Trace, but the returned function also stores the result of the run.
func (d *Design) TraceWithResult(run *Run, inspectors ...Inspector) (
	write func(context.Context, io.Writer) error, err error) {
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

		run.Result, err = worker.Run(ctx, cfg)
		if err != nil {
			return err
		}
		addCircumstances(run, setup, cfg)
		return writer.End(run.End)
	}, nil
}
