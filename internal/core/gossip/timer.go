package gossip

import "time"

// FirstMembershipTimer is the first number of the membership's timers. The protocol's timers have lower numbers, and
// the core's timers begin at firstCoreTimer.
//
// A driver need not interpret a Timer; it only hands the Timer back. Each SetTimer action fires once. A driver never
// has to cancel a timer, because an obsolete timer does no harm when it fires.
const FirstMembershipTimer Timer = 64

const firstCoreTimer Timer = 128

const (
	timerSession    = firstCoreTimer + iota // a reply in a reconciliation is overdue, or a Poke is due
	timerForget                             // messages have become too old, see Limits.Retain
	timerLinger                             // packets have waited long enough, see linger.go
	timerStateCycle                         // the next cycle of the shared state
	timerStatePull                          // a part of the shared state is overdue
)

func isProtocolTimer(t Timer) bool { return t < FirstMembershipTimer }

// IsMembershipTimer reports whether a timer belongs to the membership.
func IsMembershipTimer(t Timer) bool { return t >= FirstMembershipTimer && t < firstCoreTimer }

// SetTimer implements protocol.Env.
func (e *Env) SetTimer(t Timer, at time.Duration) { InnerEnv{e}.SetTimer(ownTimer(t), at) }

// DropTimer implements protocol.Env.
func (e *Env) DropTimer(t Timer) { InnerEnv{e}.DropTimer(ownTimer(t)) }

// ownTimer returns t, and panics if the number is outside the range of the protocol's timers.
func ownTimer(t Timer) Timer {
	if !isProtocolTimer(t) {
		panic("the number of a timer must be 0 to 63")
	}
	return t
}

// MembershipTimer returns the core's number for a timer of a user's membership, which numbers its timers from 0.
func MembershipTimer(t Timer) Timer { return FirstMembershipTimer + ownTimer(t) }

// SetTimer is like Env.SetTimer, but also accepts the timers of the membership and the core.
func (e InnerEnv) SetTimer(t Timer, at time.Duration) {
	a := e.node().addAction(SetTimer, 0)
	a.Timer, a.At = t, at
}

// DropTimer is like Env.DropTimer, but also accepts the timers of the membership and the core.
func (e InnerEnv) DropTimer(t Timer) { e.node().addAction(DropTimer, 0).Timer = t }

// Within returns a random time after now, and at most interval later. This jitter keeps nodes that start together from
// acting together.
func (e InnerEnv) Within(interval time.Duration) time.Duration {
	wait := 1 + e.Rand().Int64N(int64(interval)) // 1 ns to interval
	return e.Now() + time.Duration(wait)
}
