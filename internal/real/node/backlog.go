package node

import (
	"slices"
	"time"
)

// backlogLine tells a peer to slow down its clients.
//
// In a tree, the nodes with many links have the most work, and one of them can fall behind while all others keep up.
// Only the peer that sends to the slow node notices the backlog, but the messages come from the whole subtree behind
// that peer. So the peer sends backlogLine into its subtree, and the clients of all nodes there wait.
const backlogLine = `{"backlog":true}`

const (
	// backlogLag is how late the answer to a probe (see probe.go) must be to indicate a backlog. It is also how long
	// clients then wait.
	backlogLag = 125 * time.Millisecond
	// backlogRepeat is the shortest interval between two backlogLines on one link.
	backlogRepeat = backlogLag / 4
	// busyTime is how long a peer counts as busy after it has sent a probe. Only busy peers get backlogLine, because
	// any other peer sends little, or runs a release that does not know the line. Skipping the other peers also stops
	// the line from circling if the tree has a cycle.
	busyTime = time.Second
)

// backlogNotices decides whether a link may carry backlogLine.
type backlogNotices struct {
	hasKeepLines  bool          // the peer has sent /KEEP since its last keptRequest
	peerBusyUntil time.Duration // the time of the peer's last probe plus busyTime
	nextAt        time.Duration // the earliest time for the next backlogLine
}

// noteRequest records a keptRequest from the peer. The request is a probe unless /KEEP lines came before it.
func (b *backlogNotices) noteRequest(now time.Duration) {
	if !b.hasKeepLines {
		b.peerBusyUntil = now + busyTime
	}
	b.hasKeepLines = false
}

func (b *backlogNotices) isDue(now time.Duration) bool {
	return now < b.peerBusyUntil && now >= b.nextAt
}

// noteBacklog makes this node's clients wait, and sends backlogLine on the eager links (the links of the tree) other
// than slowLink. It is called when messages queue up at the peer of slowLink, or beyond that peer. slowLink itself need
// not be eager: a tree avoids slow links, and may already have replaced this one.
func (d *driver) noteBacklog(slowLink *link) {
	if !d.protocol.FormsTree {
		return
	}

	now := d.clock.now
	d.backlogUntil = now + backlogLag
	for _, p := range d.peers {
		l := p.link
		if l == nil || l == slowLink || !l.backlog.isDue(now) || !d.isEager(l) {
			continue
		}
		l.backlog.nextAt = now + backlogRepeat
		l.out.overtake([]byte(backlogLine+"\n"), d.cfg.OutboxLimit)
	}
}

// isEager reports whether a link is part of the tree.
func (d *driver) isEager(l *link) bool {
	listed, listsEager := d.core.SplitPeers("")
	if listsEager {
		return slices.Contains(listed, l.peer)
	}
	return !slices.Contains(listed, l.peer) // the list has the lazy peers
}
