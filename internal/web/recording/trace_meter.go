package recording

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/measure/detection"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/study/experiment"
	"gossip/internal/study/report"
	"gossip/topology"
)

// traceMeter passes the records of a trace to the meter of the simulator, for a recording that has no report: that of
// a trace file, or of a run that is cut. It gives no verdict, because a trace lacks the pauses and the ends of faults.
type traceMeter struct {
	meter detection.Meter
	cfg   runspec.Config // the run, whose Faults are the crashes and the restarts so far

	isCrashed map[int]bool // whether each node is down after a crash, by node ID
}

func newTraceMeter(protocol *gossip.Protocol, graph *topology.Graph) *traceMeter {
	cfg := runspec.Config{Protocol: protocol, Graph: graph, Request: measure.Request{Listings: true}}
	return &traceMeter{meter: detection.NewMeter(cfg), cfg: cfg, isCrashed: make(map[int]bool)}
}

func (t *traceMeter) add(record *trace.ParsedRecord) {
	id := int(record.Node)
	switch record.Kind {
	case trace.Crashed:
		t.isCrashed[id] = true
		t.addChange(fault.Change{At: record.At, Kind: fault.Down, Nodes: []int{id}})
	case trace.Restarted:
		if t.isCrashed[id] { // a trace is input, so it may restart any node
			t.isCrashed[id] = false
			t.addChange(fault.Change{At: record.At, Kind: fault.Up, Nodes: []int{id}})
		}
	case trace.Absent:
		t.meter.Crashed(record.At, id) // the node is no part of a majority until it joins
	case trace.Joined:
		t.meter.Restarted(record.At, id)
	case trace.MemberChanged:
		t.meter.Noticed(detection.Opinion{
			At:     record.At,
			Node:   id,
			Member: int(record.Peer),
			State:  stateNamed(record.State),
			IsTold: record.Cause == gossip.Told.String(),
		})
	}
}

func (t *traceMeter) addChange(change fault.Change) {
	t.meter.Apply(&change)
	t.cfg.Faults = append(t.cfg.Faults, change)
}

// findings returns the results at the end of the trace. round is 0 if the run has no rounds.
func (t *traceMeter) findings(end, round time.Duration) *findings {
	f := new(findings)
	membership := t.cfg.Protocol.Membership()
	if membership.IsAdded { // a user's membership reports no opinions
		return f
	}

	clock := resultClock{round}
	var run experiment.Run
	t.meter.SetMetrics(&run.Result, func(ns float64) float64 { return ns / float64(clock.unit()) })
	f.FalseSuspicions, _ = run.Value("false_suspicions")

	for _, name := range []string{"detect_first", "detect_dead", "detect_last", "false_suspicions", "false_positives"} {
		m, _ := measure.LookupMetric(name)
		if metric := newFinding(m, &run.Result); metric.Value != nil {
			f.Metrics = append(f.Metrics, metric)
		}
	}

	if membership.FullView {
		t.meter.SetListings(&run.Result, end, clock.unit())
		f.Timeline = newTimeline(report.NewMemberTimeline(run, t.cfg, clock.unit()), nil, run.PoolDeaths, clock)
	}
	return f
}

// stateNamed returns the state that has a name in a trace, or Alive if none has.
func stateNamed(name string) gossip.MemberState {
	for _, state := range []gossip.MemberState{gossip.Suspect, gossip.Dead, gossip.Left} {
		if state.String() == name {
			return state
		}
	}
	return gossip.Alive
}
