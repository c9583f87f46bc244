package phi

import "gossip/internal/core/gossip"

// joining is the state of a node that enters a running network. It asks its contacts for their members, one
// after the other and without waiting for its cycles, and skips those that it has heard of meanwhile. It has
// joined when it has no contact left to ask, and awaits no answer to a Syn or an Echo.
type joining struct {
	asked   int // position of the next contact
	awaited int // members with isAwaited
	cycles  int // since the node last sent a request
}

// answerCycles is the number of cycles that begin before the node gives up on its requests. Two make sure that
// it waits for at least one interval.
const answerCycles = 2

func (p *phi) Joined() bool { return p.joining == nil }

// await notes that a request was sent to a member.
func (p *phi) await(m member) {
	if j := p.joining; j != nil && !m.isAwaited {
		m.isAwaited, j.awaited, j.cycles = true, j.awaited+1, 0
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

// expireJoinRequests is called in each cycle.
func (p *phi) expireJoinRequests(e gossip.MemberEnv) {
	if p.joining == nil {
		return
	}
	if p.joining.cycles++; p.joining.cycles >= answerCycles {
		for i := range p.list.statuses {
			p.list.statuses[i].isAwaited = false
		}
		p.joining.awaited = 0
		p.continueJoining(e)
	}
}

func (p *phi) continueJoining(e gossip.MemberEnv) {
	j := p.joining
	for ; j.awaited == 0 && j.asked < p.contacts.Len(); j.asked++ {
		if m := p.ensure(p.contacts.At(j.asked)); !m.isKnown() {
			p.await(m)
			p.sendSyn(e, m.id)
		}
	}
	if j.awaited == 0 {
		p.joining = nil
	}
}
