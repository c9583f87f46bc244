package sim

import (
	"slices"
	"time"

	"gossip/internal/model/fault"
)

// This file limits the metrics to Config.Among.

// IsAmong reports whether the metrics include a node, according to Config.Among.
func (c Config) IsAmong(id int) bool { return c.Among == nil || isListed(c.Among, id) }

// isListed reports whether a list of IDs has an ID.
func isListed(ascending []int, id int) bool {
	_, found := slices.BinarySearch(ascending, id)
	return found
}

// measuredNodes returns the number of nodes that the metrics include at the start, when the newcomers are absent.
func (c Config) measuredNodes() int {
	count := c.Graph.Len()
	if c.Among != nil {
		count = len(c.Among)
	}

	for _, id := range c.Faults.Newcomers() {
		if c.IsAmong(id) {
			count--
		}
	}
	return count
}

// NodeTime returns how long the measured nodes were live from time 0 until end. It is the sum over these nodes, in ns.
func (c Config) NodeTime(applied fault.Timeline, end time.Duration) float64 {
	lived := float64(c.measuredNodes()) * float64(end) // as if no node ever crashed or joined
	for _, change := range applied {
		nodes := 0
		for _, id := range change.Nodes {
			if c.IsAmong(id) {
				nodes++
			}
		}

		// The change affects its nodes for the rest of the run. The outer conversion prevents a fused multiply-add.
		remaining := float64(float64(nodes) * float64(end-change.At))
		switch change.Kind {
		case fault.Down:
			lived -= remaining
		case fault.Up, fault.Join:
			lived += remaining
		}
	}
	return lived
}

// isAmong is Config.IsAmong for the node with index i.
func (a *audience) isAmong(i uint32) bool { return a.among == nil || a.among[i] }

// measures reports whether the metrics of messages include a node: it is in the audience, and in Config.Among.
func (a *audience) measures(i uint32) bool { return a.includes(i) && a.isAmong(i) }

// liveAmong returns how many nodes of Config.Among are live.
func (s *simulation) liveAmong() (live int) {
	if s.cfg.Among == nil {
		return s.faults.live
	}
	for _, id := range s.cfg.Among {
		if !s.faults.down(uint32(id - 1)) {
			live++
		}
	}
	return live
}

// measuredAudience returns how many nodes the metrics of messages count, and how many of them are alive.
func (s *simulation) measuredAudience() (size, live int) {
	if s.cfg.Among == nil {
		return s.audience.size, s.audience.live
	}

	for i := range uint32(s.n) {
		if !s.audience.measures(i) {
			continue
		}
		size++
		if !s.faults.down(i) {
			live++
		}
	}
	return size, live
}
