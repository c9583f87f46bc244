package advise

import (
	"encoding/json"

	"gossip/internal/study/advise/spreadtime"
)

// This file has the JSON fields of advise that exist only for scripts written for release 7dd5df4. No text
// output, recommendation or exit code depends on them.

// predictedSetting is what a Prediction is about.
type predictedSetting struct {
	protocol, variant string
	question          Question
	degree, level     int
}

// MarshalJSON adds the predicted rounds, and the packets of the protocols whose Packets depend on them.
func (p Prediction) MarshalJSON() ([]byte, error) {
	type current Prediction // without this method
	cost := p.cost()
	if p.Packets == nil {
		p.Packets = &Packets{Payload: cost.Payload, Control: cost.Control}
	}
	return json.Marshal(struct {
		current
		Rounds float64 `json:"rounds"` // expected, until the last delivery
	}{current(p), cost.Rounds})
}

// cost predicts the rounds. It predicts packets only for the protocols that never stop.
func (p Prediction) cost() spreadtime.Cost {
	const (
		hybridK, hybridPeriod  = 2, 10 // see protocols
		minPlumtreeReliability = 0.01  // below it, the prediction of the waits is far too high
	)
	s, q := p.setting, p.setting.question
	net := spreadtime.Network{Living: q.living(), Degree: s.degree, Alive: q.aliveChance(), Loss: q.Loss}
	switch {
	case s.protocol == "antientropy":
		return net.AntiEntropy()
	case s.protocol == "hybrid":
		return net.Hybrid(hybridK, hybridPeriod)
	case s.variant == "pushpull":
		return net.PushPull()
	case s.variant == "feedback":
		return spreadtime.Cost{Rounds: net.Mongering(s.level)}
	case s.variant == "once":
		return spreadtime.Cost{Rounds: net.Fanout(s.level)}
	case s.protocol == "plumtree" && p.Reliability >= minPlumtreeReliability:
		return spreadtime.Cost{Rounds: net.Plumtree()}
	}
	return spreadtime.Cost{Rounds: net.Relay()}
}
