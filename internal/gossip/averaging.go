package gossip

import "math"

// averaging is push-pull averaging (Jelasity, Montresor, Babaoglu, ACM TOCS 2005): in each cycle a node
// exchanges values with a peer, and both continue with the mean of the two.
//
// In the paper exchanges must not overlap: if the value of a node changed between its request and the reply,
// the reply would overwrite the change. Here the reply is a difference. The peer subtracts it from its value,
// and the node adds it to the value that it has by then. So the mass stays the same, unless a reply is lost.
//
// The values must also converge. A node that sent more requests before the first reply came would correct the
// same difference several times. If replies took longer than a cycle, the values would grow without bound. So
// a node waits for one reply at a time, for replyCycles cycles. That is one cycle unless replies are slow, so
// a lost reply costs no time. If two nodes ask each other at the same time, only one reply changes the
// values: otherwise the two would just swap them.
type averaging struct {
	aggregation
	value         float64
	waitingFor    NodeID // peer that has to reply; 0: none
	cycle         uint16 // number of the current cycle, modulo 65,536
	exchangeCycle uint16 // cycle of the latest request; it is the Number of its packets
	replyCycles   uint16 // cycles that a reply may take
}

// maxReplyCycles is the upper limit of replyCycles.
const maxReplyCycles = 1 << 10

func averagingProtocol() ProtocolInfo {
	return ProtocolInfo{
		Name:    "averaging",
		Summary: "compute the mean of all nodes' values by pairwise averaging",
		Doc: `
Each node starts with a value. In each cycle it exchanges values with a random peer, and both adopt the
mean of the two, so all values converge to the global mean. No messages are spread. If a reply is lost
with a link, or a node fails with its value, the result stays too high or too low.`[1:],
		Source:       "Jelasity, Montresor, Babaoglu, ACM TOCS 2005",
		RelaysAtOnce: true, // no message is relayed, so none waits
		Aggregates:   true, ContactsPeers: true,
		Params: append([]Param{{
			Name: "pairing", Type: Choice, Choices: []string{"initiate", "random", "matching"},
			Default: "initiate",
			Doc: "how nodes are paired in a cycle: initiate (each node picks a peer), random (as many " +
				"random pairs as nodes) or matching (two perfect matchings); random and matching need " +
				"simulate --synchronous",
			Source: "Jelasity, Montresor, Babaoglu 2005: initiate needs no coordinator, and the other two " +
				"are the baselines of the paper's analysis",
		}}, aggregationParams()...),
		prefetch: prefetchAveraging,
		prepare: func(v values) func() protocolState {
			cfg := v.aggregation()
			cfg.pairedByDriver = v["pairing"] != 0
			return func() protocolState { return &averaging{aggregation: newAggregation(cfg)} }
		},
	}
}

func (a *averaging) setValue(_ NodeID, value float64) {
	a.value, a.stability.last, a.replyCycles = value, value, 1
}

func (a *averaging) sumWeight() SumWeight { return SumWeight{Sum: a.value, Weight: 1} }

func (a *averaging) estimate() (float64, bool) { return a.value, true }

func (a *averaging) settled() bool { return a.isSettled(a.value) }

func (a *averaging) timerFired(n *Node, timer Timer) {
	if !a.startsCycle(n, timer, a.value) {
		return
	}
	if a.cycle++; a.waitingFor == 0 || a.cycle-a.exchangeCycle >= a.replyCycles {
		a.waitingFor = 0
		if peer, ok := a.choosePeer(n); ok {
			a.waitingFor, a.exchangeCycle = peer, a.cycle
			a.sendExchange(n, peer)
		}
	}
	a.setNextCycle(n)
}

// exchangeWith starts an exchange with a peer that the driver chose. The driver makes sure that exchanges do
// not overlap.
func (a *averaging) exchangeWith(n *Node, peer NodeID) {
	if a.cfg.pairedByDriver {
		a.sendExchange(n, peer)
	}
}

func (a *averaging) sendExchange(n *Node, peer NodeID) {
	n.sendSumWeight(peer, Exchange, a.exchangeCycle, SumWeight{Sum: a.value})
}

func (a *averaging) receive(n *Node, from NodeID, p *Packet) {
	switch p.Kind {
	case Exchange:
		if a.waitingFor == from && n.id < from { // both asked: only the peer's reply counts
			n.sendSumWeight(from, Correct, p.Number, SumWeight{})
			return
		}
		half := float64((a.value - p.SumWeight.Sum) / 2)
		n.sendSumWeight(from, Correct, p.Number, SumWeight{Sum: half})
		a.addMass(n, SumWeight{Sum: -half})
	case Correct:
		a.replyReceived(p.Number)
		a.addMass(n, p.SumWeight)
	}
}

// replyReceived adapts replyCycles to the time that a reply took. A late reply raises it to what would
// have been enough. A reply in time sets it to half as much again as that reply took.
func (a *averaging) replyReceived(number uint16) {
	took := min(a.cycle-number, maxReplyCycles)
	switch {
	case number != a.exchangeCycle:
		a.replyCycles = max(a.replyCycles, took+1)
	case a.waitingFor != 0:
		a.waitingFor = 0
		a.replyCycles = took + took/2 + 1
	}
}

// addMass changes the value. If the driver chooses the pairs, there are no cycles, and each exchange
// counts as one.
func (a *averaging) addMass(n *Node, s SumWeight) {
	value := a.value + s.Sum
	if !(math.Abs(value) <= maxMass) {
		return // no real values add up to this
	}
	a.value, a.stability.heard = value, true
	if a.cfg.pairedByDriver {
		a.stability.endCycle(a.cfg, value)
	} else {
		a.speedUp(n, value)
	}
}

// linkChanged stops waiting for a reply that was lost with the link.
func (a *averaging) linkChanged(_ *Node, peer NodeID, up bool) {
	if !up && a.waitingFor == peer {
		a.waitingFor, a.replyCycles = 0, 1
	}
}
