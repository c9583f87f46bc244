package plumtree

import (
	"slices"
	"time"

	"gossip/protocol"
)

// request lists the messages that a node asks one peer for in a single GRAFT.
type request struct {
	peer    protocol.NodeID
	notices []protocol.Notice
	grafts  bool // the request also adds the link to the tree
}

// The limits for missing messages.
const (
	// maxMissing is the number of missing messages that a node tracks at most.
	maxMissing = 1 << 16

	// maxGrafts is the number of requests for a message per announcer. A link that is up loses nothing, so each live
	// announcer replies to the first request, and the further requests are for simulated loss. The time between
	// requests doubles, because a peer that is only slow would reply to every one of them.
	maxGrafts = 8

	// maxExtraChecks is the number of entries of the graft queue that askForMore looks at.
	maxExtraChecks = 4096

	// maxTimeoutFactor bounds the adaptive wait for a message, as a multiple of graft_timeout.
	maxTimeoutFactor = 8

	// missingPerTimeout is the number of missing messages for which readyAt adds one graft_timeout.
	missingPerTimeout = 256

	// maxPause is a multiple of graft_timeout. A tree that delivers nothing for this long has a gap; see isQueued.
	maxPause = 2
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
	if m.grafts == 0 { // the tree delivered the message without a request
		t.needed = slices.DeleteFunc(t.needed, func(peer protocol.NodeID) bool { return includes(m.announcers, peer) })
		for _, a := range m.announcers {
			t.noteCaughtUp(a.peer, now)
		}
	}
	return m.announcers
}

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

// isQueued reports whether a missing message is probably just waiting in a queue: the tree still delivers other
// messages that one of its announcers has announced. If the tree had a gap instead, it would deliver none of the
// messages that the peers beyond the gap announce.
func (t *plumtree) isQueued(m *missingMessage) bool {
	recently := m.announcedAt - maxPause*t.cfg.graftTimeout
	return slices.ContainsFunc(t.caughtUp, func(c peerTime) bool {
		return c.at > recently && includes(m.announcers, c.peer)
	})
}

// updateDelay adds a measured time from announcement to arrival to the smoothed mean and deviation, as in RFC 6298.
func (t *plumtree) updateDelay(delay time.Duration) {
	difference := delay - t.meanDelay
	t.delayDeviation += (difference.Abs() - t.delayDeviation) / 4
	t.meanDelay += difference / 8
}

// graftTimeout returns how long to wait for an announced message: minGraftTimeout with jitter.
func (t *plumtree) graftTimeout(e protocol.Env) time.Duration {
	wait := t.minGraftTimeout()
	maxJitter := int64(wait) * t.cfg.graftJitter / 100
	return wait + time.Duration(e.Rand().Int64N(maxJitter+1))
}

// minGraftTimeout returns the timeout that the measured delays suggest, but at least graft_timeout and at most
// maxTimeoutFactor times graft_timeout.
func (t *plumtree) minGraftTimeout() time.Duration {
	measured := t.meanDelay + 4*t.delayDeviation
	return min(max(measured, t.cfg.graftTimeout), maxTimeoutFactor*t.cfg.graftTimeout)
}

// readyAt returns the earliest time for the first request for a message. The time gets later if messages slow down.
//
// If many messages of several origins are missing while others still arrive, the node has fallen behind. Requests
// would add to its load, so it waits longer before it sends them.
func (t *plumtree) readyAt(now time.Duration, m *missingMessage) time.Duration {
	wait := t.minGraftTimeout()
	if t.election.isContested(now) && !t.isCut(now) && t.isQueued(m) {
		factor := min(1+len(t.missing)/missingPerTimeout, maxTimeoutFactor)
		wait = max(wait, time.Duration(factor)*t.cfg.graftTimeout)
	}
	return m.announcedAt + wait
}

// isCut reports whether the node has lost a link of the tree within root_timeout.
func (t *plumtree) isCut(now time.Duration) bool { return now < t.cutUntil }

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

// current returns the missing message of a queue entry. It returns nil if the entry is stale, because the message has
// arrived or was rescheduled.
func (t *plumtree) current(due graftDue) *missingMessage {
	if m := t.missing[due.key]; m != nil && m.graftAt == due.at {
		return m
	}
	return nil
}

// graftOverdue asks for the messages that are overdue. A GRAFT makes the link eager at the peer, so the node sends a
// PRUNE right after it if the link is to stay lazy.
func (t *plumtree) graftOverdue(e protocol.Env) {
	requests := t.takeOverdue(e)
	if len(requests) > 0 {
		t.askForMore(requests)
	}

	for _, r := range requests {
		if r.grafts {
			t.setEager(e, r.peer)
		}
		e.Send(r.peer, protocol.Packet{Kind: Graft, Notices: r.notices})
		if t.isLazy(r.peer) {
			t.prune(e, r.peer)
			if !slices.Contains(t.needed, r.peer) {
				t.needed = append(t.needed, r.peer)
			}
		}
	}

	// With many origins, most messages are announced before they arrive. Drop their stale entries from the head of the
	// queue, so that the timer does not fire for each of them.
	for t.election.isContested(e.Now()) && len(t.graftQueue) > 0 && t.current(t.graftQueue[0]) == nil {
		t.graftQueue.pop()
	}
	t.setGraftTimer(e)
}

// takeOverdue returns the requests for the messages that are overdue, and schedules the next request for each message.
func (t *plumtree) takeOverdue(e protocol.Env) (requests []request) {
	for len(t.graftQueue) > 0 && t.graftQueue[0].at <= e.Now() {
		next := t.graftQueue.pop()
		m := t.current(next)
		if m == nil {
			continue
		}

		key := next.key
		isExhausted := len(m.announcers) == 0 || m.grafts >= maxGrafts*len(m.announcers)
		if isExhausted || e.Declines(key) {
			delete(t.missing, key) // give up; the node reconciles with a peer whose link comes back up
			continue
		}

		ready := t.readyAt(e.Now(), m)
		if m.grafts == 0 && ready > e.Now() {
			t.scheduleGraft(key, m, ready)
			continue
		}

		// The wait doubles after each round in which all announcers were asked.
		rounds := m.grafts / len(m.announcers)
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
	choice := 0
	if m.grafts == 0 {
		if i := m.askedAnyway(requests); i >= 0 {
			choice = i
		}
	}
	peer := m.announcers[choice].peer

	r := requestTo(requests, peer)
	if r == nil {
		requests = append(requests, request{peer: peer})
		r = &requests[len(requests)-1]
	}
	if t.shouldGraft(now, key, m, peer) {
		r.grafts = true
	}

	notice := m.ask(key, choice)
	r.notices = append(r.notices, notice)
	return requests
}

// shouldGraft reports whether asking a peer for a message should also add the link to that peer to the tree.
//
// For a message of the root, it always should. A message of another origin is more likely to be lost or on a long path
// than cut off, and a needless link causes duplicates until the root's next message. So such a message grafts only if
// there is evidence of a gap in the tree: a tree link went down, or the node needs the same peer twice in a row.
func (t *plumtree) shouldGraft(now time.Duration, key protocol.Key, m *missingMessage, peer protocol.NodeID) bool {
	if t.election.isRoot(now, key.Origin) || t.isCut(now) {
		return true
	}
	return m.grafts == 0 && slices.Contains(t.needed, peer)
}

// askForMore extends each request with the other missing messages that its peer has announced, unless they were already
// requested. The peer did not push those messages when it received them, so it will not push them later.
func (t *plumtree) askForMore(requests []request) {
	checks := min(len(t.graftQueue), maxExtraChecks)
	for _, due := range t.graftQueue[:checks] {
		m := t.missing[due.key]
		if m == nil || m.grafts > 0 {
			continue
		}

		if choice := m.askedAnyway(requests); choice >= 0 {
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
