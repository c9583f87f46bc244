package node

import "gossip/internal/core/gossip"

// A protocol with feedback answers each relay with a packet that holds one notice. If many relays arrive together, the
// driver merges these notices into one packet, which costs both ends far less.

// singleFeedbacks is the number of feedback packets that are sent individually before merging begins. So a network
// that is not busy sends the same packets as in the simulator.
const singleFeedbacks = 32

// feedback collects the notices for a peer while the driver handles consecutive lines from that peer.
type feedback struct {
	peer    gossip.NodeID      // the peer that gets the notices; 0 if nothing is being collected
	packets int                // the number of feedback packets since beginFeedback
	kind    *gossip.PacketKind // the kind of the packets whose notices were collected
	notices []gossip.Notice
}

// beginFeedback starts to collect the notices for a peer, until endFeedback.
func (d *driver) beginFeedback(peer gossip.NodeID) {
	d.feedback.peer = peer
	d.feedback.packets = 0
}

func (d *driver) endFeedback() {
	d.sendFeedback()
	d.feedback.peer = 0
}

// collectFeedback collects the notices of a feedback packet instead of sending the packet, and reports whether it did
// so. Packets on a lossy link are not merged, so that each of them is lost independently.
func (d *driver) collectFeedback(to *peer, p *gossip.Packet) bool {
	f := &d.feedback
	isFeedback := p.Kind.Phase == gossip.FeedbackPhase && p.Kind.Content == gossip.NoticesContent
	if !isFeedback || to.id != f.peer || to.Loss > 0 || p.ControlPriority != gossip.Ordinary {
		return false
	}

	f.packets++
	isOtherKind := len(f.notices) > 0 && p.Kind != f.kind
	if f.packets <= singleFeedbacks || isOtherKind {
		return false
	}

	f.kind = p.Kind
	f.notices = append(f.notices, p.Control.Notices...)
	return true
}

// sendFeedback sends the notices that were collected.
func (d *driver) sendFeedback() {
	f := &d.feedback
	if len(f.notices) == 0 {
		return
	}

	peer := f.peer
	f.peer = 0 // so that collectFeedback lets this packet pass
	packet := gossip.Packet{Kind: f.kind, Control: &gossip.Control{Notices: f.notices}}
	d.send(&gossip.Action{Kind: gossip.Send, Peer: peer, Packet: packet})
	f.peer = peer
	f.notices = f.notices[:0] // send has encoded the notices, so the slice can be reused
}
