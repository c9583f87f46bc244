package protocol

import "time"

// Timer identifies a timer of a node. A protocol numbers its timers from 0 to 63.
type Timer uint8

// Alarm wraps a timer so that only the time that was set last counts. The zero value is an alarm that is not set.
type Alarm struct{ at time.Duration }

// Set makes a timer fire at a time such as e.Now()+delay, in place of any earlier setting.
func (a *Alarm) Set(e Env, t Timer, at time.Duration) {
	if a.at != at {
		a.at = at
		e.SetTimer(t, at)
	}
}

// Advance is like Set, but only brings the alarm forward: it does nothing if the alarm is already set to an earlier
// time.
func (a *Alarm) Advance(e Env, t Timer, at time.Duration) {
	if a.at == 0 || a.at > at {
		a.at = at
		e.SetTimer(t, at)
	}
}

// Clear unsets the alarm.
func (a *Alarm) Clear(e Env, t Timer) {
	a.at = 0
	e.DropTimer(t)
}

// At returns when the alarm is due; 0 if it is not set.
func (a *Alarm) At() time.Duration { return a.at }

// Due reports whether the alarm is due, and if so unsets it. Call it in Behavior.TimerFired, because the timer also
// fires for settings that were replaced.
func (a *Alarm) Due(e Env) bool {
	if a.at == 0 || e.Now() < a.at {
		return false
	}
	a.at = 0
	return true
}
