package main

import (
	"context"
	"math"

	"gossip/internal/base/text"
)

// A figureKey names a figure that a section measures for the headline.
type figureKey struct {
	quantity quantity
	protocol string // empty unless the quantity is measured for each protocol
}

type quantity int

const (
	// These quantities come from the section "throughput".
	messagesPerSecond quantity = iota
	ratioToReference           // the throughput relative to the reference
	lowerQuartile              // the lower quartile of ratioToReference
	upperQuartile              // the upper quartile of ratioToReference
	ratioToLibrary             // the throughput relative to go-libp2p-pubsub

	// These quantities come from the largest network of the section "size".
	startSeconds
	startToListeners // the start time relative to that of bare listeners
	nodeMiB          // the memory of an idle node

	// These quantities come from the section "simulator".
	simulationSeconds
	cpuToBareLoop // the CPU time relative to the bare loop
)

// figures holds the values of the figures that were measured.
type figures map[figureKey]float64

// value returns a figure, or NaN if it was not measured.
func (f figures) value(q quantity, protocol string) float64 {
	if x, ok := f[figureKey{q, protocol}]; ok {
		return x
	}
	return math.NaN()
}

// headline returns the list of figures for the README. It omits the statements whose figures were not measured.
func (b *bench) headline(context.Context) (string, error) {
	var items string
	value := b.figures.value

	if ratio := value(ratioToReference, "dedup"); !math.IsNaN(ratio) {
		rate := value(messagesPerSecond, "dedup")
		lower, upper := value(lowerQuartile, "dedup"), value(upperQuartile, "dedup")
		items += listItem("%d real nodes spread %s messages per second with `dedup`, which is flooding with "+
			"duplicate suppression. That is %s times the rate of a bare TCP forwarder that stores nothing "+
			"(quartiles: %s to %s).",
			b.sizes.baseNetwork(), number(rate, 3), number(ratio, 2), number(lower, 2), number(upper, 2))
	}

	if ratio := value(ratioToLibrary, "gossipsub"); !math.IsNaN(ratio) {
		items += listItem("`gossipsub` spreads %s times as many messages per second as go-libp2p-pubsub with the "+
			"same parameters, both without signatures and encryption.", number(ratio, 2))
	}

	if ratio := value(startToListeners, ""); !math.IsNaN(ratio) {
		seconds := value(startSeconds, "")
		memory := value(nodeMiB, "")
		items += listItem("%s real nodes start in %s s, which is %s times as long as Go programs that only "+
			"listen. Each node then uses %s MiB of memory.",
			text.Thousands(b.sizes.largestNetwork()), number(seconds, 2), number(ratio, 2), number(memory, 2))
	}

	if ratio := value(cpuToBareLoop, "dedup"); !math.IsNaN(ratio) {
		seconds := value(simulationSeconds, "dedup")
		items += listItem("The simulator spreads a message through %s nodes in %s s with `dedup`, and takes %s "+
			"times the CPU time of a bare event loop.",
			text.Thousands(b.sizes.simulated), number(seconds, 2), number(ratio, 2))
	}

	if items == "" {
		return skipped("the sections with these figures were not chosen"), nil
	}
	return items, nil
}
