package phi

import "gossip/internal/core/gossip"

// joining is the state of a node that is joining a running network. The node asks its contacts for their members, one
// after the other and without waiting for its cycles. It skips the contacts that it has heard of meanwhile. It has
// joined when it has no contact left to ask, and awaits no answer to a Syn or an Echo.
type joining struct {
	nextContact int // the position of the next contact to ask
	awaited     int // the number of members whose isAwaited is set
	cycles      int // the number of cycles since the node last sent a request
}

// answerCycles is the number of cycles that must begin before the node gives up on its requests. The first cycle may
// begin just after a request, so only the second cycle ensures that the node has waited for a full interval.
const answerCycles = 2

func (p *phi) Joined() bool { return p.joining == nil }

// await notes that a request was sent to a member. It does nothing once the node has joined.
func (p *phi) await(m member) {
	if j := p.joining; j != nil && !m.isAwaited {
		m.isAwaited = true
		j.awaited++
		j.cycles = 0
	}
}

// stopAwaiting is called when a member has answered, or cannot be reached.
func (p *phi) stopAwaiting(e gossip.MemberEnv, id gossip.NodeID) {
	if m, found := p.list.find(id); found && m.isAwaited {
		m.isAwaited = false
		p.joining.awaited--
		p.continueJoining(e)
	}
}

// expireJoinRequests gives up on the unanswered requests of a joining node after answerCycles. It is called in each
// cycle.
func (p *phi) expireJoinRequests(e gossip.MemberEnv) {
	if p.joining == nil {
		return
	}

	p.joining.cycles++
	if p.joining.cycles >= answerCycles {
		for i := range p.list.statuses {
			p.list.statuses[i].isAwaited = false
		}
		p.joining.awaited = 0
		p.continueJoining(e)
	}
}

// continueJoining asks the next unknown contact, unless the node awaits an answer. If no such contact is left, the node
// has joined.
func (p *phi) continueJoining(e gossip.MemberEnv) {
	j := p.joining
	for j.awaited == 0 && j.nextContact < p.contacts.Len() {
		m := p.ensure(p.contacts.At(j.nextContact))
		if !m.isKnown() {
			p.await(m)
			p.sendSyn(e, m.id)
		}
		j.nextContact++
	}

	if j.awaited == 0 {
		p.joining = nil
	}
}
