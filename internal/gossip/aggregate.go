package gossip

import (
	"errors"
	"fmt"
	"math"
)

// Aggregation computes the mean or the sum of one value from each node: pushsum.go and averaging.go. The mass
// is what all nodes and packets hold together. Exchanges move mass, but do not change how much there is, so
// the estimates can only converge to the right result.
//
// The same exchanges give the same bits on every machine. Some processors round x*y + z only once, and a
// compiler may turn a halving into a multiplication. So each half is converted to float64 explicitly before
// it is added to something: that forces the rounding.

// aggregator has the further methods of a protocol that aggregates.
type aggregator interface {
	// setValue is called once, before start, with the value of the node.
	setValue(id NodeID, value float64)
	// addMass adds to what the node holds, unless no real values could add up to the result.
	addMass(n *Node, s SumWeight)
	sumWeight() SumWeight
	estimate() (float64, bool)
	settled() bool
}

// exchanger is a protocol that lets the driver choose who exchanges with whom, see Protocol.Pairing.
type exchanger interface {
	exchangeWith(n *Node, peer NodeID)
}

// MaxValue is the largest absolute value that a node can begin with. The sum of as many values as there
// can be nodes stays far below maxMass.
const MaxValue = 1e290

// maxMass is the largest absolute value in a SumWeight. Twice as much is still a finite number.
const maxMass = 0x1p1000

func checkValue(value float64) error {
	if !(math.Abs(value) <= MaxValue) { // nor is it NaN
		return fmt.Errorf("the value must be a number between %g and %g, not %v", -MaxValue, MaxValue, value)
	}
	return nil
}

func (s SumWeight) check() error {
	if !(math.Abs(s.Sum) <= maxMass) {
		return fmt.Errorf("received sum %v is out of range", s.Sum)
	}
	if !(s.Weight >= 0 && s.Weight <= maxMass) {
		return fmt.Errorf("received weight %v is negative or out of range", s.Weight)
	}
	return nil
}

// Mass returns the mass that the packet carries. While it is in flight, neither node has this mass.
func (p *Packet) Mass() SumWeight {
	switch p.Kind {
	case Push:
		return p.SumWeight
	case Correct:
		return SumWeight{Sum: p.SumWeight.Sum}
	}
	return SumWeight{}
}

// Estimate returns what the node takes for the result, and whether it has an estimate. Only nodes that
// aggregate have one.
func (n *Node) Estimate() (float64, bool) {
	if a, ok := n.protocol.(aggregator); ok {
		return a.estimate()
	}
	return 0, false
}

// Settled reports whether the estimate has stopped changing, as the parameters digits and rounds define
// it. The node still exchanges with its peers, and its estimate may change again.
func (n *Node) Settled() bool {
	a, ok := n.protocol.(aggregator)
	return ok && a.settled()
}

// SumWeight returns the mass that the node holds.
func (n *Node) SumWeight() SumWeight {
	if a, ok := n.protocol.(aggregator); ok {
		return a.sumWeight()
	}
	return SumWeight{}
}

// addInput changes the mass, so that all estimates move to the new result.
func (n *Node) addInput(amount float64) error {
	a, ok := n.protocol.(aggregator)
	if !ok {
		return errors.New("the protocol does not aggregate values, so it takes no input")
	}
	a.addMass(n, SumWeight{Sum: amount})
	return nil
}

// aggregation is what push-sum and averaging have in common.
//
// A node that has settled goes on exchanging. If it stopped, it would keep its mass from the peers that
// have not settled, and they would agree on another result. It may slow down, as max_interval allows.
type aggregation struct {
	emptyMethods
	cfg        *aggregationConfig
	chooser    chooser
	cycleTimer cycleTimer
	stability  stability
}

// aggregationConfig holds the parameters; all nodes share it.
type aggregationConfig struct {
	timing         cycleConfig
	chooser        func() chooser
	tolerance      float64
	rounds         uint16
	oneWeight      bool // pushsum: only node 1 has weight
	pairedByDriver bool // averaging: the driver draws the pairs
}

func aggregationParams() []Param {
	const course = "a common course exercise: the ratio changes by less than 1e-10 for three rounds"
	params := []Param{
		{
			Name: "digits", Type: Integer, Min: 1, Max: 15, Default: "10",
			Doc: "precision in decimal places: an estimate counts as stable if it changes by less than " +
				"10^-digits, or only in its last three bits",
			Source: course,
		}, {
			Name: "rounds", Type: Integer, Unit: "cycles", Min: 1, Max: 1000, Default: "3",
			Doc: "number of consecutive cycles with a stable estimate after which a node has settled (it " +
				"keeps exchanging); cycles in which nothing arrived do not count", Source: course,
		},
		peersParam(),
	}
	const source = "our choice: about 1,000 round trips on one machine, so that exchanges rarely overlap"
	return append(params, cycleParams("", "exchange", "100ms", "0", "a node's estimate is stable", source)...)
}

func (v values) aggregation() *aggregationConfig {
	return &aggregationConfig{
		timing: v.cycleConfig("", timerCycle), chooser: choosers()[v["peers"]].create,
		tolerance: math.Pow10(-int(v["digits"])), rounds: uint16(v["rounds"]),
	}
}

func newAggregation(cfg *aggregationConfig) aggregation {
	return aggregation{cfg: cfg, chooser: cfg.chooser()}
}

// isSettled reports whether a node with this estimate has settled. Packets that arrived since its last
// cycle must not have changed the estimate either.
func (a *aggregation) isSettled(estimate float64) bool {
	return a.stability.cycles >= a.cfg.rounds && a.stability.unchanged(a.cfg, estimate)
}

func (a *aggregation) start(n *Node) {
	if !a.cfg.pairedByDriver {
		a.cycleTimer.setFirst(n, &a.cfg.timing)
	}
}

func (a *aggregation) repaired(_ *Node, _ int) bool {
	return true // aggregation spreads no messages
}

// startsCycle reports whether the timer starts a new cycle. If so, it first ends the last one.
func (a *aggregation) startsCycle(n *Node, timer Timer, estimate float64) bool {
	if !a.cycleTimer.due(n, &a.cfg.timing, timer) {
		return false
	}
	if n.peers.Len() == 0 {
		a.stability.heard = true // without peers the estimate is final
	}
	a.stability.endCycle(a.cfg, estimate)
	return true
}

// choosePeer chooses a peer that accepts a contact, and reports whether it found one.
func (a *aggregation) choosePeer(n *Node) (NodeID, bool) {
	if n.peers.Len() == 0 {
		return 0, false
	}
	return n.contact(a.chooser, a.chooser(n))
}

// setNextCycle sets the timer for the next cycle, which may come later if the node has settled.
func (a *aggregation) setNextCycle(n *Node) {
	a.cycleTimer.setNext(n, &a.cfg.timing, a.stability.cycles >= a.cfg.rounds)
}

// speedUp ends the longer intervals of a settled node when its estimate changes.
func (a *aggregation) speedUp(n *Node, estimate float64) {
	if a.cycleTimer.interval > a.cfg.timing.interval && !a.stability.unchanged(a.cfg, estimate) {
		a.cycleTimer.speedUp(n, &a.cfg.timing)
	}
}

// stability tells whether the estimate of a node has stopped changing. A cycle counts if something arrived.
type stability struct {
	last   float64 // estimate at the end of the last cycle that counted; NaN: none
	cycles uint16  // consecutive cycles that counted and changed nothing
	heard  bool    // something arrived in this cycle
}

// endCycle ends a cycle. It does not count if nothing arrived, as in every third cycle of push-sum: then it
// says nothing about the other nodes.
func (c *stability) endCycle(cfg *aggregationConfig, estimate float64) {
	if !c.heard {
		return
	}
	c.heard = false
	if !c.unchanged(cfg, estimate) {
		c.cycles = 0
	} else if c.cycles < cfg.rounds {
		c.cycles++
	}
	c.last = estimate
}

// unchanged compares an estimate with the last one. It ignores the last bits, because those of a large number
// change with every rounding. NaN is always a change.
func (c *stability) unchanged(cfg *aggregationConfig, estimate float64) bool {
	const lastBits = 1.0 / (1 << 50)
	return math.Abs(estimate-c.last) < max(cfg.tolerance, float64(math.Abs(estimate)*lastBits))
}

func (*aggregation) active() bool { return true }
