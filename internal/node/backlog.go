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
	// backlogLag is how late the answer to a probe is if there is a backlog, and how long clients then wait.
	backlogLag = 125 * time.Millisecond
	// backlogRepeat is the shortest time between two of these lines on a link.
	backlogRepeat = backlogLag / 4
	// Only a peer that has sent a probe within busyTime gets the line. Others send little, or do not know the line.
	// So it also cannot circle for long while the tree has a cycle.
	busyTime = time.Second
)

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
		if l == nil || l == at || now >= l.probes.peerBusyUntil || now < l.probes.nextBacklogLine || !d.isEager(l) {
			continue
		}
		l.probes.nextBacklogLine = now + backlogRepeat
		l.out.overtake([]byte(backlogLine+"\n"), d.cfg.OutboxLimit)
	}
}

func (d *driver) isEager(l *link) bool {
	listed, areEager := d.core.SplitPeers("")
	return slices.Contains(listed, l.peer) == areEager
}
