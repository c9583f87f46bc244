package ui

import (
	"context"

	"gossip/internal/base/problem"
	"gossip/internal/live/realrun"
	"gossip/internal/model/fault"
	"gossip/internal/model/netmodel"
	"gossip/internal/study/experiment"
	"gossip/internal/web/recording"
)

// runProcesses makes one run of an experiment in real processes, and records what they report.
func (o Options) runProcesses(ctx context.Context, design *experiment.Design) (*recording.Recording, error) {
	setup := design.Points[0].Setup
	if !setup.Protocol.Info().SpreadsMessages() {
		return nil, problem.Usagef("real processes record only how messages spread, but %s spreads none",
			setup.Protocol.Info().Name).WithHint("use the simulator, or watch such a network under Live network")
	}
	if setup.Load.Count == 0 && len(setup.Writes) == 0 {
		return nil, problem.Usagef("real processes record only how messages spread, but messages is 0").
			WithHint("publish a message, or use the simulator")
	}

	traced, err := realrun.Trace(ctx, design, realrun.NodeOptions{Program: o.StateDir.Executable, Open: o.OpenNodes})
	if err != nil {
		return nil, err
	}
	cfg, messages := traced.Config, traced.Messages
	if len(messages) == 0 {
		return nil, problem.Usagef("no node accepted the message").WithHint("start the faults later")
	}

	r := &recording.Recording{Title: "real processes", Protocol: cfg.Protocol.Info().Name}
	spec := design.Points[0].Setup.Topology
	spec.Seed = cfg.Seed
	r.SetGraph(cfg.Graph, spec)
	if netmodel.IsWorld(cfg.Network.Table) {
		r.PlaceInCities(cfg.Seed)
	}
	r.SetMembership(cfg.Protocol)
	r.SetAudience(cfg.Byzantine(), cfg.Subscribers)

	r.SetResult(design, traced.Run)
	if cfg.Protocol.HasMembership() {
		r.AddNotes("real processes record how messages spread, but no probes or suspicions")
	}

	start := cfg.Messages[0].At // time 0 of the recording
	r.AddConducts(cfg.Faults, cfg.Graph.Len(), start)
	r.AddRealPartitions(cfg.Faults, start)
	addTraced(r, messages, 0, cfg.Network.LongestLatency())

	for _, c := range cfg.Faults {
		if c.Kind.HasEffect(fault.ChangesLiveNodes) {
			isUp := c.Kind.HasEffect(fault.StartsNodes)
			at := max(c.At-start, 0).Microseconds()
			for _, id := range c.Nodes {
				r.Changes.Add(id-1, noNode, at, isUp) // the node with index id-1 goes down or up
			}
			r.End = max(r.End, at)
		}
	}
	return r, nil
}
