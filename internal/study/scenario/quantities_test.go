package scenario

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

func TestSplitList(t *testing.T) {
	for text, want := range map[string]string{
		"10ms":                              "10ms",
		"10ms,20ms":                         "10ms 20ms",
		"normal:10ms,2ms":                   "normal:10ms,2ms",
		"1ms,normal:10ms,2ms,exp:3ms":       "1ms normal:10ms,2ms exp:3ms",
		"normal:10ms,2ms,normal:20ms,2ms":   "normal:10ms,2ms normal:20ms,2ms",
		"5ms..20ms,normal:10ms,2ms,1ms,2ms": "5ms..20ms normal:10ms,2ms 1ms 2ms",
	} {
		assert.Equal(t, want, strings.Join(splitList(text), " "), text)
	}
}

// The quantities of a point have different names, for every topology and protocol.
func TestNamesOfQuantities(t *testing.T) {
	taken := map[string]string{"topology": "", "protocol": "", "path": "", "values": "", "synchronous": "",
		"datagrams": ""}
	for _, q := range quantities() {
		assert.NotContains(t, taken, q.axis().Name)
		taken[q.axis().Name] = "--" + q.flag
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
