package swim

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// A member is silent if the node cannot reach it directly; see reach.go. The rings skip such members, but that does not
// always connect the overlay, because the only working link between two groups of nodes may be between two nodes that
// are not ring neighbors. A bridge is an additional link for that case.
//
// In each packet, a node names its witness for the receiver: a peer through which the two may already be connected. To
// choose the witness, the node looks at its peers on the shorter arc of the first ring between itself and the receiver,
// and takes the peer nearest to the receiver. Two nodes open a bridge if neither can reach the other's witness.
//
// So if two nodes can reach each other, either they are peers, or one of them has a peer that is nearer to the other
// node and can reach it. The same then holds for that nearer pair, and so on, so the overlay connects the two nodes.

// bridge is a possible link to a member. The node notes a bridge when it may be unable to reach the witness that the
// member has named, and removes the bridge when that witness answers.
type bridge struct {
	id       gossip.NodeID // the member at the other end
	asked    bool          // a Neighbor request was sent in this period
	witness  gossip.NodeID // the witness that the member has named last
	isNeeded bool          // this witness, or one that the member named before, was found silent
	nextAsk  time.Duration // the earliest time of the next request after a refusal
}

// refusalPeriods is the number of protocol periods that a node waits before it repeats a refused request for a bridge.
const refusalPeriods = 30

func (r *rings) findBridge(id gossip.NodeID) int {
	return slices.IndexFunc(r.bridges, func(b bridge) bool { return b.id == id })
}

// witnessFor returns the node's witness for a member, or 0 if no peer lies between the two.
func (r *rings) witnessFor(e gossip.MemberEnv, id gossip.NodeID) (witness gossip.NodeID) {
	if len(r.peers) == 0 {
		return 0
	}

	// Distances are measured from the member, in the direction of the shorter arc to this node. Like the ring, the
	// unsigned arithmetic wraps around, so -d is the distance in the other direction.
	origin := ringPosition(0, id)
	ownDistance := ringPosition(0, e.ID()) - origin
	isDownward := -ownDistance < ownDistance
	if isDownward {
		ownDistance = -ownDistance
	}

	nearest := ownDistance // only the peers that are nearer than this node lie between the two
	for _, peer := range r.peers {
		distance := ringPosition(0, peer.ID) - origin
		if isDownward {
			distance = -distance
		}
		if distance < nearest && peer.ID != id {
			witness = peer.ID
			nearest = distance
		}
	}
	return witness
}

// withWitness returns the sender's own entry of a packet, with its witness for the receiver. Nobody accuses a node in
// its own entry, so the wire protocol puts the witness in the place of the accuser.
func withWitness(self gossip.Descriptor, witness gossip.NodeID) gossip.Descriptor {
	self.Accuser = witness
	return self
}

// witnessIn returns the witness that withWitness has put into an entry.
func witnessIn(sender gossip.Descriptor) gossip.NodeID { return sender.Accuser }

// noteWitness handles the witness that a member names: it notes a possible bridge to the member, and starts a check of
// the witness. isRequest says that the member asks for a bridge.
func (r *rings) noteWitness(e gossip.MemberEnv, from, witness gossip.NodeID, isRequest bool) {
	if witness == e.ID() {
		return
	}

	isSilent := r.reach.isSilent(witness)
	i := r.findBridge(from)
	if i < 0 {
		// Assume that a live witness is reachable, unless it is known to be silent or the member asks for a bridge.
		if !isSilent && !isRequest && r.members.lives(witness) {
			return
		}
		i = len(r.bridges)
		r.bridges = append(r.bridges, bridge{id: from})
	}

	r.bridges[i].witness = witness
	r.reach.check(e, witness)
	if isSilent && !r.bridges[i].isNeeded {
		r.bridges[i].isNeeded = true
		r.relink(e)
	}
}

// askForBridges sends a Neighbor request to each member to which the node needs a bridge. The request names the node's
// witness for that member.
func (r *rings) askForBridges(e gossip.MemberEnv) {
	for i, b := range r.bridges {
		isDue := b.isNeeded && !b.asked && e.Now() >= b.nextAsk
		if !isDue || r.peers.Has(b.id) {
			continue
		}
		if !r.isUsable(b.id) || r.isNearest(b.id) { // a ring neighbor gets its request from relink
			continue
		}

		r.bridges[i].asked = true
		r.reach.check(e, b.id)
		self := withWitness(gossip.Descriptor{ID: e.ID()}, r.witnessFor(e, b.id))
		e.SendMembers(b.id, view.Neighbor, gossip.MemberPacket{List: []gossip.Descriptor{self}})
	}
}

// noteRefusal delays the next request for a bridge after a Disconnect. The delay does no harm: if the other member
// finds that it needs the bridge, it sends a request itself.
func (r *rings) noteRefusal(e gossip.MemberEnv, from gossip.NodeID) {
	if i := r.findBridge(from); i >= 0 {
		r.bridges[i].nextAsk = e.Now() + refusalPeriods*r.reach.interval
	}
}

// needBridges is called when a witness has become silent. It marks the bridges with that witness as needed.
func (r *rings) needBridges(witness gossip.NodeID) {
	for i := range r.bridges {
		if r.bridges[i].witness == witness {
			r.bridges[i].isNeeded = true
		}
	}
}

// dropBridges removes the bridges whose witness has answered, and reports whether there were any.
func (r *rings) dropBridges(witness gossip.NodeID) bool {
	before := len(r.bridges)
	r.bridges = slices.DeleteFunc(r.bridges, func(b bridge) bool { return b.witness == witness })
	return len(r.bridges) < before
}
