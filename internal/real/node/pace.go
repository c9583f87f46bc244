package node

import "time"

// Accepting a message costs a periodic protocol almost nothing: the work comes in later cycles, and mostly at other
// nodes. By the time that links lag, clients have already published seconds of work. So clients get an allowance for
// each tick. Like the congestion window of TCP, the allowance starts small. It grows while clients use it up and the
// cycles are on time, and shrinks while cycles are postponed.
const (
	paceTick = 50 * time.Millisecond
	// After maxPaceTicks without a message, the pace starts over.
	maxPaceTicks = 100

	// messageCost is the fixed cost of a message. Costs are measured in bytes of text: handling a relay without its
	// text takes about as long as handling this many bytes.
	messageCost = 1 << 10
	// networkBurst is the cost that the clients of all nodes together may publish at once after a pause. Each node
	// gets an equal share, but at least minBurst.
	networkBurst = 4096 * messageCost
	minBurst     = 32 * messageCost
	// stepsPerBurst divides a node's burst into steps. One step is the initial allowance, and also the base amount
	// by which the allowance grows in a tick.
	stepsPerBurst = 16
)

// pace limits how fast clients publish one class of messages.
type pace struct {
	burst     float64       // the node's share of networkBurst
	allowance float64       // the credit that each tick adds
	credit    float64       // the cost that may still be published; if it is not positive, the next message waits
	tickAt    time.Duration // when the current tick began
	postponed time.Duration // the value of postponement.total at the last update
}

// newPace returns the pace of a node in a network of the given size.
func newPace(nodes int) pace {
	share := networkBurst / max(nodes, 1)
	return pace{burst: float64(max(share, minBurst))}
}

func (p *pace) step() float64 { return p.burst / stepsPerBurst }

// admits brings the pace up to date, and reports whether a message may be published now. postponed is the current
// value of postponement.total.
func (p *pace) admits(now, postponed time.Duration) bool {
	ticks := (now - p.tickAt) / paceTick
	switch {
	case ticks > maxPaceTicks:
		p.allowance = p.step()
		p.credit = p.burst
		p.tickAt = now
		p.postponed = postponed
	case ticks > 0:
		elapsed := ticks * paceTick
		lateFraction := min(float64(postponed-p.postponed)/float64(elapsed), 1)
		for range ticks {
			p.endTick(lateFraction)
		}
		p.tickAt += elapsed
		p.postponed = postponed
	}
	return p.credit > 0
}

// endTick adapts the allowance, and adds it to the credit. lateFraction is the fraction of the time for which cycles
// were postponed. Under load, the allowance settles at a value at which lateFraction is below one half. The network is
// then busy, and cycles take less than twice their interval.
func (p *pace) endTick(lateFraction float64) {
	isUsedUp := p.credit <= 0
	if isUsedUp {
		fullGrowth := p.step() + p.allowance/8
		growthFactor := max(1-2*lateFraction, 0) // 1 if cycles are on time, and 0 if they are late half of the time
		p.allowance += growthFactor * fullGrowth
	} else if p.allowance > p.step() {
		// An allowance that is not used says nothing about the network, so it slowly decays.
		p.allowance -= p.allowance / 16
	}

	// Late cycles shrink the allowance, by half if they were late for the whole tick.
	p.allowance -= lateFraction * p.allowance / 2

	maxCredit := max(p.burst, p.allowance)
	p.credit = min(p.credit+p.allowance, maxCredit)
}

// charge deducts the cost of a message from the credit. The cost is at most two bursts, so that an idle network
// accepts large texts without long pauses. A negative credit is first reset to 0. Otherwise the debt could grow
// without bound, because a client that has waited long enough publishes even without credit.
func (p *pace) charge(textBytes int) {
	cost := min(float64(messageCost+textBytes), 2*p.burst)
	p.credit = max(p.credit, 0) - cost
}
