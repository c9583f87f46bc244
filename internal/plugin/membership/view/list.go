package view

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// Entry is a member in a List. The fields other than Data are those of gossip.Member.
type Entry[T any] struct {
	ID    gossip.NodeID
	Data  T // what the membership keeps about the member; up to 4 bytes fit into the padding after ID
	Since time.Duration
	By    gossip.NodeID
	State gossip.MemberState
	Cause gossip.Cause
}

// NoData is the Data of a list that needs none.
type NoData struct{}

// NewEntry returns an entry for a live member. by is the node that has just reported the member, or 0 if the member
// comes from the list of contacts.
func NewEntry[T any](e gossip.MemberEnv, by, id gossip.NodeID) Entry[T] {
	return Entry[T]{ID: id, Since: e.Now(), By: by, Cause: causeOf(by)}
}

func causeOf(by gossip.NodeID) gossip.Cause {
	if by == 0 {
		return gossip.Contact
	}
	return gossip.Told
}

// Member returns the entry without its data.
func (m Entry[T]) Member() gossip.Member {
	return gossip.Member{ID: m.ID, Since: m.Since, By: m.By, State: m.State, Cause: m.Cause}
}

// List is a short list of members. Lookups scan it.
type List[T any] []Entry[T]

// Len implements gossip.Peers.
func (l *List[T]) Len() int { return len(*l) }

// At implements gossip.Peers.
func (l *List[T]) At(i int) gossip.NodeID { return (*l)[i].ID }

// Index returns the position of a member, or -1.
func (l List[T]) Index(id gossip.NodeID) int {
	for i := range l {
		if l[i].ID == id {
			return i
		}
	}
	return -1
}

// Has reports whether a member is in the list.
func (l List[T]) Has(id gossip.NodeID) bool { return l.Index(id) >= 0 }

// Find returns the entry of a member, and whether there is one.
func (l List[T]) Find(id gossip.NodeID) (Entry[T], bool) {
	if i := l.Index(id); i >= 0 {
		return l[i], true
	}
	return Entry[T]{}, false
}

// Members yields the members in order, and reports whether yield has accepted all of them.
func (l List[T]) Members(yield func(gossip.Member) bool) bool {
	for _, m := range l {
		if !yield(m.Member()) {
			return false
		}
	}
	return true
}

// Add appends an entry like that of NewEntry, and returns a pointer to it so that the caller can set its Data. The
// pointer is valid until the list changes.
func (l *List[T]) Add(e gossip.MemberEnv, by, id gossip.NodeID) *Entry[T] {
	*l = append(*l, Entry[T]{})
	m := &(*l)[len(*l)-1]
	m.ID = id
	m.Since = e.Now()
	m.By = by
	m.Cause = causeOf(by)
	return m
}

// Remove removes a member, and reports whether it was in the list.
func (l *List[T]) Remove(id gossip.NodeID) bool {
	i := l.Index(id)
	if i >= 0 {
		*l = slices.Delete(*l, i, i+1)
	}
	return i >= 0
}

// Prefetch loads the list into the processor's cache. It reads every second entry, because a cache line holds more than
// two entries. The result is meaningless, but keeps the compiler from removing the reads.
func (l List[T]) Prefetch() (sum int) {
	for i := len(l) - 1; i >= 0; i -= 2 {
		sum += int(l[i].ID)
	}
	return sum
}

// Link adds a peer to a list of standing links. If the peer is already in the list, Link aborts the exchanges that are
// in progress with that peer. In both cases it tells the protocol that the link is up.
func (l *List[T]) Link(e gossip.MemberEnv, id gossip.NodeID) {
	if l.Has(id) {
		e.ResetLink(id)
	} else {
		l.Add(e, id, id) // the peer counts as reported by itself
		e.PeersChanged()
	}
	e.LinkUp(id)
}

// Unlink removes a peer from a list of standing links, and reports whether it was in the list.
func (l *List[T]) Unlink(e gossip.MemberEnv, id gossip.NodeID) bool {
	wasPeer := l.Remove(id)
	if wasPeer {
		e.PeersChanged()
		e.ResetLink(id)
	}
	return wasPeer
}
