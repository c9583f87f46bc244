package recording

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// inspector reads state that a trace lacks from the nodes of a simulation.
type inspector interface {
	// inspect is called for each record, in the goroutine of the simulation.
	inspect(trace.Record, *sim.Worker)
	// addTo is called when the simulation has ended. That may be after the end of the recording.
	addTo(*Recording)
}

// newInspectors returns those that apply to a run.
func newInspectors(setup *scenario.Setup) []inspector {
	all := []inspector{newOverlayInspector(setup), newStateInspector(setup), newSuspicionInspector(setup),
		&faultInspector{round: roundOf(setup)}}
	return slices.DeleteFunc(all, func(each inspector) bool { return each == nil })
}

// roundOf returns the length of a round, or 0 if the run has no rounds.
func roundOf(setup *scenario.Setup) time.Duration {
	if setup.Rounds.Synchronous {
		return sim.RoundLength(setup.Protocol)
	}
	return 0
}

// unreadEvent is the last event, or has the Node 0. The record of an event comes before its node handles it, so an
// inspector reads the node at the next record.
type unreadEvent trace.Record

// advance passes the unread event to read, and takes its place with a record that is an event.
func (u *unreadEvent) advance(record trace.Record, read func(event trace.Record)) {
	u.flush(read)
	switch record.Kind {
	case trace.Sent, trace.Doubled, trace.Lost, trace.Delivered: // these follow an event, and change no node
	case trace.Crashed: // there is no node to read
	default:
		*u = unreadEvent(record)
	}
}

func (u *unreadEvent) flush(read func(event trace.Record)) {
	if u.Node != 0 {
		read(trace.Record(*u))
		u.Node = 0
	}
}

// Simulate makes a run and records its trace at the same time.
func Simulate(ctx context.Context, design *experiment.Design) (*Recording, error) {
	setup := design.Points[0].Setup
	inspectors := newInspectors(setup)
	var functions []experiment.Inspector
	for _, each := range inspectors {
		functions = append(functions, each.inspect)
	}
	write, err := design.Trace(functions...)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	out, in := io.Pipe()
	var running sync.WaitGroup
	running.Go(func() { in.CloseWithError(write(ctx, in)) })
	recording, err := ReadTrace(&boundedTrace{out, maxTraceBytes})
	cancel() // ends the run if it was not read to its end
	_ = out.Close()
	running.Wait()
	if err != nil {
		return nil, err
	}
	for _, each := range inspectors {
		each.addTo(recording)
	}
	recording.AddNotes(slices.Concat(design.NetworkNotes, design.PresetNotes, design.ParamNotes,
		design.CompressionNotes(), design.ModelNotes)...)
	if runs := design.Scenario.Runs; runs > 1 {
		recording.AddNotes(fmt.Sprintf("this is only the first of %d runs; gossip simulate makes them all", runs))
	}
	return recording, nil
}
