package settings

import (
	"cmp"

	"gossip/internal/model/link"
)

// A LatencySource says which attribute of a graph file gives the latencies. "" means none.
type LatencySource string

// The values of --latency that are no distributions.
const (
	FromEdges LatencySource = "edges"
	FromGeo   LatencySource = "geo"
)

// Latency is the value of --latency: a distribution or a source.
type Latency struct {
	Distribution link.Latency
	Source       LatencySource
}

// ParseLatency reads edges, geo, or what link.ParseLatency reads.
func ParseLatency(value string) (l Latency, err error) {
	if source := LatencySource(value); source == FromEdges || source == FromGeo {
		return Latency{Source: source}, nil
	}
	l.Distribution, err = link.ParseLatency(value)
	return l, err
}

// String returns the form that ParseLatency reads.
func (l Latency) String() string { return cmp.Or(string(l.Source), l.Distribution.String()) }
