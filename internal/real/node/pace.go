package node

import "time"

// To accept a message costs a periodic protocol next to nothing: the work comes in later cycles, and most of it
// at other nodes. By the time that links lag, clients have published seconds of work. So they get an allowance
// for each tick. Like the congestion window of TCP, it starts small, grows while it is used up and the cycles
// are on time, and shrinks while cycles are postponed.
const (
	paceTick = 50 * time.Millisecond
	// After maxPaceTicks without a message, the pace starts over.
	maxPaceTicks = 100

	// Costs are in bytes of text. A relay without its text takes about as long to handle as messageCost bytes.
	messageCost = 1 << 10
	// networkBurst is what clients may publish at once after a pause, at all nodes together. The share of a
	// node is at least minBurst.
	networkBurst = 4096 * messageCost
	minBurst     = 32 * messageCost
	// stepsPerBurst is a node's burst divided by its first allowance, which is also the least growth in a tick.
	stepsPerBurst = 16
)

// pace limits how fast clients publish one class of messages.
type pace struct {
	burst     float64
	allowance float64       // for each tick
	credit    float64       // what is left; a message may take more, and then the next one waits
	tickAt    time.Duration // when the current tick began
	postponed time.Duration // postponement.total at the last update
}

// newPace returns the pace of a node in a network of the given size.
func newPace(nodes int) pace { return pace{burst: float64(max(networkBurst/max(nodes, 1), minBurst))} }

func (p *pace) step() float64 { return p.burst / stepsPerBurst }

// admits reports whether a message may be published now. postponed is postponement.total.
func (p *pace) admits(now, postponed time.Duration) bool {
	switch ticks := (now - p.tickAt) / paceTick; {
	case ticks > maxPaceTicks:
		p.allowance, p.credit, p.tickAt, p.postponed = p.step(), p.burst, now, postponed
	case ticks > 0:
		late := min(float64(postponed-p.postponed)/float64(ticks*paceTick), 1)
		for range ticks {
			p.tick(late)
		}
		p.tickAt, p.postponed = p.tickAt+ticks*paceTick, postponed
	}
	return p.credit > 0
}

// tick ends a tick, in which cycles were postponed for the fraction late of the time. The allowance settles
// where that is less than half: the network is busy, and cycles take less than twice their interval.
func (p *pace) tick(late float64) {
	if p.credit <= 0 {
		p.allowance += max(1-2*late, 0) * (p.step() + p.allowance/8)
	} else if p.allowance > p.step() { // an allowance that is not used says nothing about the network
		p.allowance -= p.allowance / 16
	}
	p.allowance -= late * p.allowance / 2
	p.credit = min(p.credit+p.allowance, max(p.burst, p.allowance))
}

// charge takes the cost of a text. It is at most two bursts, so that an idle network takes large texts
// without long pauses. Debts do not add up: a client that has waited long enough publishes without credit.
func (p *pace) charge(textBytes int) {
	p.credit = max(p.credit, 0) - min(float64(messageCost+textBytes), 2*p.burst)
}
