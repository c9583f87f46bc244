package plumtree

import (
	"slices"
	"time"

	"gossip/protocol"
)

// request is what a node asks one peer for at once.
type request struct {
	peer    protocol.NodeID
	notices []protocol.Notice
	grafts  bool // the link joins the tree
}

// Limits for missing messages. A link that is up loses nothing, so each live announcer replies to the first
// request; the others are for simulated loss. The time between them doubles: a peer that is only slow would
// reply to all of them.
const (
	maxMissing        = 1 << 16 // messages
	maxGrafts         = 8       // requests to each announcer
	maxExtraChecks    = 4096    // missing messages that askForMore looks at
	maxTimeoutFactor  = 8       // minGraftTimeout is at most so many times graft_timeout
	missingPerTimeout = 256     // missing messages for which readyAt adds one graft_timeout
	maxPause          = 2       // a tree that brings nothing for so many graft_timeouts has a gap, see isQueued
)

// arrived is called when a message arrives, and returns the peers that have announced it. Its delay is the time
// since it was announced, or 0.
func (t *plumtree) arrived(now time.Duration, key protocol.Key) []announcer {
	m := t.missing[key]
	if m == nil {
		t.updateDelay(0)
		return nil
	}
	delete(t.missing, key)
	t.updateDelay(now - m.announcedAt)
	if m.grafts == 0 {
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

func (t *plumtree) noteCaughtUp(peer protocol.NodeID, now time.Duration) {
	if i := slices.IndexFunc(t.caughtUp, func(c peerTime) bool { return c.peer == peer }); i >= 0 {
		t.caughtUp[i].at = now
	} else {
		t.caughtUp = append(t.caughtUp, peerTime{peer, now})
	}
}

// isQueued reports whether the tree still brings other messages that an announcer of this one has announced.
// If the tree has a gap instead, it brings none of what the peers beyond the gap announce.
func (t *plumtree) isQueued(m *missingMessage) bool {
	return slices.ContainsFunc(t.caughtUp, func(c peerTime) bool {
		return c.at > m.announcedAt-maxPause*t.cfg.graftTimeout && includes(m.announcers, c.peer)
	})
}

func (t *plumtree) updateDelay(late time.Duration) {
	t.delayDeviation += ((late - t.meanDelay).Abs() - t.delayDeviation) / 4
	t.meanDelay += (late - t.meanDelay) / 8
}

// graftTimeout returns how long to wait for an announced message: minGraftTimeout with jitter.
func (t *plumtree) graftTimeout(e protocol.Env) time.Duration {
	wait := t.minGraftTimeout()
	return wait + time.Duration(e.Rand().Int64N(int64(wait)*t.cfg.graftJitter/100+1))
}

func (t *plumtree) minGraftTimeout() time.Duration {
	return min(max(t.cfg.graftTimeout, t.meanDelay+4*t.delayDeviation), maxTimeoutFactor*t.cfg.graftTimeout)
}

// readyAt returns the earliest time for the first request, which moves if messages become slower. If very many
// messages of several origins are missing while others still arrive, a node has fallen behind. Requests would add
// to its load, so they wait longer.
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

// scheduleGraft sets when to ask for a missing message, in place of any earlier time.
func (t *plumtree) scheduleGraft(key protocol.Key, m *missingMessage, until time.Duration) {
	m.graftAt = until
	t.graftQueue.push(graftDue{key, until})
}

func (t *plumtree) setGraftTimer(e protocol.Env) {
	if len(t.graftQueue) > 0 {
		t.graftTimer.Advance(e, timerGraft, t.graftQueue[0].at)
	}
}

// current returns the missing message of an entry, or nil if it has arrived or its time was changed.
func (t *plumtree) current(due graftDue) *missingMessage {
	if m := t.missing[due.key]; m != nil && m.graftAt == due.at {
		return m
	}
	return nil
}

// graftOverdue asks for the messages that are overdue. A GRAFT makes its link eager at the peer, so a PRUNE
// follows it if the link is to stay lazy.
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
	// With many origins most messages are announced before they arrive. The timer need not fire for each.
	for t.election.isContested(e.Now()) && len(t.graftQueue) > 0 && t.current(t.graftQueue[0]) == nil {
		t.graftQueue.pop()
	}
	t.setGraftTimer(e)
}

// takeOverdue chooses whom to ask for the messages that are overdue, and schedules their next requests.
func (t *plumtree) takeOverdue(e protocol.Env) (requests []request) {
	for len(t.graftQueue) > 0 && t.graftQueue[0].at <= e.Now() {
		next := t.graftQueue.pop()
		key, m := next.key, t.current(next)
		if m == nil {
			continue
		}
		if len(m.announcers) == 0 || m.grafts >= maxGrafts*len(m.announcers) || e.Declines(key) {
			delete(t.missing, key) // give up: a peer whose link comes back reconciles
			continue
		}
		if ready := t.readyAt(e.Now(), m); m.grafts == 0 && ready > e.Now() {
			t.scheduleGraft(key, m, ready)
			continue
		}
		wait := t.cfg.graftRetry << (m.grafts / len(m.announcers)) // doubles each time that all were asked
		t.scheduleGraft(key, m, e.Now()+wait)
		t.updateDelay(e.Now() - m.announcedAt) // the delay is at least this
		choice := 0
		if m.grafts == 0 {
			choice = max(0, m.askedAnyway(requests))
		}
		peer := m.announcers[choice].peer
		if requestTo(requests, peer) == nil {
			requests = append(requests, request{peer: peer})
		}
		r := requestTo(requests, peer)
		r.grafts = r.grafts || t.shouldGraft(e.Now(), key, m, peer)
		r.notices = append(r.notices, m.ask(key, choice))
	}
	return requests
}

// shouldGraft reports whether asking a peer for a message adds their link to the tree. A message of the root
// does. Any other is more likely lost or on a long path than cut off, and a needless link causes duplicates
// until the root's next message. So it takes evidence of a gap: a link went down, or the peer is needed twice in
// a row.
func (t *plumtree) shouldGraft(now time.Duration, key protocol.Key, m *missingMessage, peer protocol.NodeID) bool {
	return t.election.isRoot(now, key.Origin) || t.isCut(now) || m.grafts == 0 && slices.Contains(t.needed, peer)
}

// askForMore also asks these peers for the other messages that they announced, if nobody was asked for
// them yet. The peers did not push these messages before, so they will not do it now.
func (t *plumtree) askForMore(requests []request) {
	for _, d := range t.graftQueue[:min(len(t.graftQueue), maxExtraChecks)] {
		m := t.missing[d.key]
		if m == nil || m.grafts > 0 {
			continue
		}
		if choice := m.askedAnyway(requests); choice >= 0 {
			r := requestTo(requests, m.announcers[choice].peer)
			r.notices = append(r.notices, m.ask(d.key, choice))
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
