package plumtree

import (
	"container/heap"
	"slices"
	"time"

	"gossip/internal/gossip"
)

// missingMessage is a message that peers announced but that has not arrived.
type missingMessage struct {
	announcers  []announcer   // in the order in which they are asked; those already asked come last
	announcedAt time.Duration // the first announcement
	graftAt     time.Duration // when to ask for it next
	grafts      int
}

// announcer is a peer that has a missing message.
type announcer struct {
	peer  gossip.NodeID
	hops  uint32 // from the origin to the peer
	asked bool
}

// graftDue says when to ask for a missing message.
type graftDue struct {
	key gossip.Key
	at  time.Duration
}

// Limits for missing messages. A link that is up loses nothing, so each live announcer replies to the first
// request; the others are for simulated loss. The time between them doubles: a peer that is only slow would
// reply to all of them.
const (
	maxMissing       = 1 << 16 // messages
	maxGrafts        = 8       // requests to each announcer
	maxExtraChecks   = 4096    // missing messages that askForMore looks at
	maxTimeoutFactor = 8       // minGraftTimeout is at most so many times graft_timeout
)

// arrived is called when a message arrives. Its delay is the time since it was announced, or 0.
func (t *plumtree) arrived(now time.Duration, key gossip.Key) {
	var late time.Duration
	if m := t.missing[key]; m != nil {
		late = now - m.announcedAt
		delete(t.missing, key)
	}
	t.updateDelay(late)
}

func (t *plumtree) updateDelay(late time.Duration) {
	t.delayDeviation += ((late - t.meanDelay).Abs() - t.delayDeviation) / 4
	t.meanDelay += (late - t.meanDelay) / 8
}

// graftTimeout returns how long to wait for an announced message: minGraftTimeout with jitter.
func (t *plumtree) graftTimeout(e *gossip.Env) time.Duration {
	wait := t.minGraftTimeout()
	return wait + time.Duration(e.Rand().Int64N(int64(wait)*t.cfg.graftJitter/100+1))
}

func (t *plumtree) minGraftTimeout() time.Duration {
	return min(max(t.cfg.graftTimeout, t.meanDelay+4*t.delayDeviation), maxTimeoutFactor*t.cfg.graftTimeout)
}

// scheduleGraft sets when to ask for a missing message, in place of any earlier time.
func (t *plumtree) scheduleGraft(key gossip.Key, m *missingMessage, until time.Duration) {
	m.graftAt = until
	heap.Push(&t.graftQueue, graftDue{key, until})
}

func (t *plumtree) setGraftTimer(e *gossip.Env) {
	if len(t.graftQueue) > 0 {
		t.graftTimer.Advance(e, timerGraft, t.graftQueue[0].at)
	}
}

// graftOverdue asks for the messages that are overdue. If a message has several announcers, it prefers
// one that it asks anyway, so that the tree gets no needless links.
func (t *plumtree) graftOverdue(e *gossip.Env) {
	var asked []gossip.NodeID
	var wanted [][]gossip.Notice // by peer, as in asked
	for len(t.graftQueue) > 0 && t.graftQueue[0].at <= e.Now() {
		next := heap.Pop(&t.graftQueue).(graftDue)
		key, m := next.key, t.missing[next.key]
		if m == nil || m.graftAt != next.at {
			continue // it has arrived, or its time was changed
		}
		if len(m.announcers) == 0 || m.grafts >= maxGrafts*len(m.announcers) || e.Declines(key) {
			delete(t.missing, key) // give up: a peer whose link comes back reconciles
			continue
		}
		if ready := m.announcedAt + t.minGraftTimeout(); m.grafts == 0 && ready > e.Now() {
			t.scheduleGraft(key, m, ready) // messages became slower since it was announced
			continue
		}
		wait := t.cfg.graftRetry << (m.grafts / len(m.announcers)) // doubles each time that all were asked
		t.scheduleGraft(key, m, e.Now()+wait)
		t.updateDelay(e.Now() - m.announcedAt) // the delay is at least this
		notice, peer := m.ask(key, asked)
		at := slices.Index(asked, peer)
		if at < 0 {
			at = len(asked)
			asked, wanted = append(asked, peer), append(wanted, nil)
		}
		wanted[at] = append(wanted[at], notice)
	}
	if len(asked) > 0 {
		t.askForMore(asked, wanted)
	}
	for i, peer := range asked {
		t.setEager(e, peer)
		e.SendNotices(peer, Graft, wanted[i])
	}
	t.setGraftTimer(e)
}

// askForMore also asks these peers for the other messages that they announced, if nobody was asked for
// them yet. The peers did not push these messages before, so they will not do it now.
func (t *plumtree) askForMore(asked []gossip.NodeID, wanted [][]gossip.Notice) {
	for _, d := range t.graftQueue[:min(len(t.graftQueue), maxExtraChecks)] {
		m := t.missing[d.key]
		if m == nil || m.grafts > 0 {
			continue
		}
		for _, a := range m.announcers {
			if i := slices.Index(asked, a.peer); i >= 0 {
				notice, _ := m.ask(d.key, asked[i:i+1])
				wanted[i] = append(wanted[i], notice)
				break
			}
		}
	}
}

// add adds an announcer before those that were already asked, and reports whether it is new.
func (m *missingMessage) add(a announcer) bool {
	if slices.ContainsFunc(m.announcers, func(known announcer) bool { return known.peer == a.peer }) {
		return false
	}
	at := slices.IndexFunc(m.announcers, func(known announcer) bool { return known.asked })
	if at < 0 {
		at = len(m.announcers)
	}
	m.announcers = slices.Insert(m.announcers, at, a)
	return true
}

// ask chooses the announcer to ask, and moves it to the end of the list. It takes the first one. If
// nobody was asked for this message yet, it prefers a peer that is asked anyway.
func (m *missingMessage) ask(key gossip.Key, anyway []gossip.NodeID) (gossip.Notice, gossip.NodeID) {
	i := 0
	if m.grafts == 0 {
		asksAnyway := func(a announcer) bool { return slices.Contains(anyway, a.peer) }
		i = max(0, slices.IndexFunc(m.announcers, asksAnyway))
	}
	a := m.announcers[i]
	a.asked = true
	m.announcers = append(slices.Delete(m.announcers, i, i+1), a)
	m.grafts++
	return gossip.Notice{Key: key, Value: a.hops}, a.peer
}

// graftQueue is a heap. The earliest time comes first.
type graftQueue []graftDue

func (q graftQueue) Len() int           { return len(q) }
func (q graftQueue) Less(i, j int) bool { return q[i].at < q[j].at }
func (q graftQueue) Swap(i, j int)      { q[i], q[j] = q[j], q[i] }
func (q *graftQueue) Push(x any)        { *q = append(*q, x.(graftDue)) }
func (q *graftQueue) Pop() any {
	old := *q
	last := old[len(old)-1]
	*q = old[:len(old)-1]
	return last
}
