package gossip

import (
	"slices"
	"time"
)

// PeerList is a plain list of peers.
type PeerList []NodeID

// Len implements Peers.
func (l *PeerList) Len() int { return len(*l) }

// At implements Peers.
func (l *PeerList) At(i int) NodeID { return (*l)[i] }

// PeerIDs returns the IDs of the given peers in ascending order.
func PeerIDs(peers Peers) []int {
	ids := make([]int, peers.Len())
	for i := range ids {
		ids[i] = int(peers.At(i))
	}
	slices.Sort(ids)
	return ids
}

// Timers holds the timers that one node has set. A node has few timers, so a list is enough. The zero value is empty.
type Timers struct {
	waiting []waitingTimer // ascending by time
}

type waitingTimer struct {
	at    time.Duration // when the timer is due, since the Unix epoch
	timer Timer
}

// Set adds the timer of a SetTimer action, and reports whether it is now the earliest of the waiting timers.
func (t *Timers) Set(at time.Duration, timer Timer) bool {
	i := len(t.waiting)
	for i > 0 && t.waiting[i-1].at > at {
		i--
	}
	t.waiting = slices.Insert(t.waiting, i, waitingTimer{at, timer})
	return i == 0
}

// Drop removes a timer, however often it was set. It is for a DropTimer action.
func (t *Timers) Drop(timer Timer) {
	t.waiting = slices.DeleteFunc(t.waiting, func(w waitingTimer) bool { return w.timer == timer })
}

// Next returns when the first timer is due, and whether there is one.
func (t *Timers) Next() (time.Duration, bool) {
	if len(t.waiting) == 0 {
		return 0, false
	}
	return t.waiting[0].at, true
}

// OfProtocol returns how many of the timers the protocol has set.
func (t *Timers) OfProtocol() (count int) {
	for _, w := range t.waiting {
		if isProtocolTimer(w.timer) {
			count++
		}
	}
	return count
}

// Due removes and returns one timer that is due, for a TimerFired event. It reports whether there was one.
func (t *Timers) Due(now time.Duration) (Timer, bool) {
	if at, exists := t.Next(); !exists || at > now {
		return 0, false
	}
	first := t.waiting[0].timer
	t.waiting = slices.Delete(t.waiting, 0, 1)
	return first, true
}
