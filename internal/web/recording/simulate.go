package recording

import (
	"context"
	"io"
	"slices"
	"sync"

	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// inspector reads state that a trace lacks from the nodes of a simulation.
type inspector interface {
	// inspect is called for each record, in the goroutine of the simulation.
	inspect(sim.Record, *sim.Worker)
	// addTo is called when the simulation has ended. That may be after the end of the recording.
	addTo(*Recording)
}

// newInspectors returns those that apply to a run.
func newInspectors(setup *scenario.Setup) []inspector {
	all := []inspector{newOverlayInspector(setup), newSuspicionInspector(setup)}
	return slices.DeleteFunc(all, func(each inspector) bool { return each == nil })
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
	return recording, recording.addSimulatedPartitions(setup)
}
