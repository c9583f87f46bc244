package node

import (
	"slices"
	"time"
)

// In a tree, the nodes with many links have the most work, and one of them can fall behind while all others keep
// up. Only the peer before it notices that, and the messages come from the whole subtree behind this peer. So
// the peer sends backlogLine into the subtree, and the clients of all these nodes wait.
const backlogLine = `{"backlog":true}`

const (
	// An answer to a probe that is more than backlogLag late shows a backlog. Clients then wait as long.
	backlogLag = 125 * time.Millisecond
	// backlogRepeat is the shortest time between two of these lines on a link.
	backlogRepeat = backlogLag / 4
	// Only a peer that has sent a probe within busyTime gets the line. Other peers send little, or are of a
	// release that does not know the line. This also stops the line from circling if the tree has a cycle.
	busyTime = time.Second
)

// backlogNotices decides whether a link may carry backlogLine.
type backlogNotices struct {
	hasKeepLines  bool          // the peer has sent /KEEP since its last keptRequest
	peerBusyUntil time.Duration // see busyTime
	nextAt        time.Duration // see backlogRepeat
}

// noteRequest notes a keptRequest of the peer, which is a probe unless /KEEP lines came before it.
func (b *backlogNotices) noteRequest(now time.Duration) {
	if !b.hasKeepLines {
		b.peerBusyUntil = now + busyTime
	}
	b.hasKeepLines = false
}

func (b *backlogNotices) isDue(now time.Duration) bool {
	return now < b.peerBusyUntil && now >= b.nextAt
}

// noteBacklog is called if messages queue up at the peer of a link, or behind that peer. The link may be lazy by
// now, since a tree avoids slow links.
func (d *driver) noteBacklog(at *link) {
	if !d.protocol.FormsTree {
		return
	}
	now := d.clock.now
	d.backlogUntil = now + backlogLag
	for _, p := range d.peers {
		l := p.link
		if l == nil || l == at || !l.backlog.isDue(now) || !d.isEager(l) {
			continue
		}
		l.backlog.nextAt = now + backlogRepeat
		l.out.overtake([]byte(backlogLine+"\n"), d.cfg.OutboxLimit)
	}
}

func (d *driver) isEager(l *link) bool {
	listed, areEager := d.core.SplitPeers("")
	return slices.Contains(listed, l.peer) == areEager
}
