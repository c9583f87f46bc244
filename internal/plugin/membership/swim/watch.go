package swim

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
)

// Peers send each other no heartbeats, so an idle network sends nothing but its probes. To notice a peer that it cannot
// reach, a node starts a check of that peer (see reach.go) in three cases:
//
//   - The peer has missed a probe of the node.
//   - The node has missed a probe of the peer.
//   - The node has sent the peer packets of the protocol or of the shared state, and has heard nothing back.

// watch is what a node knows about the link to one peer.
type watch struct {
	id        gossip.NodeID
	isInbound bool          // only the peer wants the link
	heardAt   time.Duration // when the peer last sent an answer, or a packet of the protocol or the core

	// sentAt is when the node began to wait for the peer, or 0 if it is not waiting. The wait begins when the link is
	// added, or when the node sends the peer a packet of the protocol or the core. It ends when the peer is heard.
	sentAt time.Duration
}

// quietPeriods is the minimum time between two checks of a working link, in protocol periods.
const quietPeriods = 10

func (r *rings) watchOf(id gossip.NodeID) *watch {
	if i := slices.IndexFunc(r.watches, func(w watch) bool { return w.id == id }); i >= 0 {
		return &r.watches[i]
	}
	return nil
}

// AfterEvent implements gossip.TrafficObserver.
func (s *swim) AfterEvent(e gossip.MemberEnv, ev gossip.Event, actions []gossip.Action) {
	r := &s.rings
	if ev.Kind == gossip.Receive && ev.Packet != nil && !ev.Packet.Kind.OfMembership() {
		r.noteHeard(e, ev.Peer)
	}

	for i := range actions {
		a := &actions[i]
		if a.Kind != gossip.Send || a.Packet.Kind.OfMembership() {
			continue
		}
		if w := r.watchOf(a.Peer); w != nil && w.sentAt == 0 {
			w.sentAt = e.Now()
		}
	}
}

func (r *rings) noteHeard(e gossip.MemberEnv, id gossip.NodeID) {
	if w := r.watchOf(id); w != nil {
		w.heardAt = e.Now()
		w.sentAt = 0
	}
}

// checkQuietPeers checks the peers from which nothing has arrived for quietPeriods, if the node has sent them
// something meanwhile. It also checks idle peers that are not ring neighbors, because such a link should end
// when it is no longer needed.
func (r *rings) checkQuietPeers(e gossip.MemberEnv) {
	for _, w := range r.watches {
		isQuiet := e.Now()-w.heardAt >= quietPeriods*r.reach.interval
		if isQuiet && (w.sentAt != 0 || !r.isNearest(w.id)) {
			r.reach.check(e, w.id)
		}
	}
}
