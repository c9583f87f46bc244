package settings

import (
	"cmp"
	"fmt"
	"strings"

	"gossip/internal/model/link"
)

// A LatencySource names the data that gives each link its own latency. "" means that there is no such source.
type LatencySource string

// The values of --latency that are not distributions.
const (
	FromEdges LatencySource = "edges" // the numbers in a graph file
	FromGeo   LatencySource = "geo"   // the coordinates in a graph file
	FromWorld LatencySource = "world" // built-in cities
)

// NeedsGraphFile reports whether the latencies come from a graph file.
func (s LatencySource) NeedsGraphFile() bool { return s == FromEdges || s == FromGeo }

// Latency is the value of --latency: a distribution or a source.
type Latency struct {
	Distribution link.Latency
	Source       LatencySource
}

// ParseLatency reads world, geo, edges, or what link.ParseLatency reads.
func ParseLatency(value string) (l Latency, err error) {
	first, jitter, isSum := strings.Cut(value, "+")
	source := LatencySource(first)
	if source == FromWorld || source.NeedsGraphFile() {
		if isSum {
			return l, fmt.Errorf("%s cannot be part of a sum; write --latency %[1]s --latency-jitter %s", source,
				cmp.Or(jitter, "DELAY"))
		}
		return Latency{Source: source}, nil
	}

	l.Distribution, err = link.ParseLatency(value)
	looksLikeName := !strings.ContainsAny(value, "0123456789")
	if err != nil && looksLikeName {
		err = fmt.Errorf("%w; the named latencies are world, geo and edges", err)
	}
	return l, err
}

// String returns the form that ParseLatency reads.
func (l Latency) String() string { return cmp.Or(string(l.Source), l.Distribution.String()) }
