package recording

import (
	"context"
	"net/url"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/internal/web/form"
)

// maxWait is the longest estimated time that simulating a membership may take while the page waits.
const maxWait = 2 * time.Minute

// A Recorder makes runs and records them. The zero value can simulate but not start processes, and does not limit
// memory.
type Recorder struct {
	// Memory returns the number of bytes that are available for a run.
	Memory func() int64
	// RunProcesses makes a run in real processes.
	RunProcesses func(context.Context, *experiment.Design) (*Recording, error)
}

// Run makes a run and records it. side has the flags of gossip simulate by name; see form.Sides.
func (r Recorder) Run(ctx context.Context, side url.Values) (*Recording, error) {
	design, err := r.design(side)
	if err != nil {
		return nil, err
	}

	run := Simulate
	if form.UsesProcesses(side) {
		run = r.RunProcesses
	}
	if run == nil {
		return nil, problem.Usagef("real processes are not available here").WithHint("use the simulator")
	}

	recording, err := run(ctx, design)
	if err != nil {
		return nil, err
	}
	return recording, checkShowable(recording, design.Points[0].Setup)
}

// design checks the settings of a run, and refuses one that would take too long or need too much memory.
func (r Recorder) design(side url.Values) (*experiment.Design, error) {
	design, err := form.Design(side)
	if err != nil {
		return nil, err
	}

	wait := design.PairTime() // 0 unless the time of the run grows with the square of the number of nodes
	if wait > maxWait && !form.UsesProcesses(side) {
		return nil, problem.Usagef("simulating this membership with so many nodes would take about %.0f minutes",
			wait.Minutes()).WithHint("choose fewer nodes or another membership, or use gossip simulate")
	}
	if r.Memory != nil {
		err = design.Fit(r.Memory())
	}
	return design, err
}

// checkShowable refuses a recording that has nothing for the page to show.
func checkShowable(r *Recording, setup *scenario.Setup) error {
	if len(r.Messages) > 0 || r.Estimates != nil {
		return nil
	}

	noMessages := form.NothingToShow(setup.Protocol.Info().Learns())
	switch {
	case setup.Protocol.Info().Learns():
		return noMessages.WithHint("choose another protocol; see gossip help protocols")
	case r.Members != nil: // the page shows the membership instead
		return nil
	case setup.Load.Count == 0 && len(setup.Writes) == 0:
		return noMessages.WithHint("publish a message, or choose a membership to watch")
	}
	return noMessages.WithHint("no node accepted one; start the faults later")
}
