package gossip

import "slices"

// A singleNotice is the content of a packet with one notice, in one allocation.
type singleNotice struct {
	control Control
	notices [1]Notice
}

// contentOfList returns the content of a packet with some notices. Successive packets with the same list share it.
func (n *Node) contentOfList(notices []Notice) *Control {
	if len(notices) == 1 {
		return n.contentOf(notices[0])
	}
	last := n.arena.lastList
	if last == nil || len(last.Notices) != len(notices) || len(notices) > 0 && &last.Notices[0] != &notices[0] {
		n.arena.lastList = &Control{Notices: notices}
	}
	return n.arena.lastList
}

// contentOf returns the content of a packet with a notice. Successive packets that say the same share it.
func (n *Node) contentOf(notice Notice) *Control {
	last := &n.arena.lastNotices[min(notice.Value, 1)]
	if *last != nil && (*last).notices[0] == notice {
		return &(*last).control
	}
	if *last == nil || n.mayBeInUse(&(*last).control) {
		*last = new(singleNotice)
		(*last).control.Notices = (*last).notices[:]
	}
	(*last).notices[0] = notice
	return &(*last).control
}

// mayBeInUse reports whether a packet that has not left yet may have this content.
func (n *Node) mayBeInUse(c *Control) bool {
	return !n.arena.driverEncodes || n.lingers ||
		slices.ContainsFunc(n.arena.actions, func(a Action) bool { return a.Packet.Control == c })
}
