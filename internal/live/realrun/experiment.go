package realrun

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/live/observe"
	"gossip/internal/model/runspec"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// PublishedAt is a key in experiment.Run.Measured. Its value is the time in seconds from the start of the faults to
// the first publication. Delivery times count from that publication. In the simulator, the two moments coincide.
const PublishedAt = "published_at"

// Prepare changes an experiment so that its runs take place in real processes, one after the other. runsGiven says
// that the user has passed --runs; otherwise each point gets one run. The scenario must have been parsed for
// settings.Run, which refuses what real processes cannot do.
func Prepare(d *experiment.Design, runsGiven bool, o NodeOptions) {
	d.Notes.AddTexts(note.General, warmupNotes(d)...)
	if d.AnyPoint(hasFaultAfterLimit) {
		d.Notes.Add(note.Warningf("a fault outlasts --until; gossip simulate would end the run there, " +
			"but real processes go through all faults"))
	}

	d.Workers = 1
	if !runsGiven {
		d.Runs = 1
	}

	d.Make = func(ctx context.Context, w *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
		began := time.Now()
		if length := cfg.PlannedLength(); length > 0 {
			reportProgress := func() { w.SetProgress(time.Since(began).Seconds() / length.Seconds()) }
			stopReporting := experiment.Periodically(reportProgress)
			defer stopReporting()
		}

		p := newProcesses(cfg, o)
		p.measuresDetection = true
		real, err := p.run(ctx)

		run := experiment.Run{Result: real.Result}
		if len(real.messages) > 0 {
			published := time.Unix(0, real.messages[0].AcceptedNS)
			run.Measured = map[string]float64{PublishedAt: published.Sub(p.faultsBegan).Seconds()}
		}
		return run, err
	}
}

// warmupNotes returns a note if the results will differ from the simulator's because real nodes get no warm-up.
func warmupNotes(d *experiment.Design) []string {
	for _, p := range d.Points {
		protocol := p.Setup.Protocol
		if protocol.DependsOnWarmup() && p.Setup.Settle == nil {
			warmup := time.Duration(protocol.SettlePeriods()) * protocol.Period()
			return []string{fmt.Sprintf("membership %s detects crashes later in a network that has just "+
				"started; --settle %v waits as long as gossip simulate does", protocol.Membership().Name, warmup)}
		}
	}
	return nil
}

// hasFaultAfterLimit reports whether a fault of a point begins or ends after the time limit of its runs.
func hasFaultAfterLimit(p scenario.Point) bool {
	limit := p.Setup.Until
	if limit == 0 || p.Learns() { // learning stops at its limit
		return false
	}

	line, _ := p.Setup.Faults.Timeline(p.Setup.Nodes, 0) // the plan has been validated
	return len(changesUntil(line, limit)) < len(line)
}

func newProcesses(cfg runspec.Config, o NodeOptions) *processes {
	p := &processes{
		Config:    cfg,
		options:   o,
		timeout:   cmp.Or(cfg.Until, 30*time.Second),
		isPatient: cfg.Until == 0,
	}

	if cfg.Zones != nil { // a real network derives the zone of each node from the sizes of the zones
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

// TracedRun is one run in real processes, with the traces of its messages.
type TracedRun struct {
	Config   runspec.Config
	Run      experiment.Run
	Messages []observe.Traced
}

// Trace makes one run of an experiment in real processes, as gossip run does, and keeps how each message spread.
func Trace(ctx context.Context, d *experiment.Design, o NodeOptions) (traced TracedRun, err error) {
	Prepare(d, false, o)
	// Replace the d.Make that Prepare has set with a function that keeps the configuration and the traces.
	d.Make = func(ctx context.Context, _ *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
		p := newProcesses(cfg, o)
		p.measuresDetection = true
		real, err := p.run(ctx)

		traced.Config = cfg
		traced.Messages = real.messages
		return experiment.Run{Result: real.Result}, err
	}

	runs, err := d.MakeRuns(ctx, nil)
	if err != nil {
		return traced, err
	}
	traced.Run = *runs[0]
	return traced, nil
}
