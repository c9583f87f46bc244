package record

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/wire"
)

// Dial is like Connect, but also records that node a has opened the link. An existing edge keeps its direction.
func (r *Network) Dial(a, b int) {
	// Each node is described as the other one sees it: a is an inbound peer of b, and b is an outbound peer of a.
	r.connect(wire.Peer{ID: a, Direction: wire.Inbound}, wire.Peer{ID: b, Direction: wire.Outbound})
}

// Outbound returns how many links each node dials if the topology is topology.Dial. Otherwise it returns 0.
func (t Topology) Outbound() int {
	outbound, _ := t.Params["outbound"].(float64)
	return int(outbound)
}

// AcceptsLinks reports whether a new node may dial the given node. Usually all nodes accept links. If the topology has
// unreachable nodes, a node counts as reachable only if it already has an inbound link.
func (r *Network) AcceptsLinks(id int) bool {
	node, _ := r.Node(id)
	reachable, hasParam := r.Topology.Params["reachable"].(float64)
	allAccept := !hasParam || reachable == 1 // 1 means 100 % of the nodes, not one node
	return allAccept || node.Inbound != ""
}

// setDirections gives a direction to the peers whose IDs are in list, which has the format of Node.Outbound. The peers
// must be ascending by ID.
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
