package plumtree

import (
	"slices"
	"time"

	"gossip/protocol"
)

// request lists the messages that a node asks one peer for in a single GRAFT.
type request struct {
	peer     protocol.NodeID
	notices  []protocol.Notice
	addsLink bool // the link to the peer joins the tree; otherwise it stays as it is
}

// The limits for missing messages.
const (
	// maxMissing is the number of missing messages that a node tracks at most.
	maxMissing = 1 << 16

	// maxGrafts is how often a node asks each announcer for a message before it gives up. In a real network one request
	// is enough, because a link that is up loses nothing. But simulated faults can drop a request or its reply. The
	// wait between requests doubles, because a peer that is only slow would reply to every request.
	maxGrafts = 8

	// maxExtraChecks is the number of entries of the graft queue that askForMore looks at.
	maxExtraChecks = 4096

	// maxTimeoutFactor bounds the adaptive wait for a message, as a multiple of graft_timeout.
	maxTimeoutFactor = 8

	// missingPerTimeout makes a node that has fallen behind wait longer: one more graft_timeout for every
	// missingPerTimeout missing messages. See firstRequestAt.
	missingPerTimeout = 256

	// lookBackFactor says how far isMerelyDelayed looks back from an announcement, as a multiple of graft_timeout.
	lookBackFactor = 2
)

// arrived records the arrival of a message, and returns the peers that have announced it. It updates the delay estimate
// with the time since the first announcement, or with 0 if the message was not announced.
func (t *plumtree) arrived(now time.Duration, key protocol.Key) []announcer {
	m := t.missing[key]
	if m == nil {
		t.updateDelay(0)
		return nil
	}

	delete(t.missing, key)
	t.updateDelay(now - m.announcedAt)
	if m.timesAsked == 0 { // the tree delivered the message without a request
		isAnnouncer := func(peer protocol.NodeID) bool { return includes(m.announcers, peer) }
		t.askedLazy = slices.DeleteFunc(t.askedLazy, isAnnouncer)
		for _, a := range m.announcers {
			t.noteCaughtUp(a.peer, now)
		}
	}
	return m.announcers
}

// peerTime is an entry of plumtree.caughtUp.
type peerTime struct {
	peer protocol.NodeID
	at   time.Duration
}

// noteCaughtUp records that the tree has just delivered a message that the peer had announced.
func (t *plumtree) noteCaughtUp(peer protocol.NodeID, now time.Duration) {
	if i := slices.IndexFunc(t.caughtUp, func(c peerTime) bool { return c.peer == peer }); i >= 0 {
		t.caughtUp[i].at = now
	} else {
		t.caughtUp = append(t.caughtUp, peerTime{peer: peer, at: now})
	}
}

// isMerelyDelayed reports whether a missing message is probably just waiting in some node's send queue. The
// evidence is that the tree still works: shortly before the message was announced, or at any time since, the tree has
// delivered another message that one of the same peers had announced. If the tree had a gap, it would deliver none of
// the messages that the peers beyond the gap announce.
func (t *plumtree) isMerelyDelayed(m *missingMessage) bool {
	shortlyBeforeAnnouncement := m.announcedAt - lookBackFactor*t.cfg.graftTimeout
	return slices.ContainsFunc(t.caughtUp, func(c peerTime) bool {
		return c.at > shortlyBeforeAnnouncement && includes(m.announcers, c.peer)
	})
}

// updateDelay adds a measured time from announcement to arrival to the smoothed mean and deviation. The weights 1/8
// and 1/4 are those of RFC 6298.
func (t *plumtree) updateDelay(delay time.Duration) {
	difference := delay - t.meanDelay
	t.delayDeviation += (difference.Abs() - t.delayDeviation) / 4
	t.meanDelay += difference / 8
}

// jitteredTimeout returns how long to wait for an announced message: adaptiveTimeout with jitter.
func (t *plumtree) jitteredTimeout(e protocol.Env) time.Duration {
	wait := t.adaptiveTimeout()
	maxJitter := int64(wait) * t.cfg.graftJitter / 100 // graftJitter is in percent
	return wait + time.Duration(e.Rand().Int64N(maxJitter+1))
}

// adaptiveTimeout returns the timeout that the measured delays suggest, but at least graft_timeout and at most
// maxTimeoutFactor times graft_timeout.
func (t *plumtree) adaptiveTimeout() time.Duration {
	measured := t.meanDelay + 4*t.delayDeviation // as in RFC 6298
	return min(max(measured, t.cfg.graftTimeout), maxTimeoutFactor*t.cfg.graftTimeout)
}

// firstRequestAt returns the earliest time for the first request for a message. The result can change while the
// node waits, because it follows the measured delays.
//
// If many messages of several origins are missing while others still arrive, the node has fallen behind. Requests
// would add to its load, so it waits longer before it sends them. At thousands of messages per second, a node that a
// crash has cut off from the tree can look the same, and then repairs the tree late.
func (t *plumtree) firstRequestAt(now time.Duration, m *missingMessage) time.Duration {
	wait := t.adaptiveTimeout()
	mayBeBehind := t.election.isContested(now) && !t.hasLostTreeLink(now) && t.isMerelyDelayed(m)
	if mayBeBehind {
		factor := min(1+len(t.missing)/missingPerTimeout, maxTimeoutFactor)
		wait = max(wait, time.Duration(factor)*t.cfg.graftTimeout)
	}
	return m.announcedAt + wait
}

// hasLostTreeLink reports whether the node has lost a link of the tree within the last root_timeout.
func (t *plumtree) hasLostTreeLink(now time.Duration) bool { return now < t.lostLinkUntil }

// scheduleGraft sets the time at which to ask for a missing message. It replaces any time that was set before.
func (t *plumtree) scheduleGraft(key protocol.Key, m *missingMessage, at time.Duration) {
	m.graftAt = at
	t.graftQueue.push(graftDue{key: key, at: at})
}

func (t *plumtree) setGraftTimer(e protocol.Env) {
	if len(t.graftQueue) > 0 {
		t.graftTimer.Advance(e, timerGraft, t.graftQueue[0].at)
	}
}

// messageOf returns the missing message of a queue entry. It returns nil if the entry is stale, because the message
// has arrived or was rescheduled.
func (t *plumtree) messageOf(due graftDue) *missingMessage {
	if m := t.missing[due.key]; m != nil && m.graftAt == due.at {
		return m
	}
	return nil
}

// graftOverdue asks for the messages that are overdue. A GRAFT always makes the link eager at the peer. If the link is
// to stay lazy, the node sends a PRUNE right after the GRAFT.
func (t *plumtree) graftOverdue(e protocol.Env) {
	requests := t.takeOverdue(e)
	if len(requests) > 0 {
		t.askForMore(requests)
	}

	for _, r := range requests {
		if r.addsLink {
			t.setEager(e, r.peer)
		}
		e.Send(r.peer, protocol.Packet{Kind: Graft, Notices: r.notices})

		if t.isLazy(r.peer) {
			t.prune(e, r.peer)
			if !slices.Contains(t.askedLazy, r.peer) {
				t.askedLazy = append(t.askedLazy, r.peer)
			}
		}
	}

	// With many origins, most messages are announced before they arrive, and each of them leaves a stale entry in the
	// queue. Drop the stale entries at the head of the queue, so that the timer does not fire for each one.
	for t.election.isContested(e.Now()) && len(t.graftQueue) > 0 && t.messageOf(t.graftQueue[0]) == nil {
		t.graftQueue.pop()
	}
	t.setGraftTimer(e)
}

// takeOverdue returns the requests for the messages that are overdue, and schedules the next request for each message.
func (t *plumtree) takeOverdue(e protocol.Env) (requests []request) {
	for len(t.graftQueue) > 0 && t.graftQueue[0].at <= e.Now() {
		next := t.graftQueue.pop()
		m := t.messageOf(next)
		if m == nil {
			continue
		}

		key := next.key
		isExhausted := len(m.announcers) == 0 || m.timesAsked >= maxGrafts*len(m.announcers)
		if isExhausted || e.Declines(key) {
			// Give up. If a link was down, the reconciliation after it comes back up can still bring the message.
			delete(t.missing, key)
			continue
		}

		earliest := t.firstRequestAt(e.Now(), m)
		if m.timesAsked == 0 && earliest > e.Now() {
			t.scheduleGraft(key, m, earliest)
			continue
		}

		// The wait doubles after each round in which all announcers were asked.
		rounds := m.timesAsked / len(m.announcers)
		wait := t.cfg.graftRetry << rounds
		t.scheduleGraft(key, m, e.Now()+wait)
		t.updateDelay(e.Now() - m.announcedAt) // the message's delay is at least this long
		requests = t.addToRequests(e.Now(), requests, key, m)
	}
	return requests
}

// addToRequests chooses the announcer to ask for a missing message, and adds the message to the request to that peer.
// It returns the updated list of requests.
func (t *plumtree) addToRequests(now time.Duration, requests []request, key protocol.Key, m *missingMessage) []request {
	// Ask the next announcer in line. But for the first request, prefer an announcer that gets a request anyway.
	choice := 0
	if m.timesAsked == 0 {
		if i := m.indexOfAddressee(requests); i >= 0 {
			choice = i
		}
	}
	peer := m.announcers[choice].peer

	r := requestTo(requests, peer)
	if r == nil {
		requests = append(requests, request{peer: peer})
		r = &requests[len(requests)-1]
	}
	if t.shouldAddLink(now, key, m, peer) {
		r.addsLink = true
	}

	notice := m.ask(key, choice)
	r.notices = append(r.notices, notice)
	return requests
}

// shouldAddLink reports whether asking a peer for a message should also add the link to that peer to the tree.
//
// A request for a message of the root always adds the link. If a message of another origin is overdue, the likely cause
// is a lost packet or a long path, not a gap in the tree, and a needless link would cause duplicates until the root's
// next message. So a request for such a message adds the link only if there is evidence of a gap: a tree link went
// down, or the node has to ask the same lazy peer for two messages in a row.
func (t *plumtree) shouldAddLink(now time.Duration, key protocol.Key, m *missingMessage, peer protocol.NodeID) bool {
	if t.election.isRoot(now, key.Origin) || t.hasLostTreeLink(now) {
		return true
	}
	return m.timesAsked == 0 && slices.Contains(t.askedLazy, peer)
}

// askForMore extends each request with the other missing messages that its peer has announced, unless they were already
// requested. A peer pushes a message only when it receives the message, so it will not push these messages later.
func (t *plumtree) askForMore(requests []request) {
	checks := min(len(t.graftQueue), maxExtraChecks)
	for _, due := range t.graftQueue[:checks] {
		m := t.missing[due.key]
		if m == nil || m.timesAsked > 0 {
			continue
		}

		if choice := m.indexOfAddressee(requests); choice >= 0 {
			r := requestTo(requests, m.announcers[choice].peer)
			notice := m.ask(due.key, choice)
			r.notices = append(r.notices, notice)
		}
	}
}

// requestTo returns the request to a peer, or nil.
func requestTo(requests []request, peer protocol.NodeID) *request {
	for i := range requests {
		if requests[i].peer == peer {
			return &requests[i]
		}
	}
	return nil
}
