package record

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/wire"
)

// Dial is Connect for a link that node a opens. An edge that exists keeps its direction.
func (r *Network) Dial(a, b int) {
	r.connect(wire.Peer{ID: a, Direction: wire.Inbound}, wire.Peer{ID: b, Direction: wire.Outbound})
}

// Outbound returns how many links each node dials, if the topology is topology.Dial, and else 0.
func (t Topology) Outbound() int {
	outbound, _ := t.Params["outbound"].(float64)
	return int(outbound)
}

// AcceptsLinks reports whether a new node may dial a node. If the topology has unreachable nodes, it must be one
// that others have dialed.
func (r *Network) AcceptsLinks(id int) bool {
	node, _ := r.Node(id)
	reachable, isLimited := r.Topology.Params["reachable"].(float64)
	return !isLimited || reachable == 1 || node.Inbound != ""
}

// setDirections sets the direction of those peers that a list has, see Node.Outbound. The peers are ascending.
func setDirections(peers []wire.Peer, list string, direction wire.Direction) {
	for word := range strings.FieldsSeq(list) {
		id, _ := strconv.Atoi(word)
		if i, found := slices.BinarySearchFunc(peers, wire.Peer{ID: id}, comparePeers); found {
			peers[i].Direction = direction
		}
	}
}

// listDirection is the inverse of setDirections.
func listDirection(peers []wire.Peer, direction wire.Direction) string {
	var words []string
	for _, p := range peers {
		if p.Direction == direction {
			words = append(words, strconv.Itoa(p.ID))
		}
	}
	return strings.Join(words, " ")
}

// HasDialTopology reports whether the graph itself says who dialed whom.
func (r Network) HasDialTopology() bool { return r.Topology.Kind == dialKind }
