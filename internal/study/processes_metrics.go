package study

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"gossip/internal/experiment"
	"gossip/internal/fault"
	"gossip/internal/observe"
	"gossip/internal/problem"
	"gossip/internal/sim"
	"gossip/internal/wire"
	"gossip/topology"
)

// UseProcesses lets an experiment run in real processes, one run after the other. Without --runs there is one
// run of each point. It refuses what real processes cannot do.
func UseProcesses(d *experiment.Design, runsGiven bool, o NodeOptions) error {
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
		case info.Aggregates && (len(s.Faults) > 0 || s.Values.Uniform || s.Values.Listed != nil):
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

// TraceProcesses makes one run of an experiment in real processes. It returns what was run, and how each
// message spread.
func TraceProcesses(ctx context.Context, d *experiment.Design, o NodeOptions) (made sim.Config,
	messages []observe.Traced, err error) {
	if err := UseProcesses(d, false, o); err != nil {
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

// setSpread computes the metrics of the simulator from what the nodes report about the messages.
func (o *outcome) setSpread() {
	sums := make(map[string]float64)
	having := make(map[string]int) // messages that have a metric
	add := func(name string, value float64) {
		sums[name] += value
		having[name]++
	}
	copies, byPeer, reached, hops := 0, 0, 0, 0
	for _, m := range o.messages {
		add("coverage", m.Coverage)
		add("residue", 1-m.Coverage)
		for _, milestone := range m.Milestones {
			add("t_"+strconv.Itoa(milestone.Percent), milestone.At().Seconds())
		}
		if m.Reached > 0 {
			add("t_last", m.Deliveries[m.Reached-1].At().Seconds())
		}
		var delays time.Duration
		relayed := 0
		for _, d := range m.Deliveries {
			if d.Hop > 0 {
				relayed++
				delays += d.At()
			}
		}
		add("t_avg", delays.Seconds()/float64(relayed)) // NaN if none was relayed: Set ignores that
		for hop, nodes := range m.Hops {
			if hop == len(o.Hops) {
				o.Hops = append(o.Hops, 0)
			}
			o.Hops[hop] += nodes
			hops += hop * nodes
		}
		copies, byPeer, reached = copies+m.Relays, byPeer+relayed, reached+m.Reached
	}
	messages := len(o.messages)
	for name, n := range having {
		if n == messages {
			o.Set(name, sums[name]/float64(n))
		}
	}
	o.Set("accepted", float64(messages))
	if reached > 0 {
		o.Set("ldh", float64(len(o.Hops)-1))
		o.Set("mean_hop", float64(hops)/float64(reached))
		o.Set("duplicates", float64(copies-byPeer)/float64(messages*o.messages[0].Nodes))
	}
	o.Set("rmr", float64(copies)/float64(byPeer)-1)
}

// setTraffic sets the metrics of what n nodes sent between two moments.
func (o *outcome) setTraffic(before, after wire.Traffic, n int) {
	relays, control := after.RelaysSent-before.RelaysSent, after.ControlSent-before.ControlSent
	controlBytes := after.ControlBytesSent - before.ControlBytesSent
	o.Set("payload_messages", float64(relays))
	o.Set("control_messages", float64(control))
	o.Set("messages", float64(relays+control))
	o.Set("payload_bytes", float64(after.BytesSent-before.BytesSent-controlBytes))
	o.Set("control_bytes", float64(controlBytes))
	o.Set("traffic", float64(relays)/float64(len(o.messages)*n))
}
