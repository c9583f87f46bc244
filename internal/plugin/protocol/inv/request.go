package inv

import (
	"slices"
	"time"

	"gossip/protocol"
)

// wantedMessage is a message that peers have announced, but that has not arrived.
type wantedMessage struct {
	deadline   time.Duration // the timeout of its request, or without one when an announcer may be asked
	place      int           // its index in the agenda plus 1; 0 if it is not there
	notice     protocol.Notice
	announcers []announcer
	awaited    protocol.NodeID // the announcer whose reply the node waits for; 0: none
}

// announcer is a peer that has a wanted message.
type announcer struct {
	peer        protocol.NodeID
	isPreferred bool
	wasAsked    bool
	readyAt     time.Duration // it is not asked earlier
}

// maxAnnouncers bounds the announcers of all wanted messages together.
const maxAnnouncers = 1 << 17

// addAnnouncer notes that a peer has a message that the node lacks. The caller must call requestDue.
func (r *relay) addAnnouncer(e protocol.Env, peer protocol.NodeID, notice protocol.Notice) {
	m := r.wanted[notice.Key]
	switch {
	case e.Declines(notice.Key), m != nil && m.indexOf(peer) >= 0:
		return
	case r.announcers >= maxAnnouncers:
		e.PullFrom(peer) // so one peer that fills the table cannot keep the messages of the others out
		return
	case m == nil:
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
	if len(m.announcers) == 1 || m.awaited == 0 && a.readyAt < m.deadline {
		r.requests.schedule(m, a.readyAt)
	}
}

func (m *wantedMessage) indexOf(peer protocol.NodeID) int {
	return slices.IndexFunc(m.announcers, func(a announcer) bool { return a.peer == peer })
}

// requestDue requests the messages whose deadline has come. It gives up those whose announcers were all asked.
func (r *relay) requestDue(e protocol.Env) {
	var asked []protocol.NodeID
	var notices [][]protocol.Notice // by peer, as in asked
	for len(r.requests) > 0 && r.requests[0].deadline <= e.Now() {
		m := r.requests[0]
		m.awaited = 0
		switch a := m.nextAnnouncer(e); {
		case a == nil || e.Declines(m.notice.Key):
			r.forget(m)
		case a.readyAt > e.Now():
			r.requests.schedule(m, a.readyAt)
		default:
			a.wasAsked, m.awaited = true, a.peer
			r.requests.schedule(m, e.Now()+r.cfg.requestTimeout)
			at := slices.Index(asked, a.peer)
			if at < 0 {
				at, asked, notices = len(asked), append(asked, a.peer), append(notices, nil)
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

// nextAnnouncer chooses among the announcers that were not asked yet, as Bitcoin Core does: at random among those
// that are ready, preferred ones first. If none is ready, it returns the one that will be first, or nil.
func (m *wantedMessage) nextAnnouncer(e protocol.Env) (best *announcer) {
	equals := 0
	for i := range m.announcers {
		a := &m.announcers[i]
		if a.wasAsked {
			continue
		}
		if best == nil || a.precedes(best, e.Now()) {
			best, equals = a, 1
		} else if !best.precedes(a, e.Now()) {
			if equals++; e.Rand().IntN(equals) == 0 {
				best = a
			}
		}
	}
	return best
}

func (a *announcer) precedes(other *announcer, now time.Duration) bool {
	if at, otherAt := max(a.readyAt, now), max(other.readyAt, now); at != otherAt {
		return at < otherAt
	}
	return a.isPreferred && !other.isPreferred
}

func (r *relay) forget(m *wantedMessage) {
	r.requests.remove(m)
	r.announcers -= len(m.announcers)
	if delete(r.wanted, m.notice.Key); len(r.wanted) == 0 {
		r.wanted = nil // a map never shrinks
	}
}

// cancelRequests asks again for the messages that the node awaits from a peer. If the peer is gone, it is no
// longer among the announcers.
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
