package gossip

import (
	"math"
	"slices"
)

// pushSum is push-sum (Kempe, Dobra, Gehrke, FOCS 2003, section 2): every node holds a sum and a
// weight. In each cycle it sends half of both to a peer. It adds what it receives. Its estimate is the
// sum divided by the weight.
//
// A lost packet takes its mass along, and then the estimates converge to a wrong result. So a node
// sends nothing on a link that it knows to be down.
type pushSum struct {
	aggregation
	held SumWeight
	down []NodeID // peers whose links are down
}

func pushSumProtocol() ProtocolInfo {
	return ProtocolInfo{
		Name:    "pushsum",
		Summary: "compute the mean or the sum of all nodes' values by passing on sums and weights",
		Doc: `
Each node holds a sum, initially its own value, and a weight. In each cycle it sends half of both to a
random peer, and it adds whatever it receives. Its estimate is the sum divided by the weight. All
estimates converge to the mean of the values, or to their sum if only node 1 starts with a weight. No
messages are spread. Any sum and weight lost with a failed link or node stays missing from the result.`[1:],
		Source:       "Kempe, Dobra, Gehrke, FOCS 2003, section 2",
		RelaysAtOnce: true, // no message is relayed, so none waits
		Aggregates:   true, ContactsPeers: true,
		Params: append([]Param{{
			Name: "weight", Type: Choice, Choices: []string{"all", "one"}, Default: "all",
			Doc: "which nodes start with weight 1 instead of 0: all (the estimate is the mean) or one " +
				"(only node 1; the estimate is the sum)",
			Source: "Kempe, Dobra, Gehrke 2003, section 2",
		}}, aggregationParams()...),
		prefetch: prefetchPushSum,
		prepare: func(v values) func() protocolState {
			cfg := v.aggregation()
			cfg.oneWeight = v["weight"] == 1
			return func() protocolState { return &pushSum{aggregation: newAggregation(cfg)} }
		},
	}
}

func (p *pushSum) setValue(id NodeID, value float64) {
	p.held.Sum = value
	if !p.cfg.oneWeight || id == 1 {
		p.held.Weight = 1
	}
	p.stability.last = p.ratio()
}

func (p *pushSum) sumWeight() SumWeight { return p.held }

// estimate returns no estimate while the weight is 0, or so small that the ratio is not finite.
func (p *pushSum) estimate() (float64, bool) {
	if r := p.ratio(); !math.IsNaN(r) {
		return r, true
	}
	return 0, false
}

func (p *pushSum) settled() bool { return p.isSettled(p.ratio()) }

// ratio returns the estimate, NaN for none.
func (p *pushSum) ratio() float64 {
	if r := p.held.Sum / p.held.Weight; p.held.Weight > 0 && !math.IsInf(r, 0) {
		return r
	}
	return math.NaN()
}

func (p *pushSum) timerFired(n *Node, timer Timer) {
	if !p.startsCycle(n, timer, p.ratio()) {
		return
	}
	if peer, ok := p.choosePeer(n); ok && !slices.Contains(p.down, peer) {
		half := SumWeight{Sum: float64(p.held.Sum / 2), Weight: float64(p.held.Weight / 2)}
		p.held.Sum -= half.Sum // not = half: the smallest numbers cannot be halved exactly
		p.held.Weight -= half.Weight
		n.sendSumWeight(peer, Push, 0, half)
	}
	p.setNextCycle(n)
}

func (p *pushSum) receive(n *Node, _ NodeID, packet *Packet) {
	if packet.Kind == Push {
		p.addMass(n, packet.SumWeight)
	}
}

func (p *pushSum) addMass(n *Node, s SumWeight) {
	held := SumWeight{Sum: p.held.Sum + s.Sum, Weight: p.held.Weight + s.Weight}
	if held.check() != nil {
		return // no real values add up to this
	}
	p.held, p.stability.heard = held, true
	p.speedUp(n, p.ratio())
}

func (p *pushSum) linkChanged(_ *Node, peer NodeID, up bool) {
	at := slices.Index(p.down, peer)
	switch {
	case up && at >= 0:
		p.down = slices.Delete(p.down, at, at+1)
	case !up && at < 0:
		p.down = append(p.down, peer)
	}
}
