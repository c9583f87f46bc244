package detection

import (
	"time"

	"gossip/internal/base/idset"
	"gossip/internal/model/measure"
)

// alarm is a period during which some nodes list a live node as dead.
type alarm struct {
	accusers idset.Set     // the nodes that still list the node as dead
	beganAt  time.Duration // when the first node declared it dead
	endedAt  time.Duration // when an accuser last withdrew

	lateWithdrawers idset.Set // the accusers that have withdrawn, but not within briefDeath after beganAt
	isPrivate       bool      // the alarm is false, and has not been part of a pool death
}

// alarmGap is the longest interruption of an alarm: a false positive within this time after an alarm has ended
// continues that alarm, instead of raising a new one. The gap is needed where each node judges by itself. One silence
// of a member can then lead to verdicts that do not overlap: early accusers withdraw before late accusers begin.
const alarmGap = 10 * time.Second

// briefDeath is about twice the time in which a refutation reaches a whole pool. A node that believes a death for a
// shorter time has only heard of it early, so nothing is wrong with that node.
const briefDeath = 3 * time.Second

// accuse notes that a node lists the member as dead.
func (a *alarm) accuse(node int, isPoolDeath bool) {
	a.accusers.Add(node)
	if isPoolDeath {
		a.isPrivate = false
	}
}

// withdraw notes that a node does not list the member as dead. a may be nil.
func (a *alarm) withdraw(node int, now time.Duration) {
	if a == nil || !a.accusers.Has(node) {
		return
	}

	a.accusers.Remove(node)
	a.endedAt = now
	if now-a.beganAt >= briefDeath {
		a.lateWithdrawers.Add(node)
	}
}

// addIfPrivate adds the alarm about a member to deaths, if it is private. a may be nil.
func (a *alarm) addIfPrivate(deaths measure.Deaths, member int) {
	if a == nil || !a.isPrivate {
		return
	}

	believers := a.accusers.Union(&a.lateWithdrawers)
	if believers.Len() == 0 {
		deaths.Brief[member]++
		return
	}
	addPrivate(deaths, member, believers)
}
