package gossip

import (
	"errors"
	"fmt"
	"math"

	"gossip/protocol"
)

// Statistic says what an aggregation computes from the values of the nodes.
type Statistic uint8

// The statistics.
const (
	// Mean is the total sum divided by the total weight. The Behavior must be a MassHolder.
	Mean Statistic = iota
	// Median is approximate: the nodes agree on a value that is near the median in rank.
	Median
)

// Aggregator is the Behavior of a protocol whose goal is Aggregation.
type Aggregator interface {
	// SetValue is called once, before Start, with the value of the node.
	SetValue(id NodeID, value float64)
	// Estimate returns the node's estimate of the result, and whether it has one.
	Estimate() (float64, bool)
	// Settled reports whether the estimate has stopped changing.
	Settled() bool
}

// MassHolder is an Aggregator that computes a Mean. Each node, and each packet in flight, holds some mass, which is a
// sum together with a weight (SumWeight). Exchanges move mass without changing its total, so the estimates can only
// converge to the right result.
type MassHolder interface {
	// AddMass adds s to the mass that the node holds, unless the result would fail SumWeight.Check.
	AddMass(e protocol.Env, s SumWeight)
	// SumWeight returns the mass that the node holds.
	SumWeight() SumWeight
}

// Exchanger is an Aggregator that lets the driver choose which nodes exchange values, see InnerSetup.Pairing.
type Exchanger interface {
	ExchangeWith(e protocol.Env, peer NodeID)
}

// MaxValue is the largest absolute value that a node can begin with. Even in the largest possible network, the sum
// of all values stays far below MaxMass.
const MaxValue = 1e290

// MaxMass is the largest absolute value in a SumWeight. Adding two such values cannot overflow a float64.
const MaxMass = 0x1p1000

func checkValue(value float64) error {
	if !(math.Abs(value) <= MaxValue) { // negated, so that NaN fails too
		return fmt.Errorf("the value must be a number between %g and %g, not %v", -MaxValue, MaxValue, value)
	}
	return nil
}

// Check returns an error if the sum or the weight is NaN or out of range, and so cannot come from valid values.
func (s SumWeight) Check() error {
	if !(math.Abs(s.Sum) <= MaxMass) {
		return fmt.Errorf("received sum %v is out of range", s.Sum)
	}
	if !(s.Weight >= 0 && s.Weight <= MaxMass) {
		return fmt.Errorf("received weight %v is negative or out of range", s.Weight)
	}
	return nil
}

// Mass returns the mass that the packet carries. While the packet is in flight, neither node holds this mass.
func (p *Packet) Mass() SumWeight {
	if p.Kind.CarriesMass {
		return p.SumWeight
	}
	return SumWeight{}
}

// Estimate returns the node's estimate of the result, and whether it has one. Only an Aggregator has estimates.
func (n *Node) Estimate() (float64, bool) {
	if a, ok := n.behavior.(Aggregator); ok {
		return a.Estimate()
	}
	return 0, false
}

// Settled reports whether the estimate has stopped changing. The node still exchanges with its peers, and its
// estimate may change again.
func (n *Node) Settled() bool {
	a, ok := n.behavior.(Aggregator)
	return ok && a.Settled()
}

// SumWeight returns the mass that the node holds.
func (n *Node) SumWeight() SumWeight {
	if a, ok := n.behavior.(MassHolder); ok {
		return a.SumWeight()
	}
	return SumWeight{}
}

// addInput adds an amount to the node's sum, so that all estimates move to the new result.
func (n *Node) addInput(amount float64) error {
	if holder, ok := n.behavior.(MassHolder); ok {
		holder.AddMass(n.env(), SumWeight{Sum: amount})
		return nil
	}

	if _, ok := n.behavior.(Aggregator); ok {
		return errors.New("the protocol reads the input only when the node starts")
	}
	return errors.New("the protocol does not aggregate values, so it takes no input")
}
