package experiment

import (
	"context"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/runspec"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// Design is a sweep together with the number of its runs, their estimated cost, and the way to make them.
type Design struct {
	*scenario.Sweep
	Runs    int // the number of runs per point
	Workers int // the number of concurrent runs, see Fit; 0 means one per processor

	Shard Shard // the shard whose rows Fit must count; the zero value means all runs

	// Make makes one run, which may consist of several simulations with the same seed. Several goroutines call Make at
	// once.
	Make func(context.Context, *sim.Worker, runspec.Config) (Run, error)

	memory  int64         // the estimated memory of the largest run, in bytes
	runTime time.Duration // the estimated time of the longest run
}

// NewDesign plans the runs of a sweep in the simulator.
func NewDesign(sweep *scenario.Sweep) (*Design, error) {
	d := &Design{Sweep: sweep}
	d.Make = d.simulate
	for _, p := range d.Points {
		memory, runTime := d.estimate(p)
		d.memory = max(d.memory, memory)
		d.runTime = max(d.runTime, runTime)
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
	s := p.Setup
	edges := p.Edges
	if s.Protocol.HasMembership() {
		// Messages use the links of the membership, not those of the graph. Assume that these are few.
		const maxLinksPerNode = 3
		edges = min(edges, maxLinksPerNode*float64(s.Topology.N))
	}

	memory, runTime := estimateMembership(p)
	memory += estimateMemory(s, s.Topology.N, edges)
	memory += estimateRequest(s)
	runTime += estimateTime(s.Protocol, s.Topology.N, edges, s.Load.Count, s.Load.Relays)
	runTime += time.Duration(topicLists(s, edges) * float64(timePerTopicList))
	runTime += estimateDigests(s)
	runTime += estimateCompression(s)

	if p.Learns() {
		modelMemory, trainingTime := estimateLearning(s, d.Scenario.Data.Size, edges)
		memory += modelMemory
		runTime += trainingTime
	}
	return memory, runTime
}

// setRuns chooses the number of runs, unless it was given. The slowest point decides.
func (d *Design) setRuns() error {
	d.Runs = d.Scenario.Runs
	if d.Runs == 0 {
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
