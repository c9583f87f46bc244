package plumtree

import (
	"cmp"
	"slices"
	"time"

	"gossip/protocol"
)

// plumtree is Plumtree (Leitão, Pereira, Rodrigues, SRDS 2007): nodes push messages along the links of
// a tree that builds itself, and announce them on the other links.
//
// At first all links are eager: they belong to the tree. A duplicate makes its link lazy (PRUNE). If a
// message was announced (IHAVE) but does not arrive in time, the node asks for it (GRAFT), and the link
// to the announcer becomes eager again. This repairs the tree. If an announced path is much shorter than
// the path by which the message came, the announcer's link replaces the sender's link in the tree.
//
// Three rules go beyond the paper. Without them the tree falls apart when many messages spread at once,
// and takes long to become stable.
//
//   - Only the messages of one origin, the root, prune links; see election. The messages of the other
//     origins use the root's tree, in which each node keeps the link to its parent.
//   - If a broken tree leaves several nodes without messages, these nodes ask at different times
//     (graft_jitter), and each asks for all the messages that it misses. So the first node to ask serves
//     the others. If all asked at once, the new links would form a cycle.
//   - The timeout for an announced message adapts to the measured delays, as in TCP (RFC 6298), because
//     a message that waits in a queue is late, not lost.
type plumtree struct {
	protocol.Base
	cfg *config

	lazy     []protocol.NodeID // the peers whose links are not in the tree
	election election
	parent   parent

	announcements []announcement // the announcements to send when announceTimer fires
	announceTimer protocol.Alarm

	missing    map[protocol.Key]*missingMessage // the messages that were announced but have not arrived; may be nil
	graftQueue graftQueue                       // the times at which to ask for the missing messages
	graftTimer protocol.Alarm

	// askedLazy lists the lazy peers that the node had to ask for a message. A peer stays listed until its link
	// becomes eager, or until the tree delivers a message that the peer has announced.
	askedLazy []protocol.NodeID

	// lostLinkUntil is the time of the last loss of a tree link, plus root_timeout; see hasLostTreeLink.
	lostLinkUntil time.Duration

	// caughtUp holds, for each announcer, when the tree last delivered a message that this peer had announced.
	caughtUp []peerTime

	meanDelay      time.Duration // the smoothed time from the announcement of a message to its arrival
	delayDeviation time.Duration // the smoothed deviation from meanDelay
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
	position int             // the position of the message in the store
	from     protocol.NodeID // the peer that sent the message; 0 if it was published here
	holders  []announcer     // the peers that have announced the message to this node
}

// isFor reports whether a peer should get the announcement.
func (a announcement) isFor(peer protocol.NodeID) bool {
	return peer != a.from && !includes(a.holders, peer)
}

// maxAnnounceAge is the age up to which a node announces a message that arrived through a reconciliation. Older
// messages are not announced, because there can be many after an interruption, and most peers have them already. For
// such a message, Repaired returns false, which makes the node tell its peers to reconcile instead.
const maxAnnounceAge = 10 * time.Second

// Delivered forwards a new message. If the message is from the root, the link that delivered it joins the tree.
func (t *plumtree) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	now := e.Now()
	key := e.Message(i).Key
	var announcers []announcer
	if from != 0 {
		announcers = t.arrived(now, key)
	}
	a := announcement{position: i, from: from, holders: announcers}

	t.election.observe(now, t.cfg.rootTimeout, key.Origin)
	if t.election.isRoot(now, key.Origin) {
		if from == 0 { // this node is the root, and so has no parent
			t.parent = parent{newest: key}
		} else {
			t.chooseParent(e, from, key)
			a.holders = nil // announce to the holders too, because they need this node's hop count; see optimize
		}
	}

	t.spread(e, a)

	if len(announcers) > 0 { // the announcement of a shorter path usually arrives before the message
		nearest := slices.MinFunc(announcers, func(a, b announcer) int { return cmp.Compare(a.hops, b.hops) })
		t.optimize(e, i, nearest.peer, protocol.Notice{Key: key, Value: nearest.hops})
	}
}

// spread pushes a message to the eager peers and announces it to the lazy ones.
func (t *plumtree) spread(e protocol.Env, a announcement) {
	peers := e.Peers()
	for k := range peers.Len() {
		if peer := peers.At(k); peer != a.from && !t.isLazy(peer) {
			e.Relay(peer, a.position)
		}
	}

	hasReceiver := slices.ContainsFunc(t.lazy, a.isFor)
	if !hasReceiver {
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

// announceTo sends a peer the waiting announcements that are meant for it, in one packet.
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

// hopsNotice returns a notice for the message at position i, with its number of hops from the origin to this node.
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

// Until the nodes agree on the root, the messages of two origins can both prune links. One link may then deliver the
// first copy of message A and a duplicate of B, while another link delivers the first copy of B and a duplicate of A.
// If a node pruned both links, it would get every later message only by requesting it after a timeout. Duplicate and
// receivePrune have rules that prevent most of these cases. With a single origin, the rules have no effect.

// Duplicate prunes the link that delivered a duplicate of a message of the root. It keeps that link if the link of the
// first copy has already been pruned, or if keepsEager requires it.
func (t *plumtree) Duplicate(e protocol.Env, peer protocol.NodeID, i int) {
	if !t.election.isRoot(e.Now(), e.Message(i).Origin) {
		return
	}

	isFirstLinkPruned := t.isLazy(e.Sender(i))
	if !isFirstLinkPruned && !t.keepsEager(e, peer) {
		t.prune(e, peer)
	}
}

// receivePrune makes the link to a peer lazy. The node grafts the link again if it was the last eager link, or if
// keepsEager requires it.
func (t *plumtree) receivePrune(e protocol.Env, peer protocol.NodeID) {
	t.setLazy(peer)
	allAreLazy := len(t.lazy) >= e.Peers().Len()
	if allAreLazy || t.keepsEager(e, peer) {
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

// setEager adds the link to a peer to the tree. It sends the peer the waiting announcements at once, because
// announceTimer sends them only to lazy peers.
func (t *plumtree) setEager(e protocol.Env, peer protocol.NodeID) {
	if at := slices.Index(t.lazy, peer); at >= 0 {
		t.lazy = slices.Delete(t.lazy, at, at+1)
		t.askedLazy = slices.DeleteFunc(t.askedLazy, func(other protocol.NodeID) bool { return other == peer })
		t.announceTo(e, peer)
	}
}

// receiveIHave handles the announcement of one message. If the node lacks the message, it remembers the announcer, and
// schedules a request in case the tree does not deliver the message.
func (t *plumtree) receiveIHave(e protocol.Env, from protocol.NodeID, notice protocol.Notice) {
	if i, known := e.Find(notice.Key); known {
		t.optimize(e, i, from, notice)
		return
	}

	m := t.missing[notice.Key]
	if m == nil {
		if len(t.missing) >= maxMissing { // there is no room to track the message, so reconcile instead
			e.PullFrom(from)
			return
		}

		if t.missing == nil {
			t.missing = make(map[protocol.Key]*missingMessage)
		}
		m = &missingMessage{announcedAt: e.Now()}
		m.announcers = m.space[:0]
		t.missing[notice.Key] = m
		t.scheduleGraft(notice.Key, m, e.Now()+t.jitteredTimeout(e))
	}

	isNew := m.add(announcer{peer: from, hops: notice.Value})
	retryAt := e.Now() + t.cfg.graftRetry
	if isNew && m.timesAsked > 0 && retryAt < m.graftAt {
		t.scheduleGraft(notice.Key, m, retryAt) // the earlier announcers have not replied, so ask the new one soon
	}
	t.setGraftTimer(e)
}

// optimize compares the message at position i with an announcement of it, which came earlier or later. If the path
// through the announcer is shorter than the path of the first copy by at least the threshold, the announcer becomes the
// parent, and the link to the sender of the first copy is pruned.
func (t *plumtree) optimize(e protocol.Env, i int, from protocol.NodeID, notice protocol.Notice) {
	if t.cfg.threshold == 0 || !t.election.isRoot(e.Now(), notice.Origin) {
		return
	}

	sender := e.Sender(i)
	if sender == 0 || sender == from || t.isLazy(sender) {
		return // there is no tree link for the announcer's link to replace
	}

	offeredHops := int(notice.Value) + 1 // the hops to the announcer, and one more to this node
	savedHops := e.Hops(i) - offeredHops
	if savedHops < t.cfg.threshold {
		return
	}

	t.parent.peer = from
	t.setEager(e, from)
	e.Send(from, protocol.Packet{Kind: Graft})
	t.prune(e, sender)
}

func (t *plumtree) TimerFired(e protocol.Env, timer protocol.Timer) {
	switch {
	case timer == timerAnnounce && t.announceTimer.Due(e):
		t.sendAnnouncements(e)
	case timer == timerGraft && t.graftTimer.Due(e):
		t.graftOverdue(e)
	}
}

// Repaired announces a message that a reconciliation has brought, unless the message is older than maxAnnounceAge.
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

// LinkChanged makes the link eager, because in the paper a new link starts as part of the tree. It does so even for a
// link that has ended. In that case, the node also stops asking the peer for missing messages.
func (t *plumtree) LinkChanged(e protocol.Env, peer protocol.NodeID, change protocol.LinkChange) {
	if change != protocol.WentUp {
		_, delivered := e.Stored()
		hasTree := delivered > 0 // the tree forms with the first message
		if hasTree && !t.isLazy(peer) {
			t.lostLinkUntil = e.Now() + t.cfg.rootTimeout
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
