package gossip

import (
	"slices"
	"time"
)

// plumtree is Plumtree (Leitão, Pereira, Rodrigues, SRDS 2007): nodes push messages along the links of
// a tree that builds itself, and announce them on the other links.
//
// At first all links are eager: they belong to the tree. A duplicate makes its link lazy (PRUNE). If a
// message was announced (IHAVE) but does not arrive in time, the node asks for it (GRAFT), and that
// link becomes eager again: so the tree heals. If an announced path is much shorter than the one by
// which the message came, the two links change places.
//
// Two rules go beyond the paper. Without them the tree falls apart when many messages spread at once,
// and takes long to become stable.
//
//   - If a broken tree leaves several nodes without messages, they ask at different times
//     (graft_jitter), and for all that they miss. So the first to ask serves the others. If all asked
//     at once, the new links would form a cycle.
//   - The time that an announced message may take follows the times that were measured, as in TCP (RFC
//     6298): a message that waits in a queue is late, not lost.
type plumtree struct {
	emptyMethods
	cfg           *plumtreeConfig
	lazy          []NodeID
	announcements []announcement // wait for announceTimer
	announceTimer resettableTimer
	missing       map[Key]*missingMessage // announced, but not arrived; nil while there is none
	graftQueue    graftQueue              // when to ask for them
	graftTimer    resettableTimer

	meanDelay, delayDeviation time.Duration // smoothed time from announcement to arrival, and its deviation
}

// plumtreeConfig holds the parameters; all nodes share it.
type plumtreeConfig struct {
	graftTimeout, graftRetry time.Duration
	graftJitter              int64 // percent of graftTimeout
	announceDelay            time.Duration
	threshold                int
}

// announcement is a message that the node will announce to its lazy peers, except to the one that sent it.
type announcement struct {
	position int
	from     NodeID
}

// maxAnnounceAge is the age up to which a message is announced that a reconciliation brought. After an
// interruption there can be many older ones, and most other peers have them already: these peers are told to
// reconcile instead.
const maxAnnounceAge = 10 * time.Second

func plumtreeProtocol() ProtocolInfo {
	const machine = "our choice: longer than scheduling delays on a busy machine; ports of the paper's " +
		"code for fast networks use "
	milliseconds := func(n int64) int64 { return n * int64(time.Millisecond) }
	return ProtocolInfo{
		Name:    "plumtree",
		Summary: "push messages along a self-repairing spanning tree; announce them on other links",
		Doc: `
Nodes push messages along the links of a spanning tree (eager push) and only announce them on the other
links (lazy push). A duplicate prunes its link from the tree, unless that is a node's last tree link. If
an announced message does not arrive in time, the node requests it, which grafts that link onto the
tree. Once the tree has formed, each node receives each message once.`[1:],
		Source:             "Leitão, Pereira, Rodrigues, SRDS 2007",
		GuaranteesDelivery: true,
		Params: []Param{{
			Name: "graft_timeout", Type: Duration, Min: milliseconds(1), Max: milliseconds(60_000),
			Default: "200ms",
			Doc: "minimum time that a node waits for an announced message before requesting it; the wait " +
				"grows while messages arrive slowly",
			Source: machine + "80ms",
		}, {
			Name: "graft_jitter", Type: Integer, Unit: "percent", Max: 1000, Default: "100",
			Doc: "maximum random extension of graft_timeout, in percent; the paper uses 0",
			Source: "our choice: the first node to request a message forwards it before its " +
				"peers request it too",
		}, {
			Name: "graft_retry", Type: Duration, Min: milliseconds(1), Max: milliseconds(60_000),
			Default: "100ms",
			Doc: "time that a node waits for a requested message before asking the next " +
				"peer that announced it", Source: machine + "40ms",
		}, {
			Name: "announce_delay", Type: Duration, Min: milliseconds(1), Max: milliseconds(60_000),
			Default: "5ms", Optional: true,
			Doc:    "time for which announcements are held to be sent in one batch; 0 sends each immediately",
			Source: machine + "5ms",
		}, {
			Name: "threshold", Type: Integer, Unit: "hops", Min: 1, Max: 1_000_000,
			Default: "0", Optional: true,
			Doc: "number of hops that an announced path must save to replace the path in the tree; 0 " +
				"disables this optimization",
			Source: "our choice: with several origins, shortening the paths from one lengthens those from " +
				"another; Leitão et al. 2007, section 4.2, use 7 with a single origin",
		}},
		prefetch: prefetchPlumtree,
		prepare: func(v values) func() protocolState {
			cfg := &plumtreeConfig{
				graftTimeout: v.duration("graft_timeout"), graftRetry: v.duration("graft_retry"),
				graftJitter: v["graft_jitter"], announceDelay: v.duration("announce_delay"),
				threshold: int(v["threshold"]),
			}
			return func() protocolState { return &plumtree{cfg: cfg} }
		},
	}
}

func (t *plumtree) published(n *Node, i int) {
	t.spread(n, i, 0)
}

// spread pushes a message to the eager peers and announces it to the lazy ones.
func (t *plumtree) spread(n *Node, i int, from NodeID) {
	p := n.packetFor(Relay, i)
	for k := range n.peers.Len() {
		if peer := n.peers.At(k); peer != from && !slices.Contains(t.lazy, peer) {
			n.send(peer, p)
		}
	}
	if len(t.lazy) == 0 || len(t.lazy) == 1 && t.lazy[0] == from {
		return
	}
	t.announcements = append(t.announcements, announcement{i, from})
	if t.cfg.announceDelay == 0 {
		t.sendAnnouncements(n)
	} else {
		t.announceTimer.advance(n, timerAnnounce, n.now()+t.cfg.announceDelay)
	}
}

func (t *plumtree) sendAnnouncements(n *Node) {
	for _, peer := range t.lazy {
		t.announceTo(n, peer)
	}
	t.announcements = t.announcements[:0]
}

func (t *plumtree) announceTo(n *Node, peer NodeID) {
	notices := make([]Notice, 0, len(t.announcements))
	for _, a := range t.announcements {
		if a.from != peer {
			notices = append(notices, n.hopsNotice(a.position))
		}
	}
	if len(notices) > 0 {
		n.sendNotices(IHave, peer, notices)
	}
}

// hopsNotice names the message at position i, and says how many hops it took to this node.
func (n *Node) hopsNotice(i int) Notice {
	r := n.store.record(i)
	return Notice{Key: r.Message.Key, Value: uint32(r.Arrivals[0].Path.Len() - 1)}
}

func (t *plumtree) receive(n *Node, from NodeID, p *Packet) {
	switch p.Kind {
	case Relay:
		i, first := n.storeArrival(from, p)
		if !first {
			t.pruneDuplicate(n, i, from)
			return
		}
		t.arrived(n.now(), p.Message.Key)
		t.setEager(n, from)
		t.spread(n, i, from)
	case Prune:
		t.receivePrune(n, from)
	case Graft:
		t.setEager(n, from)
		for _, notice := range p.Control.Notices {
			if i, have := n.store.Find(notice.Key); have {
				n.send(from, n.packetFor(Relay, i))
			}
		}
	case IHave:
		for _, notice := range p.Control.Notices {
			t.receiveIHave(n, from, notice)
		}
	}
}

// The paper considers one sender. With several at once, each of two links can bring the first copy of one
// message and a duplicate of another. If a node pruned both, it would get all later messages only after it
// has waited for announced ones. The next two functions prevent most of this; with one sender they change
// nothing.

// pruneDuplicate prunes the link that brought a duplicate of message i. It keeps the link if that of
// the first copy was pruned already.
func (t *plumtree) pruneDuplicate(n *Node, i int, peer NodeID) {
	if !slices.Contains(t.lazy, n.store.record(i).Arrivals[0].Path.Before()) {
		t.prune(n, peer)
	}
}

// receivePrune makes the link to a peer lazy. If no eager link is left, the node grafts this one again.
func (t *plumtree) receivePrune(n *Node, peer NodeID) {
	t.setLazy(peer)
	if len(t.lazy) >= n.peers.Len() {
		t.setEager(n, peer)
		n.sendNotices(Graft, peer, nil)
	}
}

func (t *plumtree) prune(n *Node, peer NodeID) {
	t.setLazy(peer)
	n.send(peer, Packet{Kind: Prune})
}

func (t *plumtree) setLazy(peer NodeID) {
	if !slices.Contains(t.lazy, peer) {
		t.lazy = append(t.lazy, peer)
	}
}

// setEager adds the link to a peer to the tree. It announces the waiting messages to the peer now, because
// the timer only tells lazy peers.
func (t *plumtree) setEager(n *Node, peer NodeID) {
	if at := slices.Index(t.lazy, peer); at >= 0 {
		t.lazy = slices.Delete(t.lazy, at, at+1)
		t.announceTo(n, peer)
	}
}

func (t *plumtree) receiveIHave(n *Node, from NodeID, notice Notice) {
	if i, known := n.store.Find(notice.Key); known {
		t.optimize(n, i, from, notice)
		return
	}
	m := t.missing[notice.Key]
	if m == nil {
		if len(t.missing) >= maxMissing {
			n.ensureSessions().pullFrom(n, from)
			return
		}
		if t.missing == nil {
			t.missing = make(map[Key]*missingMessage)
		}
		m = &missingMessage{announcedAt: n.now()}
		t.missing[notice.Key] = m
		t.scheduleGraft(notice.Key, m, n.now()+t.graftTimeout(n))
	}
	isNew := m.add(announcer{peer: from, hops: notice.Value})
	next := n.now() + t.cfg.graftRetry
	if isNew && m.grafts > 0 && next < m.graftAt {
		t.scheduleGraft(notice.Key, m, next) // the others have not replied
	}
	t.setGraftTimer(n)
}

// optimize makes the announcer of a message the parent, instead of the peer that sent it first, if that
// makes the path shorter by at least the threshold.
func (t *plumtree) optimize(n *Node, i int, from NodeID, notice Notice) {
	path := n.store.record(i).Arrivals[0].Path
	if t.cfg.threshold == 0 || path.Len() < 2 {
		return
	}
	came, offered := path.Len()-1, int(notice.Value)+1
	parent := path.Before()
	if came-offered < t.cfg.threshold || parent == from || slices.Contains(t.lazy, parent) {
		return
	}
	t.setEager(n, from)
	n.sendNotices(Graft, from, nil)
	t.prune(n, parent)
}

func (t *plumtree) timerFired(n *Node, timer Timer) {
	switch {
	case timer == timerAnnounce && t.announceTimer.due(n):
		t.sendAnnouncements(n)
	case timer == timerGraft && t.graftTimer.due(n):
		t.graftOverdue(n)
	}
}

func (t *plumtree) repaired(n *Node, i int) bool {
	r := n.store.record(i)
	delete(t.missing, r.Message.Key)
	if n.now()-time.Duration(r.Message.Time) > maxAnnounceAge {
		return false
	}
	from := r.Arrivals[0].Path.Before()
	for k := range n.peers.Len() {
		if peer := n.peers.At(k); peer != from {
			n.sendNotices(IHave, peer, []Notice{n.hopsNotice(i)})
		}
	}
	return true
}

func (t *plumtree) forgot(n *Node) {
	isForgotten := func(a announcement) bool { return !n.store.Has(a.position) }
	t.announcements = slices.DeleteFunc(t.announcements, isForgotten)
}

// linkChanged makes the link eager, as in the paper. A peer without a link is not asked for messages.
func (t *plumtree) linkChanged(n *Node, peer NodeID, up bool) {
	if !up {
		for _, m := range t.missing {
			m.announcers = slices.DeleteFunc(m.announcers, func(a announcer) bool { return a.peer == peer })
		}
	}
	t.setEager(n, peer)
}
