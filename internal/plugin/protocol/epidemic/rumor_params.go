package epidemic

import (
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// rumorConfig holds the parameters. All nodes of an arena share it.
type rumorConfig struct {
	direction
	fanout     int
	feedback   bool
	stop       stopRule
	k          uint32
	timing     gossip.CycleConfig
	newChooser func() gossip.Chooser
}

// usesFeedback reports whether receivers say if they needed a message.
func (c *rumorConfig) usesFeedback() bool {
	return c.feedback && (c.stop == stopCounter || c.stop == stopCoin)
}

// stopRule says when a node loses interest.
type stopRule uint8

const (
	stopCounter stopRule = iota // after k consecutive useless cycles
	stopCoin                    // with probability 1/k after a useless contact
	stopHeard                   // after it has received the message k times
	stopNever
)

var stopRules = map[string]stopRule{
	"counter": stopCounter, "coin": stopCoin, "heard": stopHeard, "never": stopNever,
}

const demersTable1 = "Demers et al. 1987, table 1"

// Rumor is the row of the protocol rumor.
var Rumor = gossip.ProtocolInfo{
	Name:    "rumor",
	Summary: "rumor mongering: infective nodes contact random peers until they lose interest",
	Doc: `
A node that receives a message becomes infective. In each cycle it contacts random peers to push its hot
rumors, pull theirs, or both, until it loses interest. While replies are overdue, it backs off and sends
a message less and less often. Delivery is probabilistic: a message may die out before it reaches every
node, and nothing repairs that. The protocol hybrid adds that repair.`[1:],
	Source:  "Demers et al. 1987, section 1.4",
	Goal:    gossip.BestEffort,
	Style:   gossip.Periodic,
	Params:  rumorParams(),
	Packets: []*gossip.PacketKind{Request, Feedback},
	Prepare: prepareRumor,
}

func prepareRumor(v param.Values) (gossip.ProtocolSetup, error) {
	cfg, err := newRumorConfig(v)
	return gossip.ProtocolSetup{
		New:      func() gossip.Behavior { return newRumor(cfg) },
		Interval: cfg.timing.Interval, MaxInterval: cfg.timing.MaxInterval, Notes: cfg.notes,
		// With stop=heard, the last nodes never receive the message often enough.
		Endless: cfg.stop == stopNever || cfg.stop == stopHeard,
	}, err
}

func (c *rumorConfig) notes(w gossip.Workload) (notes []string) {
	if c.feedback && w.LosesPackets {
		notes = append(notes, "lost feedback makes nodes spread a message longer, so packet loss increases coverage")
	}
	return notes
}

var rumorCycles = gossip.CycleParams{
	Activity: "rumor", Idle: "a node learns nothing new", Interval: "50ms", MaxInterval: "1s",
	Source: "our choice: about 1,000 round trips on one machine", Timer: rumorTimer,
}

func rumorParams() []param.Param {
	params := []param.Param{
		{
			Name: "fanout", Type: param.Integer, Unit: "peers", Min: 1, Max: 1024, Default: "1",
			Doc: "number of distinct peers that a node contacts per cycle", Source: demersTable1,
		}, {
			Name: "mode", Type: param.Choice, Choices: modes, Default: "push",
			Doc: "direction of an exchange: push (infective nodes send their rumors), pull (every node " +
				"asks for rumors) or pushpull (both)", Source: demersTable1,
		}, {
			Name: "feedback", Type: param.Boolean, Default: "true",
			Doc: "if true, only contacts with peers that already had the message make a node lose " +
				"interest; if false (blind), every contact does",
			Source: demersTable1,
		}, {
			Name: "stop", Type: param.Choice, Choices: []string{"counter", "coin", "heard", "never"},
			Default: "counter",
			Doc: "when a node stops spreading a message: counter (after k consecutive cycles without a " +
				"useful contact), coin (with probability 1/k after each useless contact), heard (after " +
				"receiving it k times, which the last nodes never do) or never",
			Source: demersTable1,
		}, {
			Name: "k", Type: param.Integer, Min: 1, Max: 1_000_000, Default: "5",
			Doc: "threshold of the stop rule: k cycles for counter, probability 1/k for " +
				"coin, k copies for heard", Source: demersTable1 + ", where k=5 misses 0.1% of the nodes",
		},
		gossip.PeersParam(),
	}
	return append(params, fixedIntervalIn(rumorCycles.Params(), "pull", "pushpull")...)
}

func newRumorConfig(v param.Values) (*rumorConfig, error) {
	timing, err := rumorCycles.Config(v)
	return &rumorConfig{
		direction: directionOf(v.Choice("mode")), fanout: v.Int("fanout"), feedback: v.Bool("feedback"),
		stop: stopRules[v.Choice("stop")], k: uint32(v.Int("k")), timing: timing,
		newChooser: gossip.ChooserFor(v),
	}, err
}
