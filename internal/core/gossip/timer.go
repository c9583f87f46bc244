package gossip

import "time"

// Timer identifies one of the timers of a node. Drivers only hand it back. Each SetTimer action fires once,
// and none has to be cancelled, because a node ignores a timer that it no longer needs.
//
// The protocol, the membership and the core each have a range of numbers. A protocol numbers its timers from
// 0, and a membership from FirstMembershipTimer.
type Timer uint8

// FirstMembershipTimer is the first number after the range of the protocol.
const FirstMembershipTimer Timer = 64

const firstCoreTimer Timer = 128

const (
	timerSession    = firstCoreTimer + iota // a reply in a reconciliation is overdue, or a Poke is due
	timerForget                             // messages have become too old, see Limits.Retain
	timerLinger                             // packets have waited long enough, see linger.go
	timerStateCycle                         // the next cycle of the shared state
	timerStatePull                          // a part of the shared state is overdue
)

func (t Timer) ofProtocol() bool   { return t < FirstMembershipTimer }
func (t Timer) ofMembership() bool { return t >= FirstMembershipTimer && t < firstCoreTimer }

// Alarm is the state of a timer of which only the last setting counts. It holds the time when it is due. The
// zero value is not set.
type Alarm time.Duration

// Set makes a timer fire at a time since the Unix epoch, in place of any earlier setting.
func (a *Alarm) Set(e *Env, timer Timer, at time.Duration) {
	if time.Duration(*a) != at {
		*a = Alarm(at)
		action := e.node().addAction(SetTimer, 0)
		action.Timer, action.At = timer, at
	}
}

// Advance is Set, unless the alarm is due earlier anyway.
func (a *Alarm) Advance(e *Env, timer Timer, at time.Duration) {
	if *a == 0 || time.Duration(*a) > at {
		a.Set(e, timer, at)
	}
}

// Clear unsets the alarm, and tells the driver that it need not wake for the timer.
func (a *Alarm) Clear(e *Env, timer Timer) {
	*a = 0
	e.node().addAction(DropTimer, 0).Timer = timer
}

// IsSet reports whether the alarm is set.
func (a *Alarm) IsSet() bool { return *a != 0 }

// Due reports whether the alarm is due, and if so unsets it. Call it when the timer fires.
func (a *Alarm) Due(e *Env) bool {
	if *a == 0 || e.Now() < time.Duration(*a) {
		return false
	}
	*a = 0
	return true
}

// Within returns a random time in the next interval, so that nodes that start together do not act together.
func (e *Env) Within(interval time.Duration) time.Duration {
	return e.Now() + 1 + time.Duration(e.Rand().Int64N(int64(interval)))
}
