package realrun

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gossip/internal/experiment"
	"gossip/internal/fault"
	"gossip/internal/observe"
	"gossip/internal/problem"
	"gossip/internal/sim"
	"gossip/topology"
)

// Prepare lets an experiment run in real processes, one run after the other. Without --runs there is one
// run of each point. It refuses what real processes cannot do.
func Prepare(d *experiment.Design, runsGiven bool, o NodeOptions) error {
	for _, p := range d.Points {
		s := p.Setup
		info, links := s.Protocol.Info(), s.Network
		links.Latency, links.Between, links.Loss = fault.Latency{}, fault.Latency{}, 0
		what := ""
		switch {
		case s.Rounds.Synchronous:
			what = "synchronous rounds"
		case links != (sim.Network{}):
			what = "--datagrams, --duplicate, --bandwidth or --latency-per link"
		case info.Aggregates() && (len(s.Faults) > 0 || s.Values.Uniform || s.Values.Listed != nil):
			what = "--fault or --values with an aggregation protocol"
		case len(s.Writes) > 0:
			what = "--write; use gossip set on a running network instead"
		case s.Settle != nil:
			what = "--settle; the run starts as soon as the nodes have joined"
		case s.Load.Warmup > 0:
			what = "--warmup"
		default:
			continue
		}
		return problem.Usagef("real processes do not support %s", what).
			WithHint("remove the setting, or use the simulator: gossip simulate --scenario FILE")
	}
	if d.Workers = 1; !runsGiven {
		d.Runs = 1
	}
	d.Make = func(ctx context.Context, _ *sim.Worker, cfg sim.Config) (experiment.Run, error) {
		real, err := newProcesses(cfg, o).run(ctx)
		return experiment.Run{Result: real.Result}, err
	}
	return nil
}

func newProcesses(cfg sim.Config, o NodeOptions) *processes {
	p := &processes{Config: cfg, options: o, timeout: cmp.Or(cfg.Until, 30*time.Second)}
	if cfg.Zones != nil { // a network finds the zones of its nodes from these two numbers
		p.spec = topology.Spec{Kind: topology.Zones, N: len(cfg.Zones),
			Values: map[string]float64{"zones": float64(slices.Max(cfg.Zones) + 1)}}
	}
	return p
}

// Trace makes one run of an experiment in real processes. It returns what was run, and how each
// message spread.
func Trace(ctx context.Context, d *experiment.Design, o NodeOptions) (made sim.Config,
	messages []observe.Traced, err error) {
	if err := Prepare(d, false, o); err != nil {
		return made, nil, err
	}
	d.Make = func(ctx context.Context, _ *sim.Worker, cfg sim.Config) (experiment.Run, error) {
		real, err := newProcesses(cfg, o).run(ctx)
		made, messages = cfg, real.messages
		return experiment.Run{Result: real.Result}, err
	}
	if _, err = d.Run(ctx, nil); err == nil {
		err = ctx.Err()
	}
	return made, messages, err
}
