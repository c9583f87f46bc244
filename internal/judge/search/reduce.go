package search

import (
	"slices"
	"time"

	"gossip/internal/judge"
	"gossip/internal/model/link"
	"gossip/topology"
)

// The functions in this file return smaller forms of a case, the smallest first.

// minimize tries the smallest forms of a case that there are: two nodes, a short workload, and at most one fault, first
// with the lowest rate and without latency. Most bugs show in one of them, which saves the steps in between.
func (o *Options) minimize(c testCase) (smaller []testCase) {
	cases := keepOneFault(c)
	if len(c.faults) <= 1 {
		cases = append(cases, c)
	}

	for _, small := range cases {
		small = smallest(small, o.removeNodes)
		if short, isShorter := o.shortened(small); isShorter {
			small = short
		}

		isSmaller := len(small.faults) < len(c.faults) || small.nodes < c.nodes || small.duration < c.duration
		if isSmaller {
			smaller = append(smaller, smallest(small, o.shorten, o.simplifyLinks), small)
		}
	}
	return smaller
}

// smallest replaces a case by the first form that each reducer proposes.
func smallest(c testCase, reducers ...func(testCase) []testCase) testCase {
	for _, reduce := range reducers {
		if smaller := reduce(c); len(smaller) > 0 {
			c = smaller[0]
		}
	}
	return c
}

// keepOneFault tries the case without faults, and with each fault alone.
func keepOneFault(c testCase) (smaller []testCase) {
	if len(c.faults) > 0 {
		smaller = append(smaller, c.withFaults(nil))
	}
	if len(c.faults) > 1 {
		for _, f := range c.faults {
			smaller = append(smaller, c.withFaults([]timedFault{f}))
		}
	}
	return smaller
}

// removeFaults tries the case without each half of its faults, and without each single fault.
func removeFaults(c testCase) (smaller []testCase) {
	count := len(c.faults)
	if count <= 2 { // keepOneFault has tried all smaller sets of faults
		return nil
	}

	addWithout := func(from, to int) {
		rest := slices.Delete(slices.Clone(c.faults), from, to)
		smaller = append(smaller, c.withFaults(rest))
	}
	if half := count / 2; half > 1 { // a half that is a single fault is covered by the loop below
		addWithout(half, count)
		addWithout(0, half)
	}
	for i := range count {
		addWithout(i, i+1)
	}
	return smaller
}

// removeNodes tries the line topology with each smaller number of nodes. A fault that would then hit no node or all
// nodes hits the last node instead.
func (o *Options) removeNodes(c testCase) (smaller []testCase) {
	if o.Fixed.Nodes || o.Fixed.Topology != nil {
		return nil
	}

	for nodes := minNodes; nodes < c.nodes; nodes++ {
		small := c.withFaults(slices.Clone(c.faults))
		small.topology = topology.Line
		small.nodes = nodes
		for i, f := range c.faults {
			kept := slices.DeleteFunc(slices.Clone(f.nodes), func(id int) bool { return id > nodes })
			if len(kept) == 0 || len(kept) == nodes {
				kept = []int{nodes} // the ID of the last node
			}
			small.faults[i].nodes = kept
		}
		smaller = append(smaller, small)
	}
	return smaller
}

// simplifyLinks tries the case without latency, with a constant latency, and with one client per node.
func (o *Options) simplifyLinks(c testCase) (smaller []testCase) {
	latencies := []link.Latency{c.latency}
	isDrawn := c.meanLatency > 0 // the user has not given the latency
	if isDrawn && c.latency.Longest() > 0 {
		latencies = slices.Compact([]link.Latency{link.Constant(0), link.Constant(c.meanLatency), c.latency})
	}
	concurrencies := []judge.Concurrency{c.concurrency}
	if !o.Fixed.Concurrency && c.concurrency.Count > 1 {
		concurrencies = []judge.Concurrency{{}, c.concurrency} // the zero value is one client per node
	}

	for _, latency := range latencies {
		for _, concurrency := range concurrencies {
			small := c
			small.latency = latency
			small.concurrency = concurrency
			smaller = append(smaller, small)
		}
	}
	return smaller[:len(smaller)-1] // without the last combination, which is c itself
}

// The times of a shortened workload.
const (
	// shortLead is the time before the first fault. It keeps the faults from racing with the start of the nodes.
	shortLead = 500 * time.Millisecond
	// shortTail is the time from the beginning of the last fault to the end of the workload.
	shortTail = time.Second
)

// shorten tries the case with a shorter workload, and with a lower rate.
func (o *Options) shorten(c testCase) (smaller []testCase) {
	cases := []testCase{c}
	if short, isShorter := o.shortened(c); isShorter {
		cases = []testCase{short, c}
	}

	canLowerRate := !o.Fixed.Rate && c.rate > minRate
	for _, small := range cases {
		if canLowerRate && small.duration >= shortTail {
			slower := small
			slower.rate = minRate
			smaller = append(smaller, slower)
		}
		smaller = append(smaller, small)
	}
	return smaller[:len(smaller)-1] // without the last combination, which is c itself
}

// shortened returns the case with a short workload, and whether that is shorter and allowed.
func (o *Options) shortened(c testCase) (short testCase, isShorter bool) {
	short = c.withShortWorkload()
	hasOperations := short.rate*short.duration.Seconds() >= 1
	return short, !o.Fixed.Duration && short.duration < c.duration && hasOperations
}

// withShortWorkload moves the faults to the beginning, and ends the workload soon after the last fault has begun.
func (c testCase) withShortWorkload() testCase {
	// Find when the first and the last fault begin. Loss does not count, because it always begins at 0.
	first, last := c.duration, time.Duration(0)
	for _, f := range c.faults {
		if f.kind != loss {
			first = min(first, f.from)
			last = max(last, f.from)
		}
	}
	first = min(first, last)         // 0 if the loop has found no fault
	shift := max(first-shortLead, 0) // how much earlier the faults begin

	short := c.withFaults(slices.Clone(c.faults))
	short.duration = min(c.duration, last-shift+shortTail)
	for i, f := range c.faults {
		short.faults[i].from = max(f.from-shift, 0)
		short.faults[i].until = min(f.until-shift, short.duration+maxFaultOverrun)
	}
	return short
}
