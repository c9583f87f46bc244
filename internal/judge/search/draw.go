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

// The bounds of the settings that are drawn. doc/reference/judge.md mentions those of the number of nodes.
const (
	minNodes, maxNodes             = 2, 6
	minDuration, maxDuration       = 3 * time.Second, 8 * time.Second
	minRate, maxRate               = 10, 100
	maxClientsPerNode              = 3
	minLatency, maxLatency         = 5 * time.Millisecond, 300 * time.Millisecond // the mean latency
	minLoss, maxLoss               = 10, 50                                       // in percent
	minSlowness, maxSlowness       = 2, 10                                        // the factor of a slow fault
	minFaultLength, maxFaultLength = 500 * time.Millisecond, 8 * time.Second
	maxFaultOverrun                = 3 * time.Second // how long a fault may outlast the workload

	// latencyChance is the probability that a case has latency. Cases without latency matter too: an answer then
	// arrives while its receiver is still sending, which exposes races within a node.
	latencyChance = 0.75

	// lossChance is the probability that a case has loss. Loss is more frequent than the other faults, because it
	// tests every message and can also reorder messages.
	lossChance = 0.75

	// faultChance is the probability of each other kind of fault. These are rarer, because they hide each other:
	// a node that is paused or cut off makes no mistakes.
	faultChance = 1.0 / 3

	timeStep  = 100 * time.Millisecond // drawn durations and fault times are multiples of this step
	seedLimit = 1_000_000              // the seed of a case is below this limit, which keeps its command short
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

// timeBelow returns a multiple of timeStep from 0 up to, but not including, a limit.
func (g generator) timeBelow(limit time.Duration) time.Duration {
	return time.Duration(g.Int64N(int64(limit))).Truncate(timeStep)
}

// draw returns the case that has the given number. The case depends only on that number and the options.
func (o *Options) draw(number int) testCase {
	base := &o.Base
	g := generator{rand.New(rand.NewPCG(base.Spec.Seed, uint64(number)))}
	c := testCase{
		seed:        g.Uint64N(seedLimit),
		nodes:       g.between(minNodes, maxNodes),
		duration:    minDuration + g.timeBelow(maxDuration-minDuration+timeStep), // up to and including maxDuration
		rate:        math.Round(g.logUniform(minRate, maxRate)),
		concurrency: judge.Concurrency{Count: g.between(1, maxClientsPerNode), IsPerNode: true},
	}
	c.latency, c.meanLatency = g.latency()

	// Replace the drawn settings that the user has fixed. The topology is drawn only once the number of nodes is final.
	if o.Fixed.Nodes || o.Fixed.Topology != nil {
		c.nodes = base.Graph.Len()
	}
	c.topology = g.topology(c.nodes)
	if o.Fixed.Topology != nil {
		c.topology = base.Spec.Kind
	}
	if o.Fixed.Duration {
		c.duration = base.Duration
	}
	rateForOneOperation := math.Ceil(1 / c.duration.Seconds())
	c.rate = max(c.rate, rateForOneOperation)
	if o.Fixed.Rate {
		c.rate = base.Rate
	}
	if o.Fixed.Concurrency {
		c.concurrency = base.Concurrency
	}
	if o.Fixed.Latency {
		c.latency = base.Network.Latency
		c.meanLatency = 0
	}

	o.drawFaults(g, &c)
	return c
}

// topology draws a kind of topology. Half of the kinds have no cycles, so that no second path hides a lost message.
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
	choices := []link.Latency{link.Constant(mean), link.Uniform(0, 2*mean), link.Exponential(mean)}
	return choices[g.IntN(len(choices))], mean
}

// drawFaults draws some kinds of fault, and adds one or two faults of each. A case has at most one crash, of one
// node, because no program without a disk survives the crash of all nodes that have a value.
func (o *Options) drawFaults(g generator, c *testCase) {
	if c.nodes == 1 {
		return
	}

	for _, kind := range faultKinds() {
		count := g.between(1, 2)
		isDrawn := g.Float64() < faultChance
		if !isDrawn || kind == loss || c.ignores(kind) { // loss is drawn below
			continue
		}
		if kind == crash {
			if !o.Crashes {
				continue
			}
			count = 1
		}
		for range count {
			c.faults = append(c.faults, g.fault(kind, c))
		}
	}

	// A pause does not go with a crash: a paused node would hold messages from the crashed process, and handle them
	// after the restart.
	if c.has(crash) {
		c.faults = slices.DeleteFunc(c.faults, func(f timedFault) bool { return f.kind == pause })
	}

	// The loss lasts from the start until after the workload, and ends no earlier than any other fault.
	end := c.duration + minFaultLength
	for _, f := range c.faults {
		end = max(end, f.until)
	}
	if g.Float64() < lossChance && !o.Fixed.Loss {
		f := timedFault{kind: loss, by: g.between(minLoss, maxLoss), until: end}
		c.faults = slices.Insert(c.faults, 0, f)
	}
}

// fault draws a fault of any kind but loss. It draws a factor, a length and a number of nodes even for a kind that does
// not use them.
func (g generator) fault(kind string, c *testCase) timedFault {
	f := timedFault{kind: kind, from: g.timeBelow(c.duration), by: g.between(minSlowness, maxSlowness)}

	length := g.logTime(minFaultLength, maxFaultLength, timeStep)
	f.until = min(f.from+length, c.duration+maxFaultOverrun)
	if kind == reset { // a reset takes no time
		f.until = f.from
	}

	count := g.between(1, c.nodes-1)
	if kind == crash {
		count = 1
	}
	for _, index := range g.Perm(c.nodes)[:count] {
		f.nodes = append(f.nodes, index+1)
	}
	slices.Sort(f.nodes)
	return f
}
