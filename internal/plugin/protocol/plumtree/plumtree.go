package plumtree

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// plumtree is Plumtree (Leitão, Pereira, Rodrigues, SRDS 2007): nodes push messages along the links of
// a tree that builds itself, and announce them on the other links.
//
// At first all links are eager: they belong to the tree. A duplicate makes its link lazy (PRUNE). If a
// message was announced (IHAVE) but does not arrive in time, the node asks for it (GRAFT), and that
// link becomes eager again: so the tree heals. If an announced path is much shorter than the one by
// which the message came, the two links change places.
//
// Three rules go beyond the paper. Without them the tree falls apart when many messages spread at once,
// and takes long to become stable.
//
//   - Only the messages of one origin, the root, prune links; see election. The others use its tree,
//     in which each node keeps the link to its parent.
//   - If a broken tree leaves several nodes without messages, they ask at different times
//     (graft_jitter), and for all that they miss. So the first to ask serves the others. If all asked
//     at once, the new links would form a cycle.
//   - The time that an announced message may take follows the times that were measured, as in TCP (RFC
//     6298): a message that waits in a queue is late, not lost.
type plumtree struct {
	gossip.Base
	cfg           *config
	lazy          []gossip.NodeID
	election      election
	parent        parent
	announcements []announcement // sent when announceTimer fires
	announceTimer gossip.Alarm
	missing       map[gossip.Key]*missingMessage // announced, but not arrived; nil while there is none
	graftQueue    graftQueue                     // when to ask for them
	graftTimer    gossip.Alarm
	// needed has the lazy peers that were asked for a message, until the tree brings one that they announced.
	needed   []gossip.NodeID
	cutUntil time.Duration // see isCut
	// caughtUp has, for each announcer, when the tree last brought a message that it had announced.
	caughtUp []peerTime

	meanDelay, delayDeviation time.Duration // smoothed time from announcement to arrival, and its deviation
}

// The packets of Plumtree. The value of a notice is the number of hops from the origin to the announcer.
var (
	// IHave announces messages that the sender has.
	IHave = &gossip.PacketKind{Name: "announce", Verb: "/IHAVE", Content: gossip.NoticesContent, Announces: true}
	// Graft asks the receiver to send these messages now, and later ones as they arrive.
	Graft = &gossip.PacketKind{Name: "graft", Verb: "/GRAFT", Content: gossip.NoticesContent, Requests: true}
	// Prune asks the receiver to only announce messages from now on.
	Prune = &gossip.PacketKind{Name: "prune", Verb: "/PRUNE", Content: gossip.SignalContent}
)

const (
	timerAnnounce gossip.Timer = iota // the waiting announcements are due
	timerGraft                        // an announced message is overdue
)

// announcement is a message that the node will announce to its lazy peers, except to those that have it.
type announcement struct {
	position int
	from     gossip.NodeID
	holders  []announcer
}

func (a announcement) isFor(peer gossip.NodeID) bool {
	return peer != a.from && !includes(a.holders, peer)
}

// maxAnnounceAge is the age up to which a message is announced that a reconciliation brought. After an
// interruption there can be many older ones, and most other peers have them already: these peers are told to
// reconcile instead.
const maxAnnounceAge = 10 * time.Second

func (t *plumtree) Published(e *gossip.Env, i int) {
	t.election.observe(e.Now(), t.cfg.rootTimeout, e.ID())
	if t.election.isRoot(e.Now(), e.ID()) {
		t.parent = parent{newest: e.Record(i).Message.Key}
	}
	t.spread(e, announcement{position: i})
}

// spread pushes a message to the eager peers and announces it to the lazy ones.
func (t *plumtree) spread(e *gossip.Env, a announcement) {
	p := e.Relay(a.position)
	for k := range e.Peers().Len() {
		if peer := e.Peers().At(k); peer != a.from && !t.isLazy(peer) {
			e.Send(peer, p)
		}
	}
	if !slices.ContainsFunc(t.lazy, a.isFor) {
		return
	}
	t.announcements = append(t.announcements, a)
	if t.cfg.announceDelay == 0 {
		t.sendAnnouncements(e)
	} else {
		t.announceTimer.Advance(e, timerAnnounce, e.Now()+t.cfg.announceDelay)
	}
}

func (t *plumtree) sendAnnouncements(e *gossip.Env) {
	for _, peer := range t.lazy {
		t.announceTo(e, peer)
	}
	t.announcements = t.announcements[:0]
}

func (t *plumtree) announceTo(e *gossip.Env, peer gossip.NodeID) {
	notices := make([]gossip.Notice, 0, len(t.announcements))
	for _, a := range t.announcements {
		if a.isFor(peer) {
			notices = append(notices, hopsNotice(e, a.position))
		}
	}
	if len(notices) > 0 {
		e.SendNotices(peer, IHave, notices)
	}
}

// hopsNotice names the message at position i, and says how many hops it took to this node.
func hopsNotice(e *gossip.Env, i int) gossip.Notice {
	r := e.Record(i)
	return gossip.Notice{Key: r.Message.Key, Value: uint32(r.Arrivals[0].Path.Len() - 1)}
}

func (t *plumtree) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	switch p.Kind {
	case gossip.Relay:
		if i, isNew := e.Accept(from, p); isNew {
			t.receiveNew(e, i, from, p.Message.Key)
		} else if t.election.isRoot(e.Now(), p.Message.Origin) {
			t.pruneDuplicate(e, i, from)
		}
	case Prune:
		t.receivePrune(e, from)
	case Graft:
		t.setEager(e, from)
		for _, notice := range p.Control.Notices {
			if i, have := e.Store().Find(notice.Key); have {
				e.Send(from, e.Relay(i))
			}
		}
	case IHave:
		for _, notice := range p.Control.Notices {
			t.receiveIHave(e, from, notice)
		}
	}
}

// receiveNew forwards the first copy of message i. If the message is the root's, its link joins the tree.
func (t *plumtree) receiveNew(e *gossip.Env, i int, from gossip.NodeID, key gossip.Key) {
	announcers := t.arrived(e.Now(), key)
	t.election.observe(e.Now(), t.cfg.rootTimeout, key.Origin)
	if !t.election.isRoot(e.Now(), key.Origin) {
		t.spread(e, announcement{position: i, from: from, holders: announcers})
		return
	}
	t.chooseParent(e, from, key)
	t.spread(e, announcement{position: i, from: from}) // the announcers need its hops, see optimize
}

// Until the nodes agree on the root, each of two links can bring the first copy of one message and a duplicate
// of another. If a node pruned both, it would get all later messages only after it has waited for announced
// ones. The next two functions prevent most of this; with one sender they change nothing.

// pruneDuplicate prunes the link that brought a duplicate of message i. It keeps the link if that of
// the first copy was pruned already.
func (t *plumtree) pruneDuplicate(e *gossip.Env, i int, peer gossip.NodeID) {
	if !t.isLazy(e.Record(i).Arrivals[0].Path.Before()) && !t.keepsEager(e, peer) {
		t.prune(e, peer)
	}
}

// receivePrune makes the link to a peer lazy. If no eager link is left, the node grafts this one again.
func (t *plumtree) receivePrune(e *gossip.Env, peer gossip.NodeID) {
	t.setLazy(peer)
	if len(t.lazy) >= e.Peers().Len() || t.keepsEager(e, peer) {
		t.setEager(e, peer)
		e.SendNotices(peer, Graft, nil)
	}
}

func (t *plumtree) prune(e *gossip.Env, peer gossip.NodeID) {
	t.setLazy(peer)
	e.Send(peer, gossip.Packet{Kind: Prune})
}

func (t *plumtree) isLazy(peer gossip.NodeID) bool { return slices.Contains(t.lazy, peer) }

func (t *plumtree) setLazy(peer gossip.NodeID) {
	if !t.isLazy(peer) {
		t.lazy = append(t.lazy, peer)
	}
}

// setEager adds the link to a peer to the tree. It announces the waiting messages to the peer now, because
// the timer only tells lazy peers.
func (t *plumtree) setEager(e *gossip.Env, peer gossip.NodeID) {
	if at := slices.Index(t.lazy, peer); at >= 0 {
		t.lazy = slices.Delete(t.lazy, at, at+1)
		t.needed = slices.DeleteFunc(t.needed, func(other gossip.NodeID) bool { return other == peer })
		t.announceTo(e, peer)
	}
}

func (t *plumtree) receiveIHave(e *gossip.Env, from gossip.NodeID, notice gossip.Notice) {
	if i, known := e.Store().Find(notice.Key); known {
		t.optimize(e, i, from, notice)
		return
	}
	m := t.missing[notice.Key]
	if m == nil {
		if len(t.missing) >= maxMissing {
			e.PullFrom(from)
			return
		}
		if t.missing == nil {
			t.missing = make(map[gossip.Key]*missingMessage)
		}
		m = &missingMessage{announcedAt: e.Now()}
		m.announcers = m.first[:0]
		t.missing[notice.Key] = m
		t.scheduleGraft(notice.Key, m, e.Now()+t.graftTimeout(e))
	}
	isNew := m.add(announcer{peer: from, hops: notice.Value})
	next := e.Now() + t.cfg.graftRetry
	if isNew && m.grafts > 0 && next < m.graftAt {
		t.scheduleGraft(notice.Key, m, next) // the others have not replied
	}
	t.setGraftTimer(e)
}

// optimize makes the announcer of a message the parent, instead of the peer that sent it first, if that
// makes the path shorter by at least the threshold.
func (t *plumtree) optimize(e *gossip.Env, i int, from gossip.NodeID, notice gossip.Notice) {
	if t.cfg.threshold == 0 || !t.election.isRoot(e.Now(), notice.Origin) {
		return
	}
	path := e.Record(i).Arrivals[0].Path
	if path.Len() < 2 {
		return
	}
	came, offered := path.Len()-1, int(notice.Value)+1
	parent := path.Before()
	if came-offered < t.cfg.threshold || parent == from || t.isLazy(parent) {
		return
	}
	t.parent.peer = from
	t.setEager(e, from)
	e.SendNotices(from, Graft, nil)
	t.prune(e, parent)
}

func (t *plumtree) TimerFired(e *gossip.Env, timer gossip.Timer) {
	switch {
	case timer == timerAnnounce && t.announceTimer.Due(e):
		t.sendAnnouncements(e)
	case timer == timerGraft && t.graftTimer.Due(e):
		t.graftOverdue(e)
	}
}

func (t *plumtree) Repaired(e *gossip.Env, i int) bool {
	r := e.Record(i)
	delete(t.missing, r.Message.Key)
	if e.Now()-time.Duration(r.Message.Time) > maxAnnounceAge {
		return false
	}
	from := r.Arrivals[0].Path.Before()
	for k := range e.Peers().Len() {
		if peer := e.Peers().At(k); peer != from {
			e.SendNotices(peer, IHave, []gossip.Notice{hopsNotice(e, i)})
		}
	}
	return true
}

func (t *plumtree) Forgot(e *gossip.Env) {
	isForgotten := func(a announcement) bool { return !e.Store().Has(a.position) }
	t.announcements = slices.DeleteFunc(t.announcements, isForgotten)
}

// LinkChanged makes the link eager, as in the paper. A peer without a link is not asked for messages.
func (t *plumtree) LinkChanged(e *gossip.Env, peer gossip.NodeID, change gossip.LinkChange) {
	if change != gossip.WentUp {
		if !t.isLazy(peer) && e.Store().End() > 0 { // before the first message there is no tree
			t.cutUntil = e.Now() + t.cfg.rootTimeout
		}
		t.caughtUp = slices.DeleteFunc(t.caughtUp, func(c peerTime) bool { return c.peer == peer })
		for _, m := range t.missing {
			m.announcers = slices.DeleteFunc(m.announcers, func(a announcer) bool { return a.peer == peer })
		}
	}
	t.setEager(e, peer)
}

// SplitPeers implements gossip.PeerSplitter. All topics share one tree.
func (t *plumtree) SplitPeers(string) (listed []gossip.NodeID, areEager bool) { return t.lazy, false }

func (t *plumtree) Prefetch() int { return len(t.lazy) }
