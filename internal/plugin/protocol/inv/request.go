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

	place      int // the index of the message in the agenda, plus 1; 0 if it is not in the agenda
	notice     protocol.Notice
	announcers []announcer
	awaited    protocol.NodeID // the announcer whose reply the node waits for; 0 if there is none
}

// announcer is a peer that has a wanted message.
type announcer struct {
	peer        protocol.NodeID
	isPreferred bool // the node has dialed the peer
	wasAsked    bool
	readyAt     time.Duration // the earliest time at which the peer may be asked
}

// maxAnnouncers bounds the announcers of all wanted messages together.
const maxAnnouncers = 1 << 17

// addAnnouncer notes that a peer has a message that the node lacks. The caller must call requestDue.
func (r *relay) addAnnouncer(e protocol.Env, peer protocol.NodeID, notice protocol.Notice) {
	m := r.wanted[notice.Key]
	isKnownAnnouncer := m != nil && m.indexOf(peer) >= 0
	if e.Declines(notice.Key) || isKnownAnnouncer {
		return
	}
	if r.announcers >= maxAnnouncers {
		// Reconcile instead, so that one peer that fills the table cannot block the messages of the other peers.
		e.PullFrom(peer)
		return
	}

	if m == nil {
		if r.wanted == nil {
			r.wanted = make(map[protocol.Key]*wantedMessage)
		}
		m = &wantedMessage{notice: notice}
		r.wanted[notice.Key] = m
	}

	a := announcer{peer: peer, isPreferred: e.Dialed(peer), readyAt: e.Now()}
	if !a.isPreferred && notice.Value != block {
		a.readyAt += r.cfg.inboundDelay
	}
	m.announcers = append(m.announcers, a)
	r.announcers++

	isFirst := len(m.announcers) == 1
	isReadySooner := m.awaited == 0 && a.readyAt < m.deadline
	if isFirst || isReadySooner {
		r.requests.schedule(m, a.readyAt)
	}
}

func (m *wantedMessage) indexOf(peer protocol.NodeID) int {
	return slices.IndexFunc(m.announcers, func(a announcer) bool { return a.peer == peer })
}

// requestDue requests the messages whose deadline has come. It gives up on a message once all its announcers have been
// asked.
func (r *relay) requestDue(e protocol.Env) {
	var asked []protocol.NodeID
	var notices [][]protocol.Notice // notices[k] lists the messages to request from asked[k]
	for len(r.requests) > 0 && r.requests[0].deadline <= e.Now() {
		m := r.requests[0]
		m.awaited = 0

		a := m.nextAnnouncer(e)
		switch {
		case a == nil || e.Declines(m.notice.Key):
			r.forget(m)
		case a.readyAt > e.Now():
			r.requests.schedule(m, a.readyAt)
		default:
			a.wasAsked = true
			m.awaited = a.peer
			r.requests.schedule(m, e.Now()+r.cfg.requestTimeout)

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
	r.setRequestAlarm(e)
}

func (r *relay) setRequestAlarm(e protocol.Env) {
	if len(r.requests) > 0 {
		r.requestAlarm.Advance(e, timerRequest, r.requests[0].deadline)
	} else if r.requestAlarm.At() != 0 {
		r.requestAlarm.Clear(e, timerRequest)
	}
}

// nextAnnouncer chooses the announcer to ask next, or returns nil if all have been asked. As in Bitcoin Core, it
// chooses at random among the announcers that are ready, and takes a preferred one if it can. If none is ready, it
// returns the announcer that becomes ready first.
func (m *wantedMessage) nextAnnouncer(e protocol.Env) (best *announcer) {
	ties := 0 // the number of announcers so far that are as good as best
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

// precedes reports whether a should be asked before other: it is ready sooner, or it is ready equally soon and only a
// is preferred.
func (a *announcer) precedes(other *announcer, now time.Duration) bool {
	at, otherAt := max(a.readyAt, now), max(other.readyAt, now)
	if at != otherAt {
		return at < otherAt
	}
	return a.isPreferred && !other.isPreferred
}

func (r *relay) forget(m *wantedMessage) {
	r.requests.remove(m)
	r.announcers -= len(m.announcers)
	delete(r.wanted, m.notice.Key)
	if len(r.wanted) == 0 {
		r.wanted = nil // releases the memory, because a map never shrinks
	}
}

// cancelRequests requests again the messages that the node awaits from a peer. If isGone is true, it also removes the
// peer from all announcers. Otherwise the peer may be asked again.
func (r *relay) cancelRequests(e protocol.Env, peer protocol.NodeID, isGone bool) {
	for _, m := range slices.Clone(r.requests) {
		at := m.indexOf(peer)
		if at < 0 {
			continue
		}

		if isGone {
			m.announcers = slices.Delete(m.announcers, at, at+1)
			r.announcers--
		} else {
			m.announcers[at].wasAsked = false
		}
		if m.awaited == peer || m.awaited == 0 {
			r.requests.schedule(m, e.Now())
		}
	}
	r.requestDue(e)
}
