package main

import (
	"context"
	"math"

	"gossip/internal/base/text"
)

// A figure names a result of a section that the targets or the headline need.
type figure struct {
	quantity quantity
	of       string // a protocol or a membership, if the quantity has one for each
}

type quantity int

const (
	messagesPerSecond quantity = iota
	ratioToReference           // of the messages per second
	ratioToLibrary             // likewise, to go-libp2p-pubsub
	relaysPerDelivery
	latencyToDedup // the ratio of the median delivery times with many senders

	startSeconds // of the largest network, like the next two
	startToListeners
	nodeMiB

	simulationSeconds
	cpuToBareLoop
	membershipCPUSeconds
	growthToMedium // of the CPU time of a membership, from a tenth of the nodes
	growthToLarge  // likewise, to ten times the nodes
)

// figures has the figures that were measured.
type figures map[figure]float64

// value returns a figure, or NaN if it was not measured.
func (f figures) value(q quantity, of string) float64 {
	if x, ok := f[figure{q, of}]; ok {
		return x
	}
	return math.NaN()
}

// A goal is a speed target.
type goal struct {
	title    string
	figure   figure
	relation relation
	bound    float64
}

type relation string

const (
	atLeast relation = "at least"
	atMost  relation = "at most"
)

func goals(s sizes) []goal {
	speed := func(protocol string, bound float64) goal {
		return goal{"`" + protocol + "`: messages/s, relative to `raw`",
			figure{ratioToReference, protocol}, atLeast, bound}
	}
	relays := func(protocol string, bound float64) goal {
		return goal{"`" + protocol + "`: relays per delivery under full load",
			figure{relaysPerDelivery, protocol}, atMost, bound}
	}
	nodes := func(n int) string { return text.Count(n, "node") }
	return []goal{
		speed("dedup", 0.6),
		speed("flood", 0.45),
		speed("plumtree", 0.4), relays("plumtree", 1.2),
		speed("rumor", 0.12), relays("rumor", 8),
		speed("hybrid", 0.12), relays("hybrid", 8),
		{"`gossipsub`: messages/s, relative to go-libp2p-pubsub", figure{ratioToLibrary, "gossipsub"}, atLeast, 5},
		{"Start of " + nodes(s.largestNetwork()) + ", relative to bare listeners",
			figure{startToListeners, ""}, atMost, 1.4},
		{"Simulated `plumtree` with many senders: `t_50`, relative to `dedup`",
			figure{latencyToDedup, "plumtree"}, atMost, 2},
		{"Simulated `dedup`: CPU time, relative to a bare loop", figure{cpuToBareLoop, "dedup"}, atMost, 3},
		{"Simulated `averaging`: CPU time, relative to a bare loop",
			figure{cpuToBareLoop, "averaging"}, atMost, 3.5},
		{"Simulated `swim`: CPU time of " + nodes(s.members) + ", relative to " + text.Thousands(s.members/10),
			figure{growthToMedium, "swim"}, atMost, 15},
		{"Simulated `swim`: CPU time of " + nodes(s.members*10) + ", relative to " + text.Thousands(s.members),
			figure{growthToLarge, "swim"}, atMost, 15},
		{"Simulated `sampling`: CPU seconds for " + nodes(s.members),
			figure{membershipCPUSeconds, "sampling"}, atMost, 1.5},
		{"Simulated `hyparview`: CPU seconds for " + nodes(s.members),
			figure{membershipCPUSeconds, "hyparview"}, atMost, 1.5},
	}
}

// verdict says whether a measured value meets the goal. It is empty if there is no such value.
func (g goal) verdict(measured float64) string {
	switch {
	case math.IsNaN(measured) || math.IsInf(measured, 0):
		return ""
	case g.relation == atLeast && measured >= g.bound, g.relation == atMost && measured <= g.bound:
		return "met"
	}
	return "missed"
}

// targets compares the figures of the other sections with the goals.
func (b *bench) targets(context.Context) (string, error) {
	t := newTable("Quantity", "Target", "Measured", "Result")
	for _, g := range goals(b.sizes) {
		measured := b.figures.value(g.figure.quantity, g.figure.of)
		t.add(g.title, string(g.relation)+" "+text.Number(g.bound), number(measured, 3), g.verdict(measured))
	}
	return t.String(), nil
}

// headline writes the figures of the README. It leaves out the statements whose figures were not measured.
func (b *bench) headline(context.Context) (string, error) {
	var items string
	value := b.figures.value
	if x := value(ratioToReference, "dedup"); !math.IsNaN(x) {
		items += listItem("%d real nodes spread %s messages per second with `dedup`, which is flooding with "+
			"duplicate suppression. That is %s times the rate of a bare TCP forwarder that stores nothing.",
			b.sizes.compared[0], number(value(messagesPerSecond, "dedup"), 3), number(x, 2))
	}
	if x := value(ratioToLibrary, "gossipsub"); !math.IsNaN(x) {
		items += listItem("`gossipsub` spreads %s times as many messages per second as go-libp2p-pubsub with the "+
			"same parameters, both without signatures and encryption.", number(x, 2))
	}
	if x := value(startToListeners, ""); !math.IsNaN(x) {
		items += listItem("%s real nodes start in %s s, which is %s times as long as Go programs that only "+
			"listen. Each node then uses %s MiB of memory.", text.Thousands(b.sizes.largestNetwork()),
			number(value(startSeconds, ""), 2), number(x, 2), number(value(nodeMiB, ""), 2))
	}
	if x := value(cpuToBareLoop, "dedup"); !math.IsNaN(x) {
		items += listItem("The simulator spreads a message through %s nodes in %s s with `dedup`, and takes %s "+
			"times the CPU time of a bare event loop.", text.Thousands(b.sizes.simulated),
			number(value(simulationSeconds, "dedup"), 2), number(x, 2))
	}
	if items == "" {
		return skipped("the sections with these figures were not chosen"), nil
	}
	return items, nil
}
