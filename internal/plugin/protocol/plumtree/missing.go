package plumtree

import (
	"fmt"
	"slices"
	"time"

	"gossip/protocol"
)

// missingMessage is a message that peers announced but that has not arrived.
type missingMessage struct {
	announcers  []announcer   // the peers to ask, in order; those already asked come last
	announcedAt time.Duration // when the first announcement arrived
	graftAt     time.Duration // when the node next asks for the message
	timesAsked  int           // the number of requests for the message so far, to all announcers together

	// space is the backing array of announcers while there is only one announcer. It saves an allocation.
	space [1]announcer
}

// announcer is a peer that has announced a message which this node lacked.
type announcer struct {
	peer  protocol.NodeID
	hops  uint32 // the number of hops from the origin to the peer
	asked bool
}

// add adds an announcer before those that were already asked, and reports whether it is new.
func (m *missingMessage) add(a announcer) bool {
	if includes(m.announcers, a.peer) {
		return false
	}

	at := slices.IndexFunc(m.announcers, func(known announcer) bool { return known.asked })
	if at < 0 {
		at = len(m.announcers)
	}
	m.announcers = slices.Insert(m.announcers, at, a)
	return true
}

// indexOfAddressee returns the index of the first announcer to which one of the requests is addressed, or -1. The
// request already adds the link to that announcer to the tree, so asking it for this message too adds no other link.
func (m *missingMessage) indexOfAddressee(requests []request) int {
	return slices.IndexFunc(m.announcers, func(a announcer) bool { return requestTo(requests, a.peer) != nil })
}

// ask returns the notice that asks announcer i for the message, and moves the announcer to the end of the list.
func (m *missingMessage) ask(key protocol.Key, i int) protocol.Notice {
	a := m.announcers[i]
	a.asked = true
	m.announcers = slices.Delete(m.announcers, i, i+1)
	m.announcers = append(m.announcers, a)
	m.timesAsked++
	return protocol.Notice{Key: key, Value: a.hops}
}

// includes reports whether a peer is among the announcers.
func includes(announcers []announcer, peer protocol.NodeID) bool {
	return slices.ContainsFunc(announcers, func(a announcer) bool { return a.peer == peer })
}

// Describe implements protocol.Describer.
func (t *plumtree) Describe(protocol.Env) protocol.State {
	requested := 0
	for _, m := range t.missing {
		if m.timesAsked > 0 {
			requested++
		}
	}

	switch {
	case requested > 0:
		return protocol.State{Text: fmt.Sprintf("has asked for overdue messages (%d) with GRAFT", requested)}
	case len(t.missing) > 0:
		return protocol.State{Text: fmt.Sprintf("waits for the tree to bring announced messages (%d)", len(t.missing))}
	}
	return protocol.State{}
}
