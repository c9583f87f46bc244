package advise

import (
	"encoding/json"

	"gossip/internal/study/advise/spreadtime"
)

// This file has the JSON fields of advise that exist only for scripts written for release 7dd5df4. No text
// output, recommendation or exit code depends on them.

// predictedSetting holds the protocol, the network and the settings for which a Prediction was made.
type predictedSetting struct {
	protocol, variant string
	question          Question
	degree, level     int
}

// MarshalJSON adds the predicted rounds. It also fills in Packets for the protocols whose packets depend on the
// number of rounds.
func (p Prediction) MarshalJSON() ([]byte, error) {
	type current Prediction // the same fields without this method, which would call itself
	cost := p.cost()
	if p.Packets == nil {
		p.Packets = &Packets{Payload: cost.Payload, Control: cost.Control}
	}

	return json.Marshal(struct {
		current
		Rounds float64 `json:"rounds"` // the expected rounds until the last delivery
	}{current(p), cost.Rounds})
}

// cost predicts the rounds until the last delivery. For the protocols that never stop, it also predicts the packets.
func (p Prediction) cost() spreadtime.Cost {
	const (
		hybridK, hybridPeriod  = 2, 10 // the settings of hybrid in the table in protocols.go
		minPlumtreeReliability = 0.01  // below this, net.Plumtree predicts far too long waits; net.Relay is used
	)

	s := p.setting
	q := s.question
	net := spreadtime.Network{LiveNodes: q.live(), Degree: s.degree, Alive: q.aliveChance(), Loss: q.Loss}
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
