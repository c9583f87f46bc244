package gossip

import (
	"slices"
	"time"
)

// Skipping silent members does not always connect the rings: the one working link between two groups
// need not join neighbors. Bridges do.
//
// In each packet, a node names its witness for the receiver: of its peers on the shorter arc of the first
// ring between the two, the one nearest to the receiver. Two nodes link if neither reaches the witness of the
// other. So two nodes that reach each other are either peers, or one has a peer that is nearer to the other
// and reaches it. By induction over the distance, the overlay connects them.

// bridge is a member whose witness the node may not reach. It ends when the witness answers.
type bridge struct {
	id       NodeID
	asked    bool // in this period
	witness  NodeID
	isNeeded bool          // this witness, or an earlier one, is silent
	nextAsk  time.Duration // after a refusal
}

// refusalPeriods is how long a node does not repeat a refused request for a bridge, in protocol periods.
const refusalPeriods = 30

func (r *rings) findBridge(id NodeID) int {
	return slices.IndexFunc(r.bridges, func(b bridge) bool { return b.id == id })
}

// witnessFor returns 0 if no peer lies between the node and a member.
func (r *rings) witnessFor(n *Node, id NodeID) (witness NodeID) {
	if len(r.peers) == 0 {
		return 0
	}
	there := ringPosition(0, id)
	nearest, direction := ringPosition(0, n.id)-there, uint64(1)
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

// noteWitness handles the witness that a member names. One that lives counts as reachable, unless the member
// asks for a bridge.
func (r *rings) noteWitness(n *Node, from, witness NodeID, isRequest bool) {
	i, isSilent := r.findBridge(from), r.reach.isSilent(witness)
	if witness == n.id || i < 0 && !isSilent && !isRequest && r.living.lives(witness) {
		return
	}
	if i < 0 {
		i, r.bridges = len(r.bridges), append(r.bridges, bridge{id: from})
	}
	r.bridges[i].witness = witness
	r.reach.check(n, witness)
	if isSilent && !r.bridges[i].isNeeded {
		r.bridges[i].isNeeded = true
		r.relink(n)
	}
}

// askForBridges asks the members to which the node needs a bridge, and names its own witnesses.
func (r *rings) askForBridges(n *Node) {
	for i, b := range r.bridges {
		isDue := b.isNeeded && !b.asked && n.now() >= b.nextAsk
		if isDue && !r.peers.has(b.id) && r.isUsable(b.id) && !r.isNearest(b.id) {
			r.bridges[i].asked = true
			r.reach.check(n, b.id)
			self := Descriptor{ID: n.id, Accuser: r.witnessFor(n, b.id)}
			n.sendMembers(Neighbor, b.id, MemberPacket{List: []Descriptor{self}})
		}
	}
}

// noteRefusal is called for a Disconnect. The member itself asks if it finds that it needs the bridge.
func (r *rings) noteRefusal(n *Node, from NodeID) {
	if i := r.findBridge(from); i >= 0 {
		r.bridges[i].nextAsk = n.now() + refusalPeriods*r.reach.interval
	}
}

// needBridges is called when a member has become silent.
func (r *rings) needBridges(witness NodeID) {
	for i := range r.bridges {
		r.bridges[i].isNeeded = r.bridges[i].isNeeded || r.bridges[i].witness == witness
	}
}

// dropBridges is called when a member has answered, and reports whether it was the witness of a bridge.
func (r *rings) dropBridges(witness NodeID) bool {
	before := len(r.bridges)
	r.bridges = slices.DeleteFunc(r.bridges, func(b bridge) bool { return b.witness == witness })
	return len(r.bridges) < before
}
