package recording

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// inspector reads the nodes of a simulation, to get state that the trace lacks.
type inspector interface {
	// inspect is called for each record, in the goroutine of the simulation.
	inspect(trace.Record, *sim.Worker)
	// addTo is called when the simulation has ended. The simulation may have run past the end of the recording.
	addTo(*Recording)
}

// newInspectors returns the inspectors that apply to a run.
func newInspectors(setup *scenario.Setup) []inspector {
	all := []inspector{
		newOverlayInspector(setup),
		newStateInspector(setup),
		newEstimateInspector(setup),
		newSuspicionInspector(setup),
		&faultInspector{round: roundOf(setup)},
	}
	return slices.DeleteFunc(all, func(each inspector) bool { return each == nil })
}

// roundOf returns the length of a round, or 0 if the run has no rounds.
func roundOf(setup *scenario.Setup) time.Duration {
	if setup.Rounds.Synchronous {
		return setup.Protocol.RoundLength()
	}
	return 0
}

// unreadEvent lets an inspector read a node after the node has handled an event. An event is recorded before it is
// handled, so the inspector must keep the event until the next record, and read the node only then. Node is 0 if no
// event is waiting.
type unreadEvent trace.Record

// advance passes the unread event to read. Then, if record is an event, it becomes the unread event.
func (u *unreadEvent) advance(record trace.Record, read func(event trace.Record)) {
	u.flush(read)
	switch record.Kind {
	case trace.Sent, trace.Doubled, trace.Lost, trace.Delivered: // these follow an event, and change no node
	case trace.Crashed, trace.Absent: // there is no node to read
	default:
		*u = unreadEvent(record)
	}
}

// flush passes the unread event, if there is one, to read.
func (u *unreadEvent) flush(read func(event trace.Record)) {
	if u.Node != 0 {
		read(trace.Record(*u))
		u.Node = 0
	}
}

// Simulate makes the first run of a design, and records it.
func Simulate(ctx context.Context, design *experiment.Design) (*Recording, error) {
	charted := chartedMetrics(design)
	if len(charted) > 0 {
		if err := design.RequestCurves(charted); err != nil {
			return nil, err
		}
	}

	setup := design.Points[0].Setup
	setup.Request.Listings = setup.Protocol.Membership().FullView

	recording, result, err := recordTrace(ctx, design)
	if err != nil {
		return nil, err
	}
	recording.Observed = observedMetrics(setup.Request, &result.Result)

	series := result.Series
	if recording.IsCut && len(charted) > 0 {
		if series, err = seriesUntil(ctx, design, recording.cutAt); err != nil {
			return nil, err
		}
	}
	recording.addCurves(charted, series)

	if recording.IsCut { // such a run has no result
		recording.addDesignNotes(design.Notes)
		recording.noteOmissions(design)
		return recording, nil
	}

	recording.SetResult(design, result)
	if recording.Members != nil {
		if err := recording.addMemberFindings(design, result); err != nil {
			return nil, err
		}
	}
	recording.noteOmissions(design)
	return recording, nil
}

// recordTrace makes the first run of a design, and converts its trace to a recording while the run is in progress. The
// result is empty if the recording is cut.
func recordTrace(ctx context.Context, design *experiment.Design) (_ *Recording, result experiment.Run, _ error) {
	inspectors := newInspectors(design.Points[0].Setup)
	var functions []experiment.Inspector
	for _, each := range inspectors {
		functions = append(functions, each.inspect)
	}
	write, err := design.TraceWithResult(&result, functions...)
	if err != nil {
		return nil, result, err
	}

	// The simulation writes its trace into a pipe, from which this goroutine reads it.
	ctx, cancel := context.WithCancel(ctx)
	traceReader, traceWriter := io.Pipe()
	var running sync.WaitGroup
	running.Go(func() {
		err := write(ctx, traceWriter)
		traceWriter.CloseWithError(err)
	})

	recording, err := ReadTrace(&boundedTrace{Reader: traceReader, left: maxTraceBytes})
	cancel() // ends the run if its trace was not read to the end
	_ = traceReader.Close()
	running.Wait()
	if err != nil {
		return nil, result, err
	}

	for _, each := range inspectors {
		each.addTo(recording)
	}
	return recording, result, nil
}

// addDesignNotes adds the notes that gossip simulate would print. Call it after SetGraph and PlaceInCities.
func (r *Recording) addDesignNotes(notes note.List) {
	notes = notes.Without(note.Graph) // SetGraph has added that note
	if r.InCities {
		notes = notes.Without(note.Latency) // the map shows what the note on the cities says
	}
	r.AddNotes(notes.Strings()...)
}

// noteOmissions says which metrics and runs of a design the page does not show.
func (r *Recording) noteOmissions(design *experiment.Design) {
	r.AddNotes(unchartedNote(design))

	if runs := design.Scenario.Runs; runs > 1 {
		r.AddNotes(fmt.Sprintf("this is only the first of %d runs; gossip simulate makes them all", runs))
	}
}
