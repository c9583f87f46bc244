package gossip

import (
	"slices"
	"time"
)

// A node notices a silent peer without heartbeats, so an idle network sends nothing but its probes. It checks
// a peer that has missed a probe, a peer whose probe it has missed, and a peer to which it has sent packets
// of the protocol or of the shared state without hearing anything back.

// watch is what a node knows about the link to one peer.
type watch struct {
	id        NodeID
	isInbound bool          // only the peer wants the link
	heardAt   time.Duration // the last answer, or packet that is not of the membership
	sentAt    time.Duration // the first packet since then that is not of the membership; 0 if there is none
}

// quietPeriods is the least time between two checks of a link that works, in protocol periods.
const quietPeriods = 10

func (r *rings) watchOf(id NodeID) *watch {
	if i := slices.IndexFunc(r.watches, func(w watch) bool { return w.id == id }); i >= 0 {
		return &r.watches[i]
	}
	return nil
}

// afterEvent implements trafficObserver.
func (s *swim) afterEvent(n *Node, ev Event, first int) {
	r := &s.rings
	if ev.Kind == Receive && ev.Packet != nil && !ev.Packet.Kind.OfMembership() {
		r.noteHeard(n, ev.Peer)
	}
	actions := n.store.shared.actions[first:]
	for i := range actions {
		if a := &actions[i]; a.Kind == Send && !a.Packet.Kind.OfMembership() {
			if w := r.watchOf(a.Peer); w != nil && w.sentAt == 0 {
				w.sentAt = n.now()
			}
		}
	}
}

func (r *rings) noteHeard(n *Node, id NodeID) {
	if w := r.watchOf(id); w != nil {
		w.heardAt, w.sentAt = n.now(), 0
	}
}

// checkQuietPeers also checks idle links that are not of the rings, since these should end with their cause.
func (r *rings) checkQuietPeers(n *Node) {
	for _, w := range r.watches {
		isQuiet := n.now()-w.heardAt >= quietPeriods*r.reach.interval
		if isQuiet && (w.sentAt != 0 || !r.isNearest(w.id)) {
			r.reach.check(n, w.id)
		}
	}
}
