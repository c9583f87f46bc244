package sampling

import (
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// This file finds and repairs a split overlay.
//
// One exchange with a member of another part is enough to join the two parts. But exchanges outside the view would
// widen the distribution of in-degrees in a connected overlay. So each part elects a root (see view.Election), using
// the packets of the exchanges. A node probes members outside its view, and begins an exchange only with a member that
// has a different root, or a much earlier or later beat. In a well-mixed overlay all nodes have the same root and
// similar beats, so probes leave the views as they are.
//
// A repair need not last. If cuts let a node reach only a few members, its random view may contain none of them for
// some cycles. The metric components then exceeds 1, and a message can take minutes to reach that node.

const (
	// silentCycles is view.ElectionRules.Silence. A node gets a later beat in most cycles. If it gives up a live root
	// by mistake, it adopts that root again with the next beat, before its own claim has settled.
	silentCycles = 8

	// settledCycles is view.ElectionRules.Settled. It is about the time in which a root reaches most nodes of a part.
	settledCycles = 8
)

// maxLag returns view.ElectionRules.MaxLag for a view size. Small views need a low limit, because with healing they
// keep forming separate clusters. But even in a well-mixed overlay, a few probes in 100 find a difference above 3,
// which is enough to widen the in-degrees of large views.
func maxLag(size int) int32 { return int32(3 + size/10) }

// withRoot adds the node's root to a packet of an exchange. The root is the Accuser of the sender's own entry, and its
// beat is the Number of the packet. A request in the mode pull has no entries.
func (s *sampling) withRoot(p gossip.MemberPacket) gossip.MemberPacket {
	if len(p.List) > 0 {
		root := s.root.Current()
		p.List[0].Accuser = root.ID
		p.Number = root.Number
	}
	return p
}

// hearRoot handles the root that withRoot has added to a packet, if there is one.
func (s *sampling) hearRoot(e gossip.MemberEnv, p *gossip.MemberPacket) {
	if len(p.List) > 0 && p.List[0].Accuser != 0 {
		s.root.Hear(e, gossip.Descriptor{ID: p.List[0].Accuser, Number: p.Number})
	}
}

// reconnect contacts members outside the view: it begins an exchange with a lost member, and probes another member.
func (s *sampling) reconnect(e gossip.MemberEnv) {
	lost := s.NextLost()
	s.requestOutside(e, lost)

	var probed gossip.NodeID
	if s.root.IsSettled() {
		probed = s.NextToProbe(e, s.IsPeer)
		s.root.Probe(e, probed)
	}
	s.ReferMembers(e, lost, probed)

	// After a timeout, the partner that replied last may be the only member that the node can reach.
	if s.timedOut && !s.view.Has(s.lastReplier) {
		s.requestOutside(e, s.lastReplier)
	}
	s.timedOut = false

	// The node also turns to a contact if its view is empty, or if it cannot detect lost members.
	if s.Contacts.Len() == 0 {
		return
	}
	switch {
	case len(s.view) == 0:
		s.requestOutside(e, e.DrawOne(s.Contacts))
	case !s.cfg.noticesSilence() && s.root.IsSettled():
		s.root.Probe(e, e.DrawOne(s.Contacts))
	}
}

// requestOutside begins an exchange with a member outside the view, unless the partner is 0. The request names no root,
// because it may cross a link that works in only one direction, and would then hide a split.
func (s *sampling) requestOutside(e gossip.MemberEnv, partner gossip.NodeID) {
	if partner != 0 {
		e.SendMembers(partner, view.Shuffle, s.newRequest(e))
	}
}

// receiveAck handles the answer to a probe, or to the Ping of Partial.Verify, which names no root.
func (s *sampling) receiveAck(e gossip.MemberEnv, from gossip.NodeID, list []gossip.Descriptor) {
	switch {
	case len(list) == 0: // the sender has shown that it exists
		s.merge(e, from, view.Descriptors(from))
	case s.root.DiffersFrom(list):
		s.requestOutside(e, from)
	}
}
