package experiment

import (
	"context"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// Design is a sweep together with the number of its runs, their estimated cost, and the way to make them.
type Design struct {
	*scenario.Sweep
	Runs    int // of each point
	Workers int // runs at the same time, see Fit; 0: one for each processor

	// Make makes a run, or several with the same seed. Several goroutines call it at once.
	Make func(context.Context, *sim.Worker, sim.Config) (Run, error)

	memory  int64         // estimated bytes of the largest run
	runTime time.Duration // estimate for the longest run
}

// NewDesign plans the runs of a sweep in the simulator.
func NewDesign(sweep *scenario.Sweep) (*Design, error) {
	d := &Design{Sweep: sweep}
	d.Make = d.simulate
	for _, p := range d.Points {
		memory, runTime := d.estimate(p)
		d.memory, d.runTime = max(d.memory, memory), max(d.runTime, runTime)
	}
	return d, d.setRuns()
}

// ParseDesign makes the design of the arguments of gossip simulate.
func ParseDesign(words ...string) (*Design, error) {
	sweep, err := scenario.Parse(words...)
	if err != nil {
		return nil, err
	}
	return NewDesign(sweep)
}

// estimate returns the bytes and the time that one run of a point needs.
func (d *Design) estimate(p scenario.Point) (int64, time.Duration) {
	s, edges := p.Setup, p.Edges
	memory, runTime := estimateMembership(s)
	if s.Protocol.HasMembership() {
		edges = min(edges, 3*float64(s.Topology.N)) // messages take the links of the membership
	}
	runTime += estimateTime(s.Protocol, s.Topology.N, edges, s.Load.Count, s.Load.Relays)
	runTime += time.Duration(topicLists(s, edges)*float64(timePerTopicList)) + estimateDigests(s)
	runTime += estimateCompression(s)
	if p.Learns() {
		forModels, toTrain := estimateLearning(s, d.Scenario.Data.Size, edges)
		memory, runTime = memory+forModels, runTime+toTrain
	}
	return memory + estimateMemory(s, s.Topology.N, edges), runTime
}

// setRuns chooses the number of runs, unless it was given. The slowest point decides.
func (d *Design) setRuns() error {
	if d.Runs = d.Scenario.Runs; d.Runs == 0 {
		d.Runs = defaultRuns(d.runTime)
	}
	if total := float64(d.Runs) * float64(len(d.Points)); total > scenario.MaxRuns {
		return problem.Usagef("the sweep has %s runs (%s per point, %s points); the maximum is %s",
			text.Fixed(total, 0), text.Thousands(d.Runs), text.Thousands(len(d.Points)),
			text.Thousands(scenario.MaxRuns)).
			WithHint("use a smaller --runs, or sweep over fewer values")
	}
	return nil
}
