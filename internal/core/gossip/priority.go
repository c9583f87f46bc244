package gossip

import "slices"

// Priority decides in which order packets leave when they wait for a link. Packets of the same priority keep their
// order. Ordinary and AfterUrgent packets never overtake each other either. Package uplink has the queue.
type Priority uint8

// The priorities, ascending.
const (
	Ordinary Priority = iota
	// AfterUrgent is like Ordinary, but the packet never leaves before an Urgent packet that was sent earlier.
	AfterUrgent
	// Urgent packets carry, announce or request an urgent message. They overtake Ordinary packets, but Ordinary packets
	// still get a share of the link.
	Urgent
	// Immediate packets overtake all others. A packet is Immediate if its kind has the flag PacketKind.Urgent, which
	// despite its name has nothing to do with urgent messages.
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

// prioritize sets the priority of the control packets that concern urgent messages, so that no protocol has to know
// about priorities. It looks only at the actions from the index first onward.
func (n *Node) prioritize(first int) {
	arena := n.arena
	end := len(arena.actions) // the actions that prioritizeNotices appends already have their priority
	var repairedPeer NodeID   // the last peer that got an urgent repair

	for i := first; i < end; i++ {
		a := &arena.actions[i]
		p := &a.Packet
		if a.Kind != Send || p.Kind.Urgent {
			continue
		}

		mayBeDigest := p.Kind == Sync || p.Kind.Content == BodyContent // a body may be a protocol's own digest
		switch {
		case p.Kind == Repair && p.Message.IsUrgent:
			repairedPeer = a.Peer
		case a.Peer == repairedPeer && mayBeDigest:
			// If the digest overtook the repairs, the peer would ask for them again.
			p.ControlPriority = AfterUrgent
		case p.Kind.Content == NoticesContent:
			n.prioritizeNotices(a.Peer, p)
		}
	}
}

// prioritizeNotices moves the notices of urgent messages to an Urgent packet. The notices of ordinary messages stay
// Ordinary: if they overtook the queue too, the peer would request messages that are already queued for it.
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

	if ordinary == nil { // the packet need not be split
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

// maxAnnouncedUrgent bounds extras.announcedUrgent. At this size the node empties the set, and its requests for the
// messages that were in the set are then Ordinary.
const maxAnnouncedUrgent = 1 << 12

// noteUrgent remembers which of the messages in an Urgent announcement the node lacks, so that its requests for them
// are Urgent too.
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
