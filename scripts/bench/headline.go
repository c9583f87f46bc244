package main

import (
	"context"
	"math"

	"gossip/internal/base/text"
)

// A figure names a result of a section that the headline needs.
type figure struct {
	quantity quantity
	of       string // a protocol or a membership, if the quantity has one for each
}

type quantity int

const (
	messagesPerSecond quantity = iota
	ratioToReference           // of the messages per second
	lowerQuartile              // of that ratio
	upperQuartile
	ratioToLibrary // of the messages per second, to go-libp2p-pubsub

	startSeconds // of the largest network, like the next two
	startToListeners
	nodeMiB

	simulationSeconds
	cpuToBareLoop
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

// headline writes the figures of the README. It leaves out the statements whose figures were not measured.
func (b *bench) headline(context.Context) (string, error) {
	var items string
	value := b.figures.value
	if x := value(ratioToReference, "dedup"); !math.IsNaN(x) {
		items += listItem("%d real nodes spread %s messages per second with `dedup`, which is flooding with "+
			"duplicate suppression. That is %s times the rate of a bare TCP forwarder that stores nothing "+
			"(quartiles: %s to %s).", b.sizes.compared[0], number(value(messagesPerSecond, "dedup"), 3), number(x, 2),
			number(value(lowerQuartile, "dedup"), 2), number(value(upperQuartile, "dedup"), 2))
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
