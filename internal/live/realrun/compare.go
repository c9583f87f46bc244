package realrun

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// Comparison says what real processes and the simulator both do.
type Comparison struct {
	// Setup has a seed in its topology, and only permanent Byzantine faults. If its links have no latency, Run sets
	// the one that it measures.
	scenario.Setup
	Graph   *topology.Graph
	Timeout time.Duration // to reach all nodes, and until the network is quiet
	Patient bool          // Timeout does not count the time in which nodes have messages pending
	Options NodeOptions

	latencyFrom string // says where the latency of the simulator is from

	byzantine, subscribers []int // as drawn

	crashSettle *time.Duration // the warm-up of the simulated runs with a crash; nil means the default
}

// Run starts real processes, then makes many simulated runs, and compares their metrics.
func (c *Comparison) Run(ctx context.Context) (Compared, error) {
	p := processes{
		Config: sim.Config{Graph: c.Graph, Protocol: c.Protocol, Network: c.Links, Error: meanTolerance},
		spec:   c.Topology, inTurn: true, timeout: c.Timeout, isPatient: c.Patient, options: c.Options,
	}
	p.Zones, p.Signed, p.Compress = topology.ZonesOf(c.Topology, c.Graph), c.Node.Signed, c.Node.Compress
	if c.Protocol.Info().Learns() {
		p.Data, p.Seed, p.Until = c.Data, c.Topology.Seed, comparedCycles*sim.RoundLength(c.Protocol)
	}
	if !c.Protocol.Info().Aggregates() {
		if err := c.drawWorkload(&p.Config); err != nil {
			return Compared{}, err
		}
	}
	real, err := p.run(ctx)
	if err != nil {
		return Compared{}, err
	}
	var measured time.Duration
	c.latencyFrom = "--latency, on both sides"
	if c.Links.Table != nil {
		c.latencyFrom = "where the table has no time"
	}
	if c.Links.Latency == (link.Latency{}) && c.Links.Table == nil {
		slices.Sort(real.roundTrips)
		measured = real.roundTrips[len(real.roundTrips)/2] / 2
		c.Links.Latency = link.Exponential(measured)
		c.latencyFrom = "half the median round trip to the real nodes"
	}
	cfg := p.Config
	cfg.Network = c.Links
	if c.Protocol.DependsOnWarmup() {
		cfg.Settle, c.crashSettle = new(time.Duration), &real.ageAtCrash // as young as the real network
	}
	for i, m := range real.messages { // the simulator gets them at the same times
		cfg.Messages[i].At = time.Duration(m.AcceptedNS - real.messages[0].AcceptedNS)
		if i > 0 { // the clocks of two processes may differ a little
			cfg.Messages[i].At = max(cfg.Messages[i].At, cfg.Messages[i-1].At)
		}
	}
	report, err := c.compare(ctx, cfg, real.Result)
	if err == nil {
		err = report.addSingleRun(ctx, cfg, real, measured)
	}
	return report, err
}

// drawWorkload sets the messages and the faults. All runs have the same Byzantine nodes and subscribers.
func (c *Comparison) drawWorkload(cfg *sim.Config) error {
	c.Load.From = "all"
	cfg.Seed = c.Topology.Seed
	if err := c.SetWorkload(cfg); err != nil {
		return err
	}
	c.byzantine, c.subscribers = cfg.Byzantine(), cfg.Subscribers
	return nil
}

// compare compares the real metrics with those of the simulator. If the real nodes did not converge, the
// report has no metrics.
func (c *Comparison) compare(ctx context.Context, cfg sim.Config, real sim.Result) (Compared, error) {
	hasAgreed := c.Protocol.Info().Statistic == gossip.Median && real.End != trace.Expired
	if worst, _ := real.Value("relative_error"); worst > meanTolerance && !hasAgreed {
		r := newCompared(c, sim.Result{}, nil, nil)
		r.Agree, r.Metrics = false, []comparedMetric{}
		r.unconverged = &problem.Error{Kind: problem.Missed,
			Text: fmt.Sprintf("the real nodes did not converge within %v: the maximum relative error is %g",
				c.Timeout, worst),
			Hint: "give them more time with --timeout"}
		return r, nil
	}
	simulated, err := c.simulate(ctx, cfg)
	if err != nil {
		return Compared{}, err
	}
	irregular, err := c.simulate(ctx, withIrregularLatency(cfg))
	return newCompared(c, real, simulated, irregular), err
}

// schedulingDelay is the mean time for which a process may wait for a CPU on a busy machine.
const schedulingDelay = 20 * time.Millisecond

// withIrregularLatency returns a run whose packets overtake each other and the protocol's timers, as they can
// between real processes.
func withIrregularLatency(cfg sim.Config) sim.Config {
	n := cfg.Network
	usual := link.Settings{Latency: n.Latency, Between: n.Between, Table: n.Table, Jitter: n.Jitter,
		Processing: n.Processing}
	cfg.Network.Latency = link.Exponential(max(usual.LongestLatency(), schedulingDelay))
	cfg.Network.Between, cfg.Network.Table = link.Latency{}, nil
	return cfg
}

// simulatedRuns is how often the simulator repeats a comparison, to say how much its results vary.
const simulatedRuns = 100

// simulate repeats in the simulator what the real network did. It returns the metrics of all runs by name,
// ascending.
func (c *Comparison) simulate(ctx context.Context, cfg sim.Config) (map[string][]float64, error) {
	all := make(map[string][]float64)
	for worker, run := sim.NewWorker(), 0; run < simulatedRuns; run++ {
		cfg.Seed = experiment.RunSeed(c.Topology.Seed, run)
		result, err := worker.Run(ctx, cfg)
		if err != nil {
			return nil, err
		}
		if err := c.addDetection(ctx, worker, cfg, &result); err != nil {
			return nil, err
		}
		for m, value := range result.Values {
			all[m.Name] = append(all[m.Name], value)
		}
	}
	for _, values := range all {
		slices.Sort(values)
	}
	return all, nil
}

// addDetection adds the metrics of a second run, with the crash that real processes get after their messages.
func (c *Comparison) addDetection(ctx context.Context, worker *sim.Worker, cfg sim.Config, r *sim.Result) error {
	if cfg.Faults, cfg.Messages = crashToDetect(cfg), nil; cfg.Faults == nil {
		return nil
	}
	cfg.Settle = c.crashSettle
	crashed, err := worker.Run(ctx, cfg)
	for m, value := range crashed.Values {
		if isOfDetection(m.Name) {
			r.Set(m.Name, value)
		}
	}
	return err
}
