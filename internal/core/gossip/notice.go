package gossip

import "slices"

// A singleNotice is the content of a packet with one notice, in one allocation.
type singleNotice struct {
	control Control
	notices [1]Notice
}

// SendNotice is SendNotices for one notice, and needs less memory. It is for replies to every relay.
func (e *Env) SendNotice(to NodeID, kind *PacketKind, notice Notice) {
	e.Send(to, Packet{Kind: kind, Control: &e.node().contentOf(notice).control})
}

// contentOf returns the content of a packet with a notice. Successive packets that say the same share it.
func (n *Node) contentOf(notice Notice) *singleNotice {
	last := &n.arena.lastNotices[min(notice.Value, 1)]
	if *last != nil && (*last).notices[0] == notice {
		return *last
	}
	if *last == nil || n.mayBeInUse(&(*last).control) {
		*last = new(singleNotice)
		(*last).control.Notices = (*last).notices[:]
	}
	(*last).notices[0] = notice
	return *last
}

// mayBeInUse reports whether a packet that has not left yet may have this content.
func (n *Node) mayBeInUse(c *Control) bool {
	return !n.arena.driverEncodes || n.lingers ||
		slices.ContainsFunc(n.arena.actions, func(a Action) bool { return a.Packet.Control == c })
}
