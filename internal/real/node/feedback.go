package node

import "gossip/internal/core/gossip"

// A protocol with feedback answers each relay with a packet of one notice. If many relays arrive together, the
// driver sends these notices in one packet, which costs both ends far less.

// singleFeedbacks is how many of these packets leave one by one first. So a network that is not busy sends the
// same packets as in the simulator.
const singleFeedbacks = 32

// feedback collects the notices for a peer while the lines that have arrived from it are handled.
type feedback struct {
	peer    gossip.NodeID // 0 if nothing is collected
	packets int
	kind    *gossip.PacketKind
	notices []gossip.Notice
}

// beginFeedback starts to collect the notices for a peer, until endFeedback.
func (d *driver) beginFeedback(peer gossip.NodeID) { d.feedback.peer, d.feedback.packets = peer, 0 }

func (d *driver) endFeedback() {
	d.sendFeedback()
	d.feedback.peer = 0
}

// collectFeedback takes the notices of a packet for a peer, and reports whether it did. Packets that a fault
// may lose stay apart, so that each is lost by itself.
func (d *driver) collectFeedback(to *peer, p *gossip.Packet) bool {
	f := &d.feedback
	if p.Kind.Phase != gossip.FeedbackPhase || p.Kind.Content != gossip.NoticesContent ||
		to.id != f.peer || to.Loss > 0 || p.ControlPriority != gossip.Ordinary {
		return false
	}
	if f.packets++; f.packets <= singleFeedbacks || len(f.notices) > 0 && p.Kind != f.kind {
		return false
	}
	f.kind, f.notices = p.Kind, append(f.notices, p.Control.Notices...)
	return true
}

// sendFeedback sends the notices that were collected.
func (d *driver) sendFeedback() {
	f := &d.feedback
	if len(f.notices) == 0 {
		return
	}
	peer := f.peer
	f.peer = 0 // so that the packet is not collected again
	d.send(&gossip.Action{Kind: gossip.Send, Peer: peer,
		Packet: gossip.Packet{Kind: f.kind, Control: &gossip.Control{Notices: f.notices}}})
	f.peer, f.notices = peer, f.notices[:0] // send has encoded them
}
