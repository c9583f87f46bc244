package aggregate

import (
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// aggregation is what the protocols of this package have in common.
//
// A node has settled when its estimate of the result has stopped changing. It then keeps exchanging. If it stopped, it
// would withhold its mass (its share of the sum of all values) from the peers that have not settled, and they would
// agree on a different result. A settled node may slow down, as far as max_interval allows.
type aggregation struct {
	protocol.Base
	cfg        *config
	cycleTimer protocol.Cycle

	// The next three fields track whether the estimate has stopped changing. A cycle counts toward that only if the
	// node received something during the cycle.
	lastEstimate float64 // the estimate at the end of the last counted cycle; NaN if there is none
	stableCycles uint16  // the number of consecutive counted cycles that left the estimate unchanged
	hasHeard     bool    // the node has received something in the current cycle

	isLying bool
	cycle   uint16 // the number of the current cycle, modulo 65,536
}

// config holds the parameters; all nodes share it.
type config struct {
	timing         protocol.Cycle
	interval       time.Duration // the time between two cycles of a node that has not slowed down
	tolerance      float64       // a change of the estimate below this amount is ignored
	cyclesToSettle uint16        // the number of stable cycles after which a node has settled
	oneWeight      bool          // in pushsum, only node 1 starts with a weight
	pairedByDriver bool          // in averaging, the simulator (the driver) chooses which nodes exchange
}

const timerCycle protocol.Timer = 0

var cycles = protocol.Cycles{
	Activity: "exchange",
	Idle:     "a node's estimate is stable",
	Interval: 100 * time.Millisecond,
	Source:   "our choice: about 1,000 round trips on one machine, so that exchanges rarely overlap",
	Timer:    timerCycle,
}

func aggregationParams() []protocol.Param {
	const course = "a common course exercise: the ratio changes by less than 1e-10 for three rounds"
	params := []protocol.Param{
		{
			Name: "digits", Min: 1, Max: 15, Default: 10,
			Doc: "precision in decimal places: an estimate counts as stable if it changes by less than " +
				"10^-digits, or only in its last three bits",
			Source: course,
		}, {
			Name: "rounds", Unit: "cycles", Min: 1, Max: 1000, Default: 3,
			Doc: "number of consecutive cycles with a stable estimate after which a node has settled (it " +
				"keeps exchanging); cycles in which nothing arrived do not count",
			Source: course,
		},
		protocol.ContactParam(),
	}
	return append(params, cycles.Params()...)
}

func newConfig(v protocol.Values) *config {
	return &config{
		timing:         cycles.New(v),
		interval:       v.Duration("interval"),
		tolerance:      math.Pow10(-v.Int("digits")),
		cyclesToSettle: uint16(v.Int("rounds")),
	}
}

func newAggregation(cfg *config) aggregation {
	return aggregation{cfg: cfg, cycleTimer: cfg.timing}
}

// isSettled reports whether the node has settled, given its current estimate. The estimate must have been stable
// for enough cycles, and the packets that arrived since the last cycle must not have changed it.
func (a *aggregation) isSettled(estimate float64) bool {
	return a.stableCycles >= a.cfg.cyclesToSettle && a.unchanged(estimate)
}

func (a *aggregation) Start(e protocol.Env) {
	if !a.cfg.pairedByDriver {
		a.cycleTimer.Start(e)
	}
}

// startsCycle reports whether the timer starts a new cycle. If so, it ends the previous cycle and increments a.cycle.
func (a *aggregation) startsCycle(e protocol.Env, timer protocol.Timer, estimate float64) bool {
	if !a.cycleTimer.Due(e, timer) {
		return false
	}

	if e.Peers().Len() == 0 {
		a.hasHeard = true // a node without peers hears nothing, but its estimate is final, so the cycle counts
	}
	a.endCycle(estimate)
	a.cycle++
	return true
}

// setNextCycle sets the timer for the next cycle, which may come later if the node has settled.
func (a *aggregation) setNextCycle(e protocol.Env) {
	isIdle := a.stableCycles >= a.cfg.cyclesToSettle
	a.cycleTimer.Next(e, isIdle)
}

// speedUp restores the normal interval if the node has slowed down and the given estimate differs from lastEstimate.
func (a *aggregation) speedUp(e protocol.Env, estimate float64) {
	if a.cycleTimer.Interval() > a.cfg.interval {
		a.hurryIfChanged(e, estimate) // a separate function, so that speedUp is small enough to inline
	}
}

func (a *aggregation) hurryIfChanged(e protocol.Env, estimate float64) {
	if !a.unchanged(estimate) {
		a.cycleTimer.Hurry(e)
	}
}

// endCycle records whether the estimate stayed stable during the cycle that ends. It ignores a cycle in which nothing
// arrived, because such a cycle says nothing about the other nodes. In push-sum, about one cycle in three is like that.
func (a *aggregation) endCycle(estimate float64) {
	if !a.hasHeard {
		return
	}
	a.hasHeard = false

	if !a.unchanged(estimate) {
		a.stableCycles = 0
	} else if a.stableCycles < a.cfg.cyclesToSettle {
		a.stableCycles++
	}
	a.lastEstimate = estimate
}

// unchanged reports whether an estimate equals lastEstimate, within the tolerance. It ignores the last bits, because
// in a large number they change with every rounding. NaN always counts as a change.
func (a *aggregation) unchanged(estimate float64) bool {
	const lastBits = 1.0 / (1 << 50) // the relative size of the last three bits
	return math.Abs(estimate-a.lastEstimate) < max(a.cfg.tolerance, float64(math.Abs(estimate)*lastBits))
}

func (*aggregation) Active(protocol.Env) bool { return true }

var meanTask = gossip.Task{
	Work:      "computes a mean",
	Result:    "mean",
	Progress:  "estimate",
	Guarantee: "all estimates converge to one value, which is exact if nothing is lost",
}
