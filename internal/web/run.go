package web

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/live/realrun"
	"gossip/internal/model/fault"
	"gossip/internal/real/proc"
	"gossip/internal/study/experiment"
	"gossip/internal/web/form"
)

// maxWait is the longest that a membership may keep the page waiting for a simulation.
const maxWait = 2 * time.Minute

// run makes the run that the settings of the page describe. They are flags of gossip simulate, by name.
func (o Options) run(r *http.Request) (*Recording, error) {
	if err := r.ParseForm(); err != nil {
		return nil, problem.Usagef("invalid settings in the request: %v", err)
	}
	useProcesses := form.UsesProcesses(r.PostForm)
	design, err := form.Design(r.PostForm)
	if err != nil {
		return nil, err
	}
	if wait := design.PairTime(); wait > maxWait && !useProcesses {
		return nil, problem.Usagef("simulating this membership with so many nodes would take about %.0f minutes",
			wait.Minutes()).WithHint("choose fewer nodes or another membership, or use gossip simulate")
	}
	if err := design.Fit(proc.LimitHeap()); err != nil {
		return nil, err
	}
	var recording *Recording
	if useProcesses {
		recording, err = runProcesses(r.Context(), design,
			realrun.NodeOptions{Program: o.StateDir.Executable, Open: o.OpenNodes})
	} else {
		recording, err = simulate(r.Context(), design)
	}
	if err != nil {
		return nil, err
	}
	return recording, checkShowable(recording, design.Points[0].Setup)
}

// checkShowable refuses a recording in which nothing happens that the page shows.
func checkShowable(r *Recording, setup *experiment.Setup) error {
	err := problem.Usagef("the web UI shows how messages spread, but this run has no messages")
	switch {
	case len(r.Messages) > 0:
		return nil
	case !setup.Protocol.Info().SpreadsMessages():
		return err.WithHint("choose another protocol; see gossip help protocols")
	case r.Members != nil:
		return nil
	case setup.Load.Count == 0 && len(setup.Writes) == 0:
		return err.WithHint("publish a message, or choose a membership to watch")
	}
	return err.WithHint("no node accepted one; start the faults later")
}

// runProcesses makes the same run in real processes, and records what they report.
func runProcesses(ctx context.Context, design *experiment.Design, o realrun.NodeOptions) (*Recording, error) {
	if setup := design.Points[0].Setup; setup.Load.Count == 0 && len(setup.Writes) == 0 &&
		setup.Protocol.Info().SpreadsMessages() {
		return nil, problem.Usagef("real processes record only how messages spread, but messages is 0").
			WithHint("publish a message, or use the simulator")
	}
	cfg, messages, err := realrun.Trace(ctx, design, o)
	if err != nil {
		return nil, err
	}
	if len(messages) == 0 {
		return nil, problem.Usagef("no node accepted the message").WithHint("start the faults later")
	}
	r := &Recording{Title: "real processes", Protocol: cfg.Protocol.Info().Name, IsReal: true}
	r.addNotes(slices.Concat(design.PresetNotes, design.ParamNotes, design.CompressionNotes(), design.ModelNotes)...)
	if cfg.Protocol.HasMembership() {
		r.addNotes("they record how messages spread, but no probes or suspicions")
	}
	spec := design.Points[0].Setup.Topology
	spec.Seed = cfg.Seed
	r.setGraph(cfg.Graph, spec)
	r.setMembership(cfg.Protocol)
	r.setAudience(cfg.Byzantine(), cfg.Subscribers)
	r.addConducts(cfg.Faults, cfg.Graph.Len(), cfg.Messages[0].At)
	r.addRealPartitions(cfg.Faults, cfg.Messages[0].At)
	r.addTraced(messages, 0, cfg.Network.LongestLatency())
	for _, c := range cfg.Faults {
		if c.Kind == fault.Down || c.Kind == fault.Up {
			at := max(c.At-cfg.Messages[0].At, 0).Microseconds()
			for _, id := range c.Nodes {
				r.Changes.add(id-1, -1, at, c.Kind == fault.Up)
			}
			r.End = max(r.End, at)
		}
	}
	return r, nil
}

// listFlags returns all settings, for the dialog with them.
func listFlags(*http.Request) (flags []map[string]string, _ error) {
	set := pflag.NewFlagSet("", pflag.ContinueOnError)
	experiment.NewScenario(set)
	set.VisitAll(func(f *pflag.Flag) {
		_, usage := pflag.UnquoteUsage(f)
		flags = append(flags, map[string]string{"name": f.Name, "usage": usage, "value": f.DefValue})
	})
	return flags, nil
}
