package gossip

import "slices"

// A singleNotice is the content of a packet with one notice, in one allocation.
type singleNotice struct {
	control Control
	notices [1]Notice
}

// contentOfList returns the content for a packet with a list of notices. Successive calls with the same slice share
// one Control.
func (n *Node) contentOfList(notices []Notice) *Control {
	if len(notices) == 1 {
		return n.contentOf(notices[0])
	}

	last := n.arena.lastList
	if last == nil || !isSameSlice(last.Notices, notices) {
		n.arena.lastList = &Control{Notices: notices}
	}
	return n.arena.lastList
}

// isSameSlice reports whether two slices have the same length and the same memory.
func isSameSlice(a, b []Notice) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0])
}

// contentOf returns the content for a packet with one notice. Successive calls with equal notices share one Control.
func (n *Node) contentOf(notice Notice) *Control {
	slot := min(notice.Value, 1) // slot 0 is for the value 0, and slot 1 for all other values
	cached := n.arena.lastNotices[slot]
	if cached != nil && cached.notices[0] == notice {
		return &cached.control
	}

	// Overwrite the cached content, unless there is none or a packet may still refer to it.
	if cached == nil || n.mayBeInUse(&cached.control) {
		cached = new(singleNotice)
		cached.control.Notices = cached.notices[:]
		n.arena.lastNotices[slot] = cached
	}
	cached.notices[0] = notice
	return &cached.control
}

// mayBeInUse reports whether a packet that the driver has not encoded yet may refer to this content.
func (n *Node) mayBeInUse(c *Control) bool {
	if !n.arena.driverEncodes || n.lingers {
		return true // the driver or the waiting batch may hold packets of earlier Steps
	}
	return slices.ContainsFunc(n.arena.actions, func(a Action) bool { return a.Packet.Control == c })
}
