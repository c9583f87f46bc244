package swim

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// Skipping silent members does not always connect the rings: the one working link between two groups
// need not join neighbors. Bridges do.
//
// In each packet, a node names its witness for the receiver: of its peers on the shorter arc of the first
// ring between the two, the one nearest to the receiver. Two nodes link if neither reaches the witness of the
// other. So two nodes that reach each other are either peers, or one has a peer that is nearer to the other
// and reaches it. By induction over the distance, the overlay connects them.

// bridge is a possible link to a member whose witness the node may be unable to reach. It is removed when the
// witness answers.
type bridge struct {
	id       gossip.NodeID
	asked    bool // a Neighbor request was sent in this period
	witness  gossip.NodeID
	isNeeded bool          // this witness, or an earlier one, is silent
	nextAsk  time.Duration // the earliest time of the next request after a refusal
}

// refusalPeriods is how long a node does not repeat a refused request for a bridge, in protocol periods.
const refusalPeriods = 30

func (r *rings) findBridge(id gossip.NodeID) int {
	return slices.IndexFunc(r.bridges, func(b bridge) bool { return b.id == id })
}

// witnessFor returns the node's witness for a member, or 0 if no peer lies between the two.
func (r *rings) witnessFor(e gossip.MemberEnv, id gossip.NodeID) (witness gossip.NodeID) {
	if len(r.peers) == 0 {
		return 0
	}
	there := ringPosition(0, id)
	nearest, direction := ringPosition(0, e.ID())-there, uint64(1)
	if -nearest < nearest {
		nearest, direction = -nearest, -direction
	}
	for _, peer := range r.peers {
		if distance := (ringPosition(0, peer.ID) - there) * direction; distance < nearest && peer.ID != id {
			witness, nearest = peer.ID, distance
		}
	}
	return witness
}

// noteWitness starts a check of the witness that a member names. It assumes that a live witness that is not
// silent is reachable, unless the member requests a bridge.
func (r *rings) noteWitness(e gossip.MemberEnv, from, witness gossip.NodeID, isRequest bool) {
	i, isSilent := r.findBridge(from), r.reach.isSilent(witness)
	if witness == e.ID() || i < 0 && !isSilent && !isRequest && r.members.lives(witness) {
		return
	}
	if i < 0 {
		i, r.bridges = len(r.bridges), append(r.bridges, bridge{id: from})
	}
	r.bridges[i].witness = witness
	r.reach.check(e, witness)
	if isSilent && !r.bridges[i].isNeeded {
		r.bridges[i].isNeeded = true
		r.relink(e)
	}
}

// askForBridges asks the members to which the node needs a bridge, and names its own witnesses.
func (r *rings) askForBridges(e gossip.MemberEnv) {
	for i, b := range r.bridges {
		isDue := b.isNeeded && !b.asked && e.Now() >= b.nextAsk
		if isDue && !r.peers.Has(b.id) && r.isUsable(b.id) && !r.isNearest(b.id) {
			r.bridges[i].asked = true
			r.reach.check(e, b.id)
			self := gossip.Descriptor{ID: e.ID(), Accuser: r.witnessFor(e, b.id)}
			e.SendMembers(b.id, view.Neighbor, gossip.MemberPacket{List: []gossip.Descriptor{self}})
		}
	}
}

// noteRefusal delays the next request for a bridge after a Disconnect. If the member finds that it needs the
// bridge, it sends a request itself.
func (r *rings) noteRefusal(e gossip.MemberEnv, from gossip.NodeID) {
	if i := r.findBridge(from); i >= 0 {
		r.bridges[i].nextAsk = e.Now() + refusalPeriods*r.reach.interval
	}
}

// needBridges marks the bridges as needed whose witness has become silent.
func (r *rings) needBridges(witness gossip.NodeID) {
	for i := range r.bridges {
		r.bridges[i].isNeeded = r.bridges[i].isNeeded || r.bridges[i].witness == witness
	}
}

// dropBridges removes the bridges whose witness has answered, and reports whether there were any.
func (r *rings) dropBridges(witness gossip.NodeID) bool {
	before := len(r.bridges)
	r.bridges = slices.DeleteFunc(r.bridges, func(b bridge) bool { return b.witness == witness })
	return len(r.bridges) < before
}
