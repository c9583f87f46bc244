package realrun

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/live/observe"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/topology"
)

// Prepare lets an experiment run in real processes, one run after the other. Without --runs there is one
// run of each point. It refuses what real processes cannot do.
func Prepare(d *experiment.Design, runsGiven bool, o NodeOptions) error {
	for _, p := range d.Points {
		s := p.Setup
		info, links := s.Protocol.Info(), s.Links
		what := ""
		switch {
		case s.Rounds.Synchronous:
			what = "synchronous rounds"
		case links.Datagrams || links.Duplicate > 0 || links.Bandwidth > 0 || links.PerLink:
			what = "--datagrams, --duplicate, --bandwidth or --latency-per link"
		case info.Aggregates() && (len(s.Faults) > 0 || s.Values.Uniform || s.Values.Listed != nil):
			what = "--fault or --values with an aggregation protocol"
		case len(s.Writes) > 0:
			what = "--write; use gossip set on a running network instead"
		case s.Load.Warmup > 0:
			what = "--warmup"
		default:
			continue
		}
		return problem.Usagef("real processes do not support %s", what).
			WithHint("remove the setting, or use the simulator: gossip simulate --scenario FILE")
	}
	d.Notes = append(d.Notes, warmupNotes(d)...)
	isMemberTraffic := func(m sim.Metric) bool { return strings.HasPrefix(m.Name, "member_") }
	if slices.ContainsFunc(d.Scenario.Metrics, isMemberTraffic) {
		d.Notes = append(d.Notes, "only gossip simulate measures the metrics that begin with member_")
	}
	if d.Workers = 1; !runsGiven {
		d.Runs = 1
	}
	d.Make = func(ctx context.Context, _ *sim.Worker, cfg sim.Config) (experiment.Run, error) {
		p := newProcesses(cfg, o)
		p.detects = true
		real, err := p.run(ctx)
		return experiment.Run{Result: real.Result}, err
	}
	return nil
}

// warmupNotes says if the results will differ from those of the simulator, because real nodes get no warm-up.
func warmupNotes(d *experiment.Design) []string {
	for _, p := range d.Points {
		if protocol := p.Setup.Protocol; protocol.DependsOnWarmup() && p.Setup.Settle == nil {
			warmup := time.Duration(protocol.SettlePeriods()) * protocol.Period()
			return []string{fmt.Sprintf("membership %s detects crashes later in a network that has just "+
				"started; --settle %v waits as long as gossip simulate does", protocol.Membership().Name, warmup)}
		}
	}
	return nil
}

func newProcesses(cfg sim.Config, o NodeOptions) *processes {
	p := &processes{Config: cfg, options: o, timeout: cmp.Or(cfg.Until, 30*time.Second),
		isPatient: cfg.Until == 0}
	if cfg.Zones != nil { // a network finds the zones of its nodes from their sizes
		p.spec = topology.Spec{Kind: topology.Zones, N: len(cfg.Zones)}
		p.spec.ZoneSizes = make([]int, slices.Max(cfg.Zones)+1)
		for _, zone := range cfg.Zones {
			p.spec.ZoneSizes[zone]++
		}
	}
	return p
}

// subscriptions returns the topics of each node that has any.
func (p *processes) subscriptions() map[int][]string {
	topics := make(map[int][]string)
	for id := range p.Graph.IDs() {
		if p.Topic != "" && p.Subscribes(id) {
			topics[id] = []string{p.Topic}
		}
	}
	return topics
}

// LinkSettings returns the network model of a simulation as the settings of real links.
func LinkSettings(n sim.Network) []record.Fault {
	return []record.Fault{record.Latency(n.Latency), record.LatencyBetween(n.Between),
		record.LatencyTable(n.Table, n.Jitter), record.Processing(n.Processing), record.Upload(n.Uploads),
		record.Loss(n.Loss)}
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
	if _, err = d.MakeRuns(ctx, nil); err == nil {
		err = ctx.Err()
	}
	return made, messages, err
}
