package gossip

import "time"

// FirstMembershipTimer is the first number after the range of the protocol's timers. The range of the core follows
// that of the membership. Drivers only hand a Timer back: each SetTimer action fires once, and none has to be cancelled.
const FirstMembershipTimer Timer = 64

const firstCoreTimer Timer = 128

const (
	timerSession    = firstCoreTimer + iota // a reply in a reconciliation is overdue, or a Poke is due
	timerForget                             // messages have become too old, see Limits.Retain
	timerLinger                             // packets have waited long enough, see linger.go
	timerStateCycle                         // the next cycle of the shared state
	timerStatePull                          // a part of the shared state is overdue
)

func isProtocolTimer(t Timer) bool   { return t < FirstMembershipTimer }
func isMembershipTimer(t Timer) bool { return t >= FirstMembershipTimer && t < firstCoreTimer }

// SetTimer implements protocol.Env.
func (e *Env) SetTimer(t Timer, at time.Duration) { InnerEnv{e}.SetTimer(ownTimer(t), at) }

// DropTimer implements protocol.Env.
func (e *Env) DropTimer(t Timer) { InnerEnv{e}.DropTimer(ownTimer(t)) }

func ownTimer(t Timer) Timer {
	if !isProtocolTimer(t) {
		panic("the number of a timer must be 0 to 63")
	}
	return t
}

// SetTimer also sets the timers of the membership and the core.
func (e InnerEnv) SetTimer(t Timer, at time.Duration) {
	a := e.node().addAction(SetTimer, 0)
	a.Timer, a.At = t, at
}

// DropTimer also drops the timers of the membership and the core.
func (e InnerEnv) DropTimer(t Timer) { e.node().addAction(DropTimer, 0).Timer = t }

// Within returns a random time in the next interval, so that nodes that start together do not act together.
func (e InnerEnv) Within(interval time.Duration) time.Duration {
	return e.Now() + 1 + time.Duration(e.Rand().Int64N(int64(interval)))
}
