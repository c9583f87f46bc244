package runspec

import (
	"time"

	"gossip/internal/base/idset"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// IsAmong reports whether the metrics include a node, according to Config.Among.
func (c Config) IsAmong(id int) bool { return c.Among == nil || idset.InList(c.Among, id) }

// MeasuredNodes returns the number of nodes that the metrics include at the start, when the newcomers are absent.
func (c Config) MeasuredNodes() int {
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
	lived := float64(c.MeasuredNodes()) * float64(end) // as if no node ever crashed or joined
	for _, change := range applied {
		nodes := 0
		for _, id := range change.Nodes {
			if c.IsAmong(id) {
				nodes++
			}
		}

		// The change affects its nodes for the rest of the run. The outer conversion prevents a fused multiply-add.
		remaining := float64(float64(nodes) * float64(end-change.At))
		switch {
		case change.Kind.HasEffect(fault.StopsNodes):
			lived -= remaining
		case change.Kind.HasEffect(fault.StartsNodes):
			lived += remaining
		}
	}
	return lived
}

// Byzantine returns the nodes that misbehave at any time of the run, ascending.
func (c Config) Byzantine() []int { return c.FaultsInTime().Byzantine() }

// Audience returns the nodes that the metrics of messages count, ascending: the honest subscribers.
func (c Config) Audience() (ids []int) {
	n := c.Graph.Len()
	uncounted := trace.Uncounted(n, c.Byzantine(), c.Subscribers)
	for i, isLeftOut := range idset.Mask(uncounted, n) {
		if !isLeftOut {
			ids = append(ids, i+1)
		}
	}
	return ids
}

// Subscribes reports whether a node subscribes to the topic of the run's messages.
func (c Config) Subscribes(id int) bool {
	return c.Subscribers == nil || idset.InList(c.Subscribers, id)
}
