package node

import (
	"bytes"
	"slices"

	"gossip/internal/core/gossip"
)

// This file lets a node exchange messages with a peer of release 7dd5df4. Such a peer refuses the fields and
// verbs that were added later, and has the same version number. So only its errors identify it. The same
// goes for the releases without urgent messages.

// noteOldPeer adapts a link if an error line from its peer is one of that release.
func (d *driver) noteOldPeer(l *link, complaint []byte) {
	says := func(text string) bool { return bytes.Contains(complaint, []byte(text)) }
	switch {
	case !l.isOld && (says("is unknown, comes twice, or has no value") || says("is no verb of a link")):
		l.isOld, l.lacksPriority = true, true
	case !l.lacksPriority && l.out.priority.written > 0 && (says("/RELAY takes") || says(" takes [[")):
		l.lacksPriority = true
	default:
		return
	}
	d.refuseKeepsOf(l, true)
	if l.isOld {
		d.refuseKeepsOf(l, false)
	}
	d.step(gossip.Event{Kind: gossip.LinkDrained, Peer: l.peer}) // both ends repeat the refused reconciliation
}

// forOldPeer returns a packet without the optional fields that such a peer refuses.
func (l *link) forOldPeer(p gossip.Packet) gossip.Packet {
	p.ControlPriority = gossip.Ordinary
	if p.Kind.Payload() && p.Message.IsUrgent && p.Message.Signature == "" { // a signature covers the urgency
		ordinary := *p.Message
		ordinary.IsUrgent, p.Message = false, &ordinary
	}
	if p.Kind != gossip.Sync || !l.isOld {
		return p
	}
	sync := *p.Control.Sync
	sync.Full, sync.Interest, sync.Ranges = false, nil, slices.Clone(sync.Ranges)
	for i := range sync.Ranges {
		sync.Ranges[i].TextHashes = nil
	}
	p.Control = &gossip.Control{Sync: &sync}
	return p
}
