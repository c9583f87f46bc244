package gossip

import (
	"math"

	"gossip/protocol"
)

// Metric is a protocol.Metric of a protocol or a membership, with full names such as "gossipsub_mesh". The Behavior or
// the Membership is a protocol.Measurer, whose Oracle is an InnerEnv.
type Metric struct {
	Name, Unit, Doc string
	Ratio           [2]string

	// OfLiars says that the metric shows what liars achieve. Only runs with a lie fault report it.
	OfLiars bool
}

// IsByzantine reports whether a fault makes a node misbehave. Only Measure may call it: a protocol cannot know
// this.
func (e InnerEnv) IsByzantine(id NodeID) bool {
	return e.arena.cfg.IsByzantine != nil && e.arena.cfg.IsByzantine(id)
}

// Measurements returns the metrics of the node's protocol and membership, by name. It leaves out values that
// are not finite, and returns nil if there is none.
func (n *Node) Measurements() (values map[string]float64) {
	measure := func(source any, owner string, metrics []Metric) {
		for _, m := range metrics {
			value := math.NaN()
			if m.Ratio[0] == "" {
				value = source.(protocol.Measurer).Measure(n.inner(), m.Name[len(owner)+len("_"):])
			} else if dividend, isMeasured := values[m.Ratio[0]]; isMeasured {
				value = dividend / values[m.Ratio[1]]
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
