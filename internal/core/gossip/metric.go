package gossip

import (
	"math"

	"gossip/protocol"
)

// Metric is like protocol.Metric, but it may also belong to a membership, and its names are full names such as
// "gossipsub_mesh". A Behavior or Membership that has metrics must be a protocol.Measurer. Its Measure method gets an
// InnerEnv as the Oracle.
type Metric struct {
	Name, Unit, Doc string
	Ratio           [2]string

	// OfLiars says that the metric shows what liars achieve. Only runs with a lie fault report it.
	OfLiars bool
}

// IsByzantine reports whether a fault makes a node misbehave. Only protocol.Measurer.Measure may call it, because a
// real protocol could not know the answer.
func (e InnerEnv) IsByzantine(id NodeID) bool {
	return e.arena.cfg.IsByzantine != nil && e.arena.cfg.IsByzantine(id)
}

// Measurements returns the metrics of the node's protocol and membership, by name. It leaves out values that
// are not finite, and returns nil if no value remains.
func (n *Node) Measurements() (values map[string]float64) {
	// source is the Behavior or the Membership, and owner is its name.
	measure := func(source any, owner string, metrics []Metric) {
		for _, m := range metrics {
			var value float64
			if isRatio := m.Ratio[0] != ""; isRatio {
				value = ratioOf(values, m.Ratio[0], m.Ratio[1])
			} else {
				shortName := m.Name[len(owner)+len("_"):]
				value = source.(protocol.Measurer).Measure(n.inner(), shortName)
			}
			if math.IsNaN(value) || math.IsInf(value, 0) {
				continue
			}

			if values == nil {
				values = make(map[string]float64)
			}
			values[m.Name] = value
		}
	}

	p := n.Protocol()
	measure(n.behavior, p.info.Name, p.info.Metrics)
	measure(n.peers, p.membership.Name, p.membership.Metrics)
	return values
}

// ratioOf divides one measured value by another. If either is missing, the result is not finite.
func ratioOf(values map[string]float64, dividend, divisor string) float64 {
	if _, isMeasured := values[dividend]; !isMeasured {
		return math.NaN()
	}
	return values[dividend] / values[divisor]
}
