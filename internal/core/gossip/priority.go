package gossip

import "slices"

// Priority says when a packet leaves if others wait for its link. Packets of one priority keep their order, and
// Ordinary and AfterUrgent count as one. Package uplink has the queue.
type Priority uint8

// The priorities, ascending.
const (
	Ordinary Priority = iota
	// AfterUrgent is Ordinary, but never leaves before an Urgent packet that was sent earlier.
	AfterUrgent
	// Urgent packets carry, announce or request an urgent message. They overtake Ordinary ones, but leave them
	// a share of the link.
	Urgent
	// Immediate packets are those of an Urgent kind. They overtake all others.
	Immediate
)

// Priority returns the priority of the packet.
func (p *Packet) Priority() Priority {
	switch {
	case p.Kind.Urgent:
		return Immediate
	case p.Kind.Payload() && p.Message.IsUrgent:
		return Urgent
	}
	return p.ControlPriority
}

// prioritize marks the control packets among the actions from position first on that concern urgent messages.
// So no protocol has to know of priorities.
func (n *Node) prioritize(first int) {
	arena := n.arena
	var repaired NodeID // the last peer that got an urgent repair
	for i, end := first, len(arena.actions); i < end; i++ {
		a := &arena.actions[i]
		switch p := &a.Packet; {
		case a.Kind != Send || p.Kind.Urgent:
		case p.Kind == Repair && p.Message.IsUrgent:
			repaired = a.Peer
		case a.Peer == repaired && (p.Kind == Sync || p.Kind.Content == BodyContent): // or a protocol's own digest
			p.ControlPriority = AfterUrgent // or the peer would ask again for repairs that still wait
		case p.Kind.Content == NoticesContent:
			n.prioritizeNotices(a.Peer, p)
		}
	}
}

// prioritizeNotices moves the notices of urgent messages to an Urgent packet. The others must not overtake with
// them: a peer would request messages that are queued for it already.
func (n *Node) prioritizeNotices(peer NodeID, p *Packet) {
	isUrgent := func(notice Notice) bool { return n.isUrgent(notice.Key) }
	if !slices.ContainsFunc(p.Control.Notices, isUrgent) {
		return
	}
	var urgent, ordinary []Notice
	for _, notice := range p.Control.Notices {
		if isUrgent(notice) {
			urgent = append(urgent, notice)
		} else {
			ordinary = append(ordinary, notice)
		}
	}
	if ordinary == nil {
		p.ControlPriority = Urgent
		return
	}
	p.Control = &Control{Notices: ordinary}
	n.send(peer, Packet{Kind: p.Kind, Control: &Control{Notices: urgent}, ControlPriority: Urgent})
}

// isUrgent reports whether a message is urgent or, if the node lacks it, was announced as urgent.
func (n *Node) isUrgent(key Key) bool {
	if i, known := n.store.Find(key); known {
		return n.store.record(i).Message.IsUrgent
	}
	return n.extras != nil && n.extras.announcedUrgent[key]
}

// maxAnnouncedUrgent bounds extras.announcedUrgent. The node then starts again, and its requests for the earlier
// messages are Ordinary.
const maxAnnouncedUrgent = 1 << 12

// noteUrgent remembers which of the messages in an Urgent announcement the node lacks.
func (n *Node) noteUrgent(notices []Notice) {
	n.arena.hasUrgent = true
	for _, notice := range notices {
		if _, known := n.store.Find(notice.Key); known {
			continue
		}
		x := n.ensureExtras()
		if x.announcedUrgent == nil || len(x.announcedUrgent) == maxAnnouncedUrgent {
			x.announcedUrgent = make(map[Key]bool)
		}
		x.announcedUrgent[notice.Key] = true
	}
}
