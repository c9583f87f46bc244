package aggregate

import (
	"math"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

// pushSum is push-sum (Kempe, Dobra, Gehrke, FOCS 2003, section 2): every node holds a sum and a
// weight. In each cycle it sends half of both to a peer. It adds what it receives. Its estimate is the
// sum divided by the weight.
//
// The sum and weight (the mass) in a lost packet are gone, and the estimates then converge to a wrong result. So a node
// sends nothing on a link that it knows to be down.
type pushSum struct {
	aggregation
	held gossip.SumWeight
	down []protocol.NodeID // peers whose links are down
}

// minMass is the amount below which a node keeps what it sends. If it only sends, or if packets are lost, its sum and
// weight would otherwise underflow, and their ratio would become 1. The mass that this adds is negligible.
const minMass = 1e-200

// Push carries half of the sender's sum and weight.
var Push = &gossip.PacketKind{Name: "push", Verb: "/PUSH", Content: gossip.SumWeightContent, CarriesMass: true}

// PushSum is the catalog row of the protocol pushsum.
var PushSum = declare.BuiltIn(protocol.Protocol{
	Name:    "pushsum",
	Summary: "compute the mean or the sum of all nodes' values by passing on sums and weights",
	Doc: `
Each node holds a sum, initially its own value, and a weight. In each cycle it sends half of both to a
random peer, and it adds whatever it receives. Its estimate is the sum divided by the weight. All
estimates converge to the mean of the values, or to their sum if only node 1 starts with a weight. No
messages are spread. Any sum and weight lost with a failed link or node stays missing from the result.

Differences from the paper: the cycles vary in length (jitter=0 turns this off), and the nodes do not act in
rounds unless you add --synchronous. In the paper, a share that is not delivered returns to its sender, so
that packet loss only delays the exact result.`[1:],
	Source:   "Kempe, Dobra, Gehrke, FOCS 2003, section 2",
	Periodic: true,
	Params: append([]protocol.Param{{
		Name: "weight", Choices: []string{"all", "one"}, Default: "all",
		Doc: "which nodes start with weight 1 instead of 0: all (the estimate is the mean) or one " +
			"(only node 1; the estimate is the sum)",
		Source: "Kempe, Dobra, Gehrke 2003, section 2",
	}}, aggregationParams()...),
	Prepare: preparePushSum,
}, gossip.Extension{Goal: gossip.Aggregation, Task: meanTask, InnerKinds: []*gossip.PacketKind{Push}})

func preparePushSum(v protocol.Values) (protocol.Setup, error) {
	cfg := newConfig(v)
	cfg.oneWeight = v.Choice("weight") == "one"
	return protocol.Setup{
		New: func() protocol.Behavior { return &pushSum{aggregation: newAggregation(cfg)} },
	}, nil
}

func (p *pushSum) SetValue(id protocol.NodeID, value float64) {
	p.held.Sum = value
	if !p.cfg.oneWeight || id == 1 {
		p.held.Weight = 1
	}
	p.lastEstimate = p.ratio()
}

// SetLying implements gossip.Liar. A liar always holds its claim with weight 1, whatever it sends and receives.
func (p *pushSum) SetLying(e protocol.Env, isLying bool, claim float64) {
	p.isLying = isLying
	if isLying {
		p.held = gossip.SumWeight{Sum: claim, Weight: 1}
		p.speedUp(e, claim)
	}
}

func (p *pushSum) SumWeight() gossip.SumWeight { return p.held }

// Estimate returns no estimate while the weight is 0, or so small that the ratio is not finite.
func (p *pushSum) Estimate() (float64, bool) {
	if r := p.ratio(); !math.IsNaN(r) {
		return r, true
	}
	return 0, false
}

func (p *pushSum) Settled() bool { return p.isSettled(p.ratio()) }

// ratio returns the sum divided by the weight, or NaN if the node has no estimate.
func (p *pushSum) ratio() float64 {
	r := p.held.Sum / p.held.Weight
	if p.held.Weight > 0 && !math.IsInf(r, 0) {
		return r
	}
	return math.NaN()
}

func (p *pushSum) TimerFired(e protocol.Env, timer protocol.Timer) {
	if !p.startsCycle(e, timer, p.ratio()) {
		return
	}

	if peer, ok := gossip.Inner(e).Contact(nil); ok && !slices.Contains(p.down, peer) {
		half := gossip.SumWeight{Sum: float64(p.held.Sum / 2), Weight: float64(p.held.Weight / 2)}
		isDrained := max(math.Abs(half.Sum), half.Weight) < minMass
		if !p.isLying && !isDrained {
			p.held.Sum -= half.Sum
			p.held.Weight -= half.Weight
		}

		const noNumber = 0 // a Push has no reply that would have to refer to it
		gossip.Inner(e).SendSumWeight(peer, Push, noNumber, half)
	}

	p.setNextCycle(e)
}

func (p *pushSum) Receive(e protocol.Env, _ protocol.NodeID, _ protocol.Packet) {
	p.AddMass(e, gossip.Inner(e).Received().SumWeight)
}

func (p *pushSum) AddMass(e protocol.Env, s gossip.SumWeight) {
	if p.isLying {
		s = gossip.SumWeight{} // a liar keeps its claim, but the packet still counts as heard
	}

	held := gossip.SumWeight{Sum: p.held.Sum + s.Sum, Weight: p.held.Weight + s.Weight}
	if held.Check() != nil {
		return // the total is NaN or out of range, so s cannot come from valid values
	}

	p.held = held
	p.hasHeard = true
	p.speedUp(e, p.ratio())
}

func (p *pushSum) LinkChanged(_ protocol.Env, peer protocol.NodeID, change protocol.LinkChange) {
	isDown := change == protocol.WentDown
	at := slices.Index(p.down, peer)
	switch {
	case !isDown && at >= 0:
		p.down = slices.Delete(p.down, at, at+1)
	case isDown && at < 0:
		p.down = append(p.down, peer)
	}
}
