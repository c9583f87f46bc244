package plumtree

import (
	"slices"
	"time"

	"gossip/protocol"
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
	protocol.Base
	cfg           *config
	lazy          []protocol.NodeID
	election      election
	parent        parent
	announcements []announcement // sent when announceTimer fires
	announceTimer protocol.Alarm
	missing       map[protocol.Key]*missingMessage // announced, but not arrived; nil while there is none
	graftQueue    graftQueue                       // when to ask for them
	graftTimer    protocol.Alarm
	// needed has the lazy peers that were asked for a message, until the tree brings one that they announced.
	needed   []protocol.NodeID
	cutUntil time.Duration // see isCut
	// caughtUp has, for each announcer, when the tree last brought a message that it had announced.
	caughtUp []peerTime

	meanDelay, delayDeviation time.Duration // smoothed time from announcement to arrival, and its deviation
}

// The packets of Plumtree. The value of a notice is the number of hops from the origin to the announcer.
var (
	// IHave announces messages that the sender has.
	IHave = &protocol.Kind{Name: "announce", Verb: "/IHAVE", Notices: true, Role: protocol.Announcement}
	// Graft asks the receiver to send these messages now, and later ones as they arrive.
	Graft = &protocol.Kind{Name: "graft", Verb: "/GRAFT", Notices: true, Role: protocol.Request}
	// Prune asks the receiver to only announce messages from now on.
	Prune = &protocol.Kind{Name: "prune", Verb: "/PRUNE"}
)

const (
	timerAnnounce protocol.Timer = iota // the waiting announcements are due
	timerGraft                          // an announced message is overdue
)

// announcement is a message that the node will announce to its lazy peers, except to those that have it.
type announcement struct {
	position int
	from     protocol.NodeID
	holders  []announcer
}

func (a announcement) isFor(peer protocol.NodeID) bool {
	return peer != a.from && !includes(a.holders, peer)
}

// maxAnnounceAge is the age up to which a message is announced that a reconciliation brought. After an
// interruption there can be many older ones, and most other peers have them already: these peers are told to
// reconcile instead.
const maxAnnounceAge = 10 * time.Second

// Delivered forwards a new message. If it is the root's, the link that brought it joins the tree.
func (t *plumtree) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	now, key := e.Now(), e.Message(i).Key
	a := announcement{position: i, from: from}
	if from != 0 {
		a.holders = t.arrived(now, key)
	}
	t.election.observe(now, t.cfg.rootTimeout, key.Origin)
	switch {
	case !t.election.isRoot(now, key.Origin):
	case from == 0:
		t.parent = parent{newest: key}
	default:
		t.chooseParent(e, from, key)
		a.holders = nil // the announcers need its hops, see optimize
	}
	t.spread(e, a)
}

// spread pushes a message to the eager peers and announces it to the lazy ones.
func (t *plumtree) spread(e protocol.Env, a announcement) {
	peers := e.Peers()
	for k := range peers.Len() {
		if peer := peers.At(k); peer != a.from && !t.isLazy(peer) {
			e.Relay(peer, a.position)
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

func (t *plumtree) sendAnnouncements(e protocol.Env) {
	for _, peer := range t.lazy {
		t.announceTo(e, peer)
	}
	t.announcements = t.announcements[:0]
}

func (t *plumtree) announceTo(e protocol.Env, peer protocol.NodeID) {
	if len(t.announcements) == 1 { // the usual case needs no list
		if a := t.announcements[0]; a.isFor(peer) {
			e.SendNotice(peer, IHave, hopsNotice(e, a.position))
		}
		return
	}
	notices := make([]protocol.Notice, 0, len(t.announcements))
	for _, a := range t.announcements {
		if a.isFor(peer) {
			notices = append(notices, hopsNotice(e, a.position))
		}
	}
	if len(notices) > 0 {
		e.Send(peer, protocol.Packet{Kind: IHave, Notices: notices})
	}
}

// hopsNotice names the message at position i, and says how many hops it took to this node.
func hopsNotice(e protocol.Env, i int) protocol.Notice {
	return protocol.Notice{Key: e.Message(i).Key, Value: uint32(e.Hops(i))}
}

func (t *plumtree) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	switch p.Kind {
	case Prune:
		t.receivePrune(e, from)
	case Graft:
		t.setEager(e, from)
		for _, notice := range p.Notices {
			if i, have := e.Find(notice.Key); have {
				e.Relay(from, i)
			}
		}
	case IHave:
		for _, notice := range p.Notices {
			t.receiveIHave(e, from, notice)
		}
	}
}

// Until the nodes agree on the root, each of two links can bring the first copy of one message and a duplicate
// of another. If a node pruned both, it would get all later messages only after it has waited for announced
// ones. The next two functions prevent most of this; with one sender they change nothing.

// Duplicate prunes the link that brought a duplicate of the root. It keeps the link if that of
// the first copy was pruned already.
func (t *plumtree) Duplicate(e protocol.Env, peer protocol.NodeID, i int) {
	if t.election.isRoot(e.Now(), e.Message(i).Origin) && !t.isLazy(e.Sender(i)) && !t.keepsEager(e, peer) {
		t.prune(e, peer)
	}
}

// receivePrune makes the link to a peer lazy. If no eager link is left, the node grafts this one again.
func (t *plumtree) receivePrune(e protocol.Env, peer protocol.NodeID) {
	t.setLazy(peer)
	if len(t.lazy) >= e.Peers().Len() || t.keepsEager(e, peer) {
		t.setEager(e, peer)
		e.Send(peer, protocol.Packet{Kind: Graft})
	}
}

func (t *plumtree) prune(e protocol.Env, peer protocol.NodeID) {
	t.setLazy(peer)
	e.Send(peer, protocol.Packet{Kind: Prune})
}

func (t *plumtree) isLazy(peer protocol.NodeID) bool { return slices.Contains(t.lazy, peer) }

func (t *plumtree) setLazy(peer protocol.NodeID) {
	if !t.isLazy(peer) {
		t.lazy = append(t.lazy, peer)
	}
}

// setEager adds the link to a peer to the tree. It announces the waiting messages to the peer now, because
// the timer only tells lazy peers.
func (t *plumtree) setEager(e protocol.Env, peer protocol.NodeID) {
	if at := slices.Index(t.lazy, peer); at >= 0 {
		t.lazy = slices.Delete(t.lazy, at, at+1)
		t.needed = slices.DeleteFunc(t.needed, func(other protocol.NodeID) bool { return other == peer })
		t.announceTo(e, peer)
	}
}

func (t *plumtree) receiveIHave(e protocol.Env, from protocol.NodeID, notice protocol.Notice) {
	if i, known := e.Find(notice.Key); known {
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
			t.missing = make(map[protocol.Key]*missingMessage)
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
func (t *plumtree) optimize(e protocol.Env, i int, from protocol.NodeID, notice protocol.Notice) {
	if t.cfg.threshold == 0 || !t.election.isRoot(e.Now(), notice.Origin) {
		return
	}
	parent, came, offered := e.Sender(i), e.Hops(i), int(notice.Value)+1
	if parent == 0 || came-offered < t.cfg.threshold || parent == from || t.isLazy(parent) {
		return
	}
	t.parent.peer = from
	t.setEager(e, from)
	e.Send(from, protocol.Packet{Kind: Graft})
	t.prune(e, parent)
}

func (t *plumtree) TimerFired(e protocol.Env, timer protocol.Timer) {
	switch {
	case timer == timerAnnounce && t.announceTimer.Due(e):
		t.sendAnnouncements(e)
	case timer == timerGraft && t.graftTimer.Due(e):
		t.graftOverdue(e)
	}
}

func (t *plumtree) Repaired(e protocol.Env, i int) bool {
	key := e.Message(i).Key
	delete(t.missing, key)
	if e.Now()-time.Duration(key.Time) > maxAnnounceAge {
		return false
	}
	from := e.Sender(i)
	peers := e.Peers()
	for k := range peers.Len() {
		if peer := peers.At(k); peer != from {
			e.SendNotice(peer, IHave, hopsNotice(e, i))
		}
	}
	return true
}

func (t *plumtree) Forgot(e protocol.Env) {
	isForgotten := func(a announcement) bool { return !e.Has(a.position) }
	t.announcements = slices.DeleteFunc(t.announcements, isForgotten)
}

// LinkChanged makes the link eager, as in the paper. A peer without a link is not asked for messages.
func (t *plumtree) LinkChanged(e protocol.Env, peer protocol.NodeID, change protocol.LinkChange) {
	if change != protocol.WentUp {
		if _, end := e.Stored(); !t.isLazy(peer) && end > 0 { // before the first message there is no tree
			t.cutUntil = e.Now() + t.cfg.rootTimeout
		}
		t.caughtUp = slices.DeleteFunc(t.caughtUp, func(c peerTime) bool { return c.peer == peer })
		for _, m := range t.missing {
			m.announcers = slices.DeleteFunc(m.announcers, func(a announcer) bool { return a.peer == peer })
		}
	}
	t.setEager(e, peer)
}

// SplitPeers implements protocol.Splitter. All topics share one tree.
func (t *plumtree) SplitPeers(string) (listed []protocol.NodeID, areEager bool) { return t.lazy, false }
