package graphfile

import (
	"math"
	"time"

	"gossip/internal/files/table"
)

// Units says how a file has written the values of its edges, before they were converted to milliseconds.
type Units struct {
	Title           table.Title // the title of the values, with the unit that plain numbers were taken to have
	HasPlainNumbers bool        // some value is a number without a unit
	HasDurations    bool        // some value has its own unit, as 1.5s does
}

// SealedUnits lets a public type carry Units without exporting a name. The type embeds it, and [UnitsOf] reads it.
type SealedUnits struct{ units Units }

func (s SealedUnits) unseal() Units { return s.units }

// UnitsOf returns the units of a graph that embeds SealedUnits, as topology.Graph does.
func UnitsOf(graph interface{ unseal() Units }) Units { return graph.unseal() }

// inMilliseconds returns a converted copy of numbers that have the given unit.
func inMilliseconds(numbers []float64, unit time.Duration) []float64 {
	converted := make([]float64, len(numbers))
	for i, x := range numbers {
		converted[i] = convert(x, unit, time.Millisecond)
	}
	return converted
}

// convert changes the unit of a number. A result that overflows is missing, like infinity in a file.
func convert(x float64, from, to time.Duration) float64 {
	if from == to {
		return x
	}

	x = x * float64(from) / float64(to)
	if math.IsInf(x, 0) {
		return math.NaN()
	}
	return x
}
