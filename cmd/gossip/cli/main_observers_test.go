package cli

import (
	"cmp"
	"math"
	"os"
	"time"

	"gossip/protocol"
)

// observedLab returns the program "observed" of the scripts. Variables of the environment rename its second observer.
func observedLab() Program {
	named := protocol.Observer{
		Name:    cmp.Or(os.Getenv("OBSERVER"), "other"),
		Params:  []protocol.Param{{Name: cmp.Or(os.Getenv("OBSERVER_PARAM"), "some-value"), Default: 7}},
		Metrics: []protocol.Metric{{Name: cmp.Or(os.Getenv("OBSERVER_METRIC"), "echo")}},
		Measure: func(_ protocol.Network, v protocol.Values, _ string) float64 {
			return float64(v.Int(cmp.Or(os.Getenv("OBSERVER_PARAM"), "some-value")))
		},
	}
	return Program{Protocols: []protocol.Protocol{halves}, Observers: []protocol.Observer{census, named}}
}

var census = protocol.Observer{
	Name: "census",
	Params: []protocol.Param{
		{Name: "first", Default: 1, Doc: "lowest ID that counts"},
		{Name: "last", Default: 100, AtLeast: "first", Doc: "highest ID that counts"},
	},
	Metrics: []protocol.Metric{
		{Name: "holders", Unit: "nodes", Doc: "nodes that have a message"},
		{Name: "live", Unit: "nodes"},
		{Name: "reached", Unit: "fraction", Ratio: [2]string{"holders", "live"}},
		{Name: "clock", Unit: "s"},
		{Name: "size", Unit: "bytes"},
		{Name: "error"},
	},
	Measure: func(n protocol.Network, v protocol.Values, metric string) float64 {
		values := map[string]float64{"size": 5000, "error": math.NaN()}
		for node, behavior := range n.Nodes() {
			if id := int(node.ID()); id < v.Int("first") || id > v.Int("last") {
				continue
			}

			values["live"]++
			if node.Has(0) {
				values["holders"]++
				values["clock"] = (node.DeliveredAt(0) - time.Duration(n.Messages()[0].Time)).Seconds()
			}
			if h, isHalves := behavior.(*halvesNode); isHalves {
				values["error"] = h.rest
			}
		}
		return values[metric]
	},
}

var halvesCycles = protocol.Cycles{Interval: time.Second}

// halves is a periodic protocol without messages, whose nodes halve a number in each cycle.
var halves = protocol.Protocol{
	Name: "halves", Periodic: true,
	Params:  append(halvesCycles.Params(), protocol.Param{Name: "x_y", Default: 0}),
	Metrics: []protocol.Metric{{Name: "rest", Unit: "kg"}},
	Prepare: func(v protocol.Values) (protocol.Setup, error) {
		cycle, rest := halvesCycles.New(v), 1.0
		if v.Int("x_y") == 1 {
			rest = math.NaN()
		}
		return protocol.Setup{New: func() protocol.Behavior { return &halvesNode{cycle: cycle, rest: rest} }}, nil
	},
}

type halvesNode struct {
	protocol.Base
	cycle protocol.Cycle
	rest  float64
}

func (h *halvesNode) Start(e protocol.Env)                    { h.cycle.Start(e) }
func (h *halvesNode) Measure(protocol.Oracle, string) float64 { return h.rest }

func (h *halvesNode) TimerFired(e protocol.Env, t protocol.Timer) {
	if h.cycle.Due(e, t) {
		h.rest /= 2
		h.cycle.Next(e, false)
	}
}
