package aggregate

import (
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// aggregation is what the protocols of this package have in common.
//
// A node that has settled goes on exchanging. If it stopped, it would keep its mass from the peers that
// have not settled, and they would agree on another result. It may slow down, as max_interval allows.
type aggregation struct {
	protocol.Base
	cfg        *config
	cycleTimer protocol.Cycle

	// The next three fields tell whether the estimate has stopped changing. A cycle counts if something arrived.
	lastEstimate float64 // at the end of the last cycle that counted; NaN: none
	stableCycles uint16  // consecutive cycles that counted and changed nothing
	hasHeard     bool    // something arrived in this cycle

	isLying bool
	cycle   uint16 // number of the current cycle, modulo 65,536
}

// config holds the parameters; all nodes share it.
type config struct {
	timing         protocol.Cycle
	interval       time.Duration
	tolerance      float64
	rounds         uint16
	oneWeight      bool // pushsum: only node 1 has weight
	pairedByDriver bool // averaging: the driver draws the pairs
}

const timerCycle protocol.Timer = 0

var cycles = protocol.Cycles{
	Activity: "exchange", Idle: "a node's estimate is stable", Interval: 100 * time.Millisecond,
	Source: "our choice: about 1,000 round trips on one machine, so that exchanges rarely overlap",
	Timer:  timerCycle,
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
				"keeps exchanging); cycles in which nothing arrived do not count", Source: course,
		},
		protocol.ContactParam(),
	}
	return append(params, cycles.Params()...)
}

func newConfig(v protocol.Values) *config {
	return &config{
		timing: cycles.New(v), interval: v.Duration("interval"),
		tolerance: math.Pow10(-v.Int("digits")), rounds: uint16(v.Int("rounds")),
	}
}

func newAggregation(cfg *config) aggregation {
	return aggregation{cfg: cfg, cycleTimer: cfg.timing}
}

// isSettled reports whether a node with this estimate has settled. Packets that arrived since its last
// cycle must not have changed the estimate either.
func (a *aggregation) isSettled(estimate float64) bool {
	return a.stableCycles >= a.cfg.rounds && a.unchanged(estimate)
}

func (a *aggregation) Start(e protocol.Env) {
	if !a.cfg.pairedByDriver {
		a.cycleTimer.Start(e)
	}
}

// startsCycle reports whether the timer starts a new cycle. If so, it first ends the last one.
func (a *aggregation) startsCycle(e protocol.Env, timer protocol.Timer, estimate float64) bool {
	if !a.cycleTimer.Due(e, timer) {
		return false
	}
	if e.Peers().Len() == 0 {
		a.hasHeard = true // without peers the estimate is final
	}
	a.endCycle(estimate)
	a.cycle++
	return true
}

// setNextCycle sets the timer for the next cycle, which may come later if the node has settled.
func (a *aggregation) setNextCycle(e protocol.Env) {
	a.cycleTimer.Next(e, a.stableCycles >= a.cfg.rounds)
}

// speedUp ends the longer intervals of a settled node when its estimate changes.
func (a *aggregation) speedUp(e protocol.Env, estimate float64) {
	if a.cycleTimer.Interval() > a.cfg.interval {
		a.hurryIfChanged(e, estimate) // a call of its own, so that the usual case is inlined
	}
}

func (a *aggregation) hurryIfChanged(e protocol.Env, estimate float64) {
	if !a.unchanged(estimate) {
		a.cycleTimer.Hurry(e)
	}
}

// endCycle ends a cycle. It does not count if nothing arrived, as in every third cycle of push-sum: then it
// says nothing about the other nodes.
func (a *aggregation) endCycle(estimate float64) {
	if !a.hasHeard {
		return
	}
	a.hasHeard = false
	if !a.unchanged(estimate) {
		a.stableCycles = 0
	} else if a.stableCycles < a.cfg.rounds {
		a.stableCycles++
	}
	a.lastEstimate = estimate
}

// unchanged compares an estimate with the last one. It ignores the last bits, because those of a large number
// change with every rounding. NaN is always a change.
func (a *aggregation) unchanged(estimate float64) bool {
	const lastBits = 1.0 / (1 << 50)
	return math.Abs(estimate-a.lastEstimate) < max(a.cfg.tolerance, float64(math.Abs(estimate)*lastBits))
}

func (*aggregation) Active(protocol.Env) bool { return true }

var meanTask = gossip.Task{
	Work: "computes a mean", Result: "mean", Progress: "estimate",
	Guarantee: "all estimates converge to one value, which is exact if nothing is lost",
}
