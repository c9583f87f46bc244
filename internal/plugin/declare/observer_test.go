package declare

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/protocol"
)

func validObserver() protocol.Observer {
	twice := func(v protocol.Values) (any, string) { return 2 * v.Int("low"), "" }
	return protocol.Observer{
		Name:    "spy",
		Params:  []protocol.Param{{Name: "low", Default: 1}, {Name: "high", Default: 2, DefaultFrom: twice}},
		Metrics: []protocol.Metric{{Name: "high"}},
		Measure: func(_ protocol.Network, v protocol.Values, metric string) float64 { return float64(v.Int(metric)) },
	}
}

func TestObserverUsesShortNames(t *testing.T) {
	row, err := Observer(validObserver())
	require.NoError(t, err)
	values, err := row.Parse(map[string]string{"spy_low": "4"})
	require.NoError(t, err)
	assert.Equal(t, 8.0, row.Measure(nil, values, "spy_high"))
}

func TestInvalidObservers(t *testing.T) {
	for text, spoil := range map[string]func(*protocol.Observer){
		`observer "Spy": a name must begin`: func(o *protocol.Observer) { o.Name = "Spy" },
		`at least one entry in Metrics`:     func(o *protocol.Observer) { o.Metrics = nil },
		`needs a Measure function`:          func(o *protocol.Observer) { o.Measure = nil },
		`parameter "": a name must begin`:   func(o *protocol.Observer) { o.Params[0].Name = "" },
		`"spy_low": it is declared twice`:   func(o *protocol.Observer) { o.Params[1].Name = "low" },
		`must be an earlier parameter`:      func(o *protocol.Observer) { o.Params[0].AtMost = "high" },
		`must name two earlier metrics`:     func(o *protocol.Observer) { o.Metrics[0].Ratio[0] = "x" },
		`observer spy panicked`:             func(o *protocol.Observer) { o.Params[0].Name = "other" },
	} {
		o := validObserver()
		spoil(&o)
		_, err := Observer(o)
		assert.ErrorContains(t, err, text)
	}
}
