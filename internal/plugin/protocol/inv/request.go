package inv

import (
	"slices"
	"time"

	"gossip/protocol"
)

// wantedMessage is a message that peers have announced, but that has not arrived.
type wantedMessage struct {
	// deadline is when the outstanding request for the message times out. If no request is outstanding, it is when the
	// next announcer may be asked.
	deadline time.Duration

	place int // the index of the message in the agenda, plus 1; 0 if it is not in the agenda

	notice     protocol.Notice // the first announcement of the message, which the requests repeat
	announcers []announcer
	awaited    protocol.NodeID // the announcer whose reply the node waits for; 0 if there is none
}

// announcer is a peer that has a wanted message.
type announcer struct {
	peer        protocol.NodeID
	isPreferred bool // the node has dialed the peer, and so asks it before the other announcers
	wasAsked    bool
	readyAt     time.Duration // the earliest time at which the peer may be asked
}

// maxAnnouncers bounds the announcers of all wanted messages together.
const maxAnnouncers = 1 << 17

// addAnnouncer notes that a peer has a message that the node lacks. The caller must call requestDue.
func (n *node) addAnnouncer(e protocol.Env, peer protocol.NodeID, notice protocol.Notice) {
	m := n.wanted[notice.Key]
	isKnownAnnouncer := m != nil && m.indexOf(peer) >= 0
	if e.Declines(notice.Key) || isKnownAnnouncer {
		return
	}
	if n.announcerCount >= maxAnnouncers {
		// Reconcile instead, so that one peer that fills the table cannot block the messages of the other peers.
		e.PullFrom(peer)
		return
	}

	if m == nil {
		if n.wanted == nil {
			n.wanted = make(map[protocol.Key]*wantedMessage)
		}
		m = &wantedMessage{notice: notice}
		n.wanted[notice.Key] = m
	}

	a := announcer{peer: peer, isPreferred: e.Dialed(peer), readyAt: e.Now()}
	if !a.isPreferred && notice.Value != block {
		a.readyAt += n.cfg.inboundDelay
	}
	m.announcers = append(m.announcers, a)
	n.announcerCount++

	isFirst := len(m.announcers) == 1
	isReadySooner := m.awaited == 0 && a.readyAt < m.deadline
	if isFirst || isReadySooner {
		n.agenda.schedule(m, a.readyAt)
	}
}

func (m *wantedMessage) indexOf(peer protocol.NodeID) int {
	return slices.IndexFunc(m.announcers, func(a announcer) bool { return a.peer == peer })
}

// requestDue handles the messages whose deadline has come. It requests each from the next announcer, or gives up on the
// message if all announcers have been asked. The requests to one peer are sent together.
func (n *node) requestDue(e protocol.Env) {
	var asked []protocol.NodeID
	var notices [][]protocol.Notice // notices[k] lists the messages to request from asked[k]
	for len(n.agenda) > 0 && n.agenda[0].deadline <= e.Now() {
		m := n.agenda[0]
		m.awaited = 0

		a := m.nextAnnouncer(e)
		switch {
		case a == nil || e.Declines(m.notice.Key):
			n.stopWanting(m)
		case a.readyAt > e.Now():
			n.agenda.schedule(m, a.readyAt)
		default:
			a.wasAsked = true
			m.awaited = a.peer
			n.agenda.schedule(m, e.Now()+n.cfg.requestTimeout)

			at := slices.Index(asked, a.peer)
			if at < 0 {
				at = len(asked)
				asked = append(asked, a.peer)
				notices = append(notices, nil)
			}
			notices[at] = append(notices[at], m.notice)
		}
	}

	for at, peer := range asked {
		for part := range slices.Chunk(notices[at], maxIDsPerPacket) {
			e.Send(peer, protocol.Packet{Kind: GetData, Notices: part})
		}
	}
	n.setRequestAlarm(e)
}

func (n *node) setRequestAlarm(e protocol.Env) {
	if len(n.agenda) > 0 {
		n.requestAlarm.Advance(e, timerRequest, n.agenda[0].deadline)
	} else if n.requestAlarm.At() != 0 {
		n.requestAlarm.Clear(e, timerRequest)
	}
}

// nextAnnouncer chooses the announcer to ask next, or returns nil if all have been asked. As in Bitcoin Core, it
// chooses at random among the announcers that are ready, and takes a preferred one if it can. If none is ready, it
// returns the announcer that becomes ready first.
func (m *wantedMessage) nextAnnouncer(e protocol.Env) (best *announcer) {
	ties := 0 // the number of announcers so far that are as good as best, including best itself
	for i := range m.announcers {
		a := &m.announcers[i]
		if a.wasAsked {
			continue
		}

		switch {
		case best == nil || a.precedes(best, e.Now()):
			best = a
			ties = 1
		case !best.precedes(a, e.Now()): // a tie: reservoir sampling gives each of the announcers the same chance
			ties++
			if e.Rand().IntN(ties) == 0 {
				best = a
			}
		}
	}
	return best
}

// precedes reports whether announcer a should be asked before other. The announcer that is ready sooner comes first. In
// a tie, a preferred announcer comes first.
func (a *announcer) precedes(other *announcer, now time.Duration) bool {
	at, otherAt := max(a.readyAt, now), max(other.readyAt, now) // all announcers that are ready now count as equal
	if at != otherAt {
		return at < otherAt
	}
	return a.isPreferred && !other.isPreferred
}

// stopWanting drops a wanted message, because it has arrived or because the node gives up on it.
func (n *node) stopWanting(m *wantedMessage) {
	n.agenda.remove(m)
	n.announcerCount -= len(m.announcers)
	delete(n.wanted, m.notice.Key)
	if len(n.wanted) == 0 {
		n.wanted = nil // releases the memory, because a map never shrinks
	}
}

// reassignRequests stops waiting for the replies of a peer, and chooses again whom to ask for the messages that the
// peer has announced. If isGone is true, the peer no longer counts as an announcer. Otherwise it may be asked again.
func (n *node) reassignRequests(e protocol.Env, peer protocol.NodeID, isGone bool) {
	for _, m := range slices.Clone(n.agenda) { // a copy, because schedule reorders the agenda
		at := m.indexOf(peer)
		if at < 0 {
			continue
		}

		if isGone {
			m.announcers = slices.Delete(m.announcers, at, at+1)
			n.announcerCount--
		} else {
			m.announcers[at].wasAsked = false
		}

		awaitsOtherPeer := m.awaited != 0 && m.awaited != peer
		if !awaitsOtherPeer {
			n.agenda.schedule(m, e.Now())
		}
	}
	n.requestDue(e)
}
