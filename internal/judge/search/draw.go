package search

import (
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/internal/judge"
	"gossip/internal/model/link"
	"gossip/topology"
)

// The bounds of what is drawn. doc/reference/judge.md lists them.
const (
	minNodes, maxNodes             = 2, 6
	minDuration, maxDuration       = 3 * time.Second, 8 * time.Second
	minRate, maxRate               = 10, 100
	maxClientsPerNode              = 3
	minLatency, maxLatency         = 5 * time.Millisecond, 300 * time.Millisecond // of the mean
	minLoss, maxLoss               = 10, 50                                       // percent
	minSlowness, maxSlowness       = 2, 10
	minFaultLength, maxFaultLength = 500 * time.Millisecond, 8 * time.Second
	maxFaultOverrun                = 3 * time.Second // beyond the end of the workload

	// Without latency, an answer arrives while its receiver is still sending, which exposes races within a node.
	latencyChance = 0.75
	// Loss is more frequent than the other faults, because it tests every message and can also reorder them.
	lossChance = 0.75
	// The other kinds are rarer, because they hide each other: a node that is paused or cut off makes no mistakes.
	faultChance = 1.0 / 3

	timeStep  = 100 * time.Millisecond
	seedLimit = 1_000_000 // keeps the command short
)

// generator draws the settings of one case.
type generator struct{ *rand.Rand }

func (g generator) between(low, high int) int { return low + g.IntN(high-low+1) }

func (g generator) logUniform(low, high float64) float64 {
	return low * math.Pow(high/low, g.Float64())
}

func (g generator) logTime(low, high, step time.Duration) time.Duration {
	return time.Duration(g.logUniform(float64(low), float64(high))).Round(step)
}

// timeBelow returns a time from 0 up to, but not including, a limit.
func (g generator) timeBelow(limit time.Duration) time.Duration {
	return time.Duration(g.Int64N(int64(limit))).Truncate(timeStep)
}

// draw returns the case with a number. It depends only on that number and the options.
func (o *Options) draw(number int) testCase {
	g, base := generator{rand.New(rand.NewPCG(o.Base.Spec.Seed, uint64(number)))}, &o.Base
	c := testCase{
		seed:        g.Uint64N(seedLimit),
		nodes:       g.between(minNodes, maxNodes),
		duration:    minDuration + g.timeBelow(maxDuration-minDuration+timeStep),
		rate:        math.Round(g.logUniform(minRate, maxRate)),
		concurrency: judge.Concurrency{Count: g.between(1, maxClientsPerNode), IsPerNode: true},
	}
	c.latency, c.meanLatency = g.latency()
	if o.Fixed.Nodes || o.Fixed.Topology != nil {
		c.nodes = base.Graph.Len()
	}
	if c.topology = g.topology(c.nodes); o.Fixed.Topology != nil {
		c.topology = base.Spec.Kind
	}
	if o.Fixed.Duration {
		c.duration = base.Duration
	}
	if c.rate = max(c.rate, math.Ceil(1/c.duration.Seconds())); o.Fixed.Rate {
		c.rate = base.Rate
	}
	if o.Fixed.Concurrency {
		c.concurrency = base.Concurrency
	}
	if o.Fixed.Latency {
		c.latency, c.meanLatency = base.Network.Latency, 0
	}
	o.drawFaults(g, &c)
	return c
}

// topology prefers graphs without cycles, in which no other path hides a lost message.
func (g generator) topology(nodes int) string {
	kinds := []string{topology.Line, topology.Star, topology.Tree, topology.Grid, topology.Full, topology.Circular}
	if nodes < 3 {
		return topology.Line
	}
	return kinds[g.IntN(len(kinds))]
}

func (g generator) latency() (_ link.Latency, mean time.Duration) {
	if g.Float64() >= latencyChance {
		return link.Constant(0), 0
	}
	mean = g.logTime(minLatency, maxLatency, time.Millisecond)
	return []link.Latency{link.Constant(mean), link.Uniform(0, 2*mean), link.Exponential(mean)}[g.IntN(3)], mean
}

// drawFaults adds some kinds of fault, once or twice each. A case has at most one crash, of one node, because no
// program without a disk survives the crash of all nodes that have a value.
func (o *Options) drawFaults(g generator, c *testCase) {
	if c.nodes == 1 {
		return
	}
	for _, kind := range faultKinds() {
		count := g.between(1, 2)
		switch {
		case g.Float64() >= faultChance, kind == loss, c.ignores(kind):
			count = 0
		case kind == crash && o.Crashes:
			count = 1
		case kind == crash:
			count = 0
		}
		for range count {
			c.faults = append(c.faults, g.fault(kind, c))
		}
	}
	if c.has(crash) { // a paused node would hold messages of the old process, and handle them after the restart
		c.faults = slices.DeleteFunc(c.faults, func(f timedFault) bool { return f.kind == pause })
	}
	end := c.duration + minFaultLength
	for _, f := range c.faults {
		end = max(end, f.until)
	}
	if g.Float64() < lossChance && !o.Fixed.Loss {
		c.faults = slices.Insert(c.faults, 0, timedFault{kind: loss, by: g.between(minLoss, maxLoss), until: end})
	}
}

func (g generator) fault(kind string, c *testCase) timedFault {
	f := timedFault{kind: kind, from: g.timeBelow(c.duration), by: g.between(minSlowness, maxSlowness)}
	f.until = min(f.from+g.logTime(minFaultLength, maxFaultLength, timeStep), c.duration+maxFaultOverrun)
	count := g.between(1, c.nodes-1)
	switch kind {
	case crash:
		count = 1
	case reset:
		f.until = f.from
	}
	for _, index := range g.Perm(c.nodes)[:count] {
		f.nodes = append(f.nodes, index+1)
	}
	slices.Sort(f.nodes)
	return f
}
