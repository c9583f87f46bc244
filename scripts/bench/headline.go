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
	messagesPerSecond quantity = iota // from the section "throughput"
	startSeconds                      // from the largest network of the section "size"
	nodeMiB                           // the memory of an idle node of that network
	simulationSeconds                 // from the section "simulator"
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

	if rate := value(messagesPerSecond, "dedup"); !math.IsNaN(rate) {
		items += listItem("%d real nodes spread %s messages per second, each to all nodes (protocol `dedup`).",
			b.sizes.baseNetwork(), number(rate, 2))
	}

	if seconds := value(startSeconds, ""); !math.IsNaN(seconds) {
		items += listItem("%s real nodes start in %s s, and each uses %s MiB of memory.",
			text.Thousands(b.sizes.largestNetwork()), number(seconds, 2), number(value(nodeMiB, ""), 2))
	}

	if seconds := value(simulationSeconds, "dedup"); !math.IsNaN(seconds) {
		items += listItem("The simulator spreads a message through %s nodes in %s s (protocol `dedup`, `--runs 1`).",
			text.Thousands(b.sizes.simulated), number(seconds, 2))
	}

	if items == "" {
		return skipped("the sections with these figures were not chosen"), nil
	}
	return items, nil
}
