package scenario

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

// The settings of a point have different names, for every topology and protocol.
func TestNamesOfSettings(t *testing.T) {
	taken := map[string]bool{"topology": true, "path": true}
	for _, f := range Simulation().All {
		if f.IsList() && !isTopologyFlag(f.Name) ||
			slices.Contains([]string{"values", "synchronous", "datagrams"}, f.Name) {
			assert.NotContains(t, taken, f.Key())
			taken[f.Key()] = true
		}
	}
	for _, kind := range topology.Kinds() {
		for _, p := range kind.Params {
			if p.Type != topology.Path {
				assert.NotContains(t, taken, topologyParamName(p.Name))
			}
		}
	}
	for _, row := range catalog.Protocols() {
		for _, p := range row.AllParams() {
			assert.NotContains(t, taken, p.Name)
			for _, kind := range topology.Kinds() {
				for _, shape := range kind.Params {
					assert.NotEqual(t, p.Name, topologyParamName(shape.Name))
				}
			}
		}
	}
}
