package node

import (
	"bytes"
	"slices"

	"gossip/internal/core/gossip"
)

// This file lets a node exchange messages with a peer of release 7dd5df4, which refuses the fields and verbs that
// were added later. That release reports the same version number as this one, so the node recognizes it by its error
// messages. The node also recognizes the releases without urgent messages by their error messages.

// noteOldPeer adapts a link to an older release if complaint, an error line from the peer, reveals such a release.
func (d *driver) noteOldPeer(l *link, complaint []byte) {
	says := func(text string) bool { return bytes.Contains(complaint, []byte(text)) }
	// Release 7dd5df4 has these errors for an unknown field and for an unknown verb.
	refusesNewSyntax := says("is unknown, comes twice, or has no value") || says("is no verb of a link")
	// A release without urgent messages sees a syntax error in an urgent line, and replies with the syntax it expects.
	hasSentUrgent := l.out.priority.written > 0
	refusesUrgency := hasSentUrgent && (says("/RELAY takes") || says(" takes [["))

	switch {
	case !l.isOld && refusesNewSyntax:
		l.isOld = true
		l.lacksPriority = true
	case !l.lacksPriority && refusesUrgency:
		l.lacksPriority = true
	default:
		return
	}

	// The peer will not answer the pending /KEPT requests that it does not understand.
	d.refuseKeepsOf(l, true) // urgent
	if l.isOld {
		d.refuseKeepsOf(l, false) // ordinary
	}
	d.step(gossip.Event{Kind: gossip.LinkDrained, Peer: l.peer}) // both ends repeat the refused reconciliation
}

// forOldPeer returns a packet without the optional fields that the older release at the other end refuses.
func (l *link) forOldPeer(p gossip.Packet) gossip.Packet {
	p.ControlPriority = gossip.Ordinary

	// A signed message stays urgent, because its signature covers that flag.
	if p.Kind.Payload() && p.Message.IsUrgent && p.Message.Signature == "" {
		ordinary := *p.Message
		ordinary.IsUrgent = false
		p.Message = &ordinary
	}
	if p.Kind != gossip.Sync || !l.isOld {
		return p
	}

	sync := *p.Control.Sync
	sync.Full = false
	sync.Interest = nil
	sync.Ranges = slices.Clone(sync.Ranges)
	for i := range sync.Ranges {
		sync.Ranges[i].TextHashes = nil
	}
	p.Control = &gossip.Control{Sync: &sync}
	return p
}
