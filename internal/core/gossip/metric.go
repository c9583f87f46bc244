package gossip

import "math"

// Metric is a number that a protocol or a membership measures at each node. The result of a run is its mean
// over the live nodes at the end.
type Metric struct {
	Name string // starts with the name of the protocol or membership, such as "plumtree_eager_peers"
	Unit string // such as "peers"
	Doc  string // what it measures, as a phrase in lower case

	// Ratio, unless empty, names two other metrics of the row. The result of a run is then the first one divided
	// by the second, in place of the mean of what the nodes measure.
	Ratio [2]string
	// OfLiars says that the metric shows what liars achieve. Only runs with a lie fault report it.
	OfLiars bool
}

// Measurer is a Behavior or a Membership whose row has Metrics.
type Measurer interface {
	// Measure returns the current value of one of these metrics at the node. NaN means that it has none.
	Measure(e *Env, metric string) float64
}

// IsByzantine reports whether a fault makes a node misbehave. Only Measure may call it: a protocol cannot know
// this.
func (e *Env) IsByzantine(id NodeID) bool {
	return e.arena.cfg.IsByzantine != nil && e.arena.cfg.IsByzantine(id)
}

// Measurements returns the metrics of the node's protocol and membership, by name. It leaves out values that
// are not finite, and returns nil if there is none.
func (n *Node) Measurements() (values map[string]float64) {
	measure := func(source any, metrics []Metric) {
		for _, m := range metrics {
			value := source.(Measurer).Measure(n.env(), m.Name)
			if math.IsNaN(value) || math.IsInf(value, 0) {
				continue
			}
			if values == nil {
				values = make(map[string]float64)
			}
			values[m.Name] = value
		}
	}
	measure(n.behavior, n.Protocol().info.Metrics)
	measure(n.peers, n.Protocol().membership.Metrics)
	return values
}
