package gossip

import (
	"slices"

	"gossip/internal/core/param"
	"gossip/protocol"
)

// ObserverInfo is the row of a user's observer in package catalog. Package declare makes it, and only the simulator
// runs it. Its parameters and metrics have full names, such as "spy_share".
type ObserverInfo struct {
	Name    string
	Params  []param.Param
	Metrics []Metric

	// Parse reads the values of Params. It ignores other names, and uses the defaults for the missing ones.
	Parse func(given map[string]string) (param.Values, error)

	// Measure calls the user's function for a metric that is not a ratio.
	Measure func(n protocol.Network, v param.Values, metric string) float64
}

// HasMetric reports whether the observer declares a metric with this full name.
func (info ObserverInfo) HasMetric(name string) bool {
	return slices.ContainsFunc(info.Metrics, func(m Metric) bool { return m.Name == name })
}
