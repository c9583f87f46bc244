package record

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
)

// Peers returns the recorded peers of a node, ascending by ID, with the conditions that faults give their links.
//
// The state file has the peers as a string, which is the fastest form to read. "2-4 7@2.5" means nodes 2, 3 and 4,
// and node 7 with a weight of 2.5.
func (r *Network) Peers(id int) []wire.Peer {
	node, _ := r.Node(id)
	return r.WithConditions(id, r.plainPeers(node))
}

// WithConditions returns a copy of some peers of a node, with the conditions that faults give their links. A peer that
// is not a node of the network keeps its conditions.
func (r *Network) WithConditions(id int, peers []wire.Peer) (updated []wire.Peer) {
	conditions := r.conditionsFrom(id)
	for _, p := range peers {
		if _, exists := r.Position(p.ID); exists {
			p.Conditions = conditions(p.ID)
		}
		updated = append(updated, p)
	}
	return updated
}

// plainPeers returns the recorded peers of a node without conditions.
func (r *Network) plainPeers(node Node) (peers []wire.Peer) {
	for word := range strings.FieldsSeq(node.Peers) {
		first, last, weight := parsePeerRange(word)
		last = min(last, r.NextID-1) // a damaged file may have a huge range
		for peerID := first; peerID <= last; peerID++ {
			peer, _ := r.Node(peerID)
			peers = append(peers, wire.Peer{ID: peerID, Addr: peer.Addr, Weight: weight})
		}
	}

	setDirections(peers, node.Outbound, wire.Outbound)
	setDirections(peers, node.Inbound, wire.Inbound)
	return peers
}

// parsePeerRange parses one word of Node.Peers, which has the form FIRST[-LAST][@WEIGHT]. It ignores errors, because
// CheckPeers detects malformed words.
func parsePeerRange(word string) (first, last int, weight float64) {
	idsText, weightText, _ := strings.Cut(word, "@")
	firstText, lastText, _ := strings.Cut(idsText, "-")

	first, _ = strconv.Atoi(firstText)
	last, _ = strconv.Atoi(cmp.Or(lastText, firstText))
	weight, _ = strconv.ParseFloat(cmp.Or(weightText, "0"), 64)
	return first, last, weight
}

func comparePeers(a, b wire.Peer) int { return cmp.Compare(a.ID, b.ID) }

// CheckPeers refuses peer lists that this program would not have written, because a node that is restarted with them
// might not start.
func (r *Network) CheckPeers() error {
	if r.Format < PlainFormat {
		return errors.New("it was started by an older version of gossip")
	}

	peerLists := make([][]wire.Peer, len(r.Nodes))
	for i, node := range r.Nodes {
		peerLists[i] = r.plainPeers(node)
	}
	if err := r.checkPeerEdges(peerLists); err != nil {
		return err
	}

	// Writing the parsed lists again must give exactly the recorded lists.
	rewritten := r.Clone()
	for i, node := range r.Nodes {
		rewritten.writePeers(node.ID, peerLists[i])
	}
	if !slices.Equal(rewritten.Nodes, r.Nodes) {
		return errors.New("the peer lists are malformed")
	}
	return nil
}

// checkPeerEdges checks that each edge joins two different nodes, and that both list it with the same valid weight.
// peerLists[i] holds the peers of r.Nodes[i].
func (r *Network) checkPeerEdges(peerLists [][]wire.Peer) error {
	weights := make(map[[2]int]float64) // weights[{a, b}] is set if node a has b as a peer
	for i, node := range r.Nodes {
		for _, p := range peerLists[i] {
			weights[[2]int{node.ID, p.ID}] = cmp.Or(p.Weight, 1)
		}
	}

	for edge, weight := range weights {
		a, b := edge[0], edge[1]
		reverseWeight := weights[[2]int{b, a}]
		inRange := weight >= wire.MinWeight && weight <= wire.MaxWeight
		if a == b || reverseWeight != weight || !inRange {
			return fmt.Errorf("the peer lists of nodes %d and %d are inconsistent", a, b)
		}
	}
	return nil
}

// SetPeers replaces all peers of one node, and makes that change pending.
func (r *Network) SetPeers(id int, peers []wire.Peer) {
	r.writePeers(id, peers)
	r.PendingOf(id).Peers = Everything
}

// writePeers sets the peers with which a node starts.
func (r *Network) writePeers(id int, peers []wire.Peer) {
	slices.SortFunc(peers, comparePeers)
	peers = slices.CompactFunc(peers, func(a, b wire.Peer) bool { return a.ID == b.ID })

	at, _ := r.Position(id)
	node := &r.Nodes[at]
	node.Peers = formatPeers(peers)
	node.Outbound = listDirection(peers, wire.Outbound)
	node.Inbound = listDirection(peers, wire.Inbound)
}

// formatPeers returns ascending peers in the format of Node.Peers.
func formatPeers(peers []wire.Peer) string {
	var words []string
	for i := 0; i < len(peers); i++ {
		// Consecutive IDs with the same weight form one range. Advance i to the last peer of the range.
		first := peers[i]
		for i+1 < len(peers) && peers[i+1].ID == peers[i].ID+1 && peers[i+1].Weight == first.Weight {
			i++
		}

		word := strconv.Itoa(first.ID)
		if last := peers[i].ID; last > first.ID {
			word += "-" + strconv.Itoa(last)
		}
		if first.Weight != 0 && first.Weight != 1 { // 0 stands for the default weight, which is 1
			word += "@" + strconv.FormatFloat(first.Weight, 'g', -1, 64)
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

// PeerIDs returns the IDs of the recorded peers of a node, ascending.
func (r *Network) PeerIDs(id int) []int {
	node, _ := r.Node(id)
	ids := []int{}
	for _, p := range r.plainPeers(node) {
		ids = append(ids, p.ID)
	}
	return ids
}

// Degree returns the number of the recorded peers of a node.
func (r *Network) Degree(id int) int { return len(r.PeerIDs(id)) }

// Connect makes two nodes peers of each other. An edge that exists keeps its weight.
func (r *Network) Connect(a, b int) { r.connect(wire.Peer{ID: a}, wire.Peer{ID: b}) }

// connect adds b to the peers of a, and a to the peers of b, unless the edge exists. The edge is pending in any case.
func (r *Network) connect(a, b wire.Peer) {
	if !slices.Contains(r.PeerIDs(a.ID), b.ID) {
		r.writePeers(a.ID, append(r.Peers(a.ID), b))
		r.writePeers(b.ID, append(r.Peers(b.ID), a))
	}
	r.markEdge(a.ID, b.ID)
}

// Disconnect removes the edge between two nodes, if there is one. The removal is pending in any case, because one of
// the processes may have the other as a peer.
func (r *Network) Disconnect(a, b int) {
	r.writePeers(a, slices.DeleteFunc(r.Peers(a), func(p wire.Peer) bool { return p.ID == b }))
	r.writePeers(b, slices.DeleteFunc(r.Peers(b), func(p wire.Peer) bool { return p.ID == a }))
	r.markEdge(a, b)
}

// PeersToSend returns what a node is told about other nodes. Without a membership, that is its peers. With a
// membership, it is the node's contacts, and the link conditions toward any other node that a fault affects.
func (r *Network) PeersToSend(id int) []wire.Peer { return r.peersToSend(id, false) }

// PeersAfterRestart is like PeersToSend, but for the new process of a restarted node. With a membership, all nodes are
// its contacts, since its recorded contacts may be dead.
func (r *Network) PeersAfterRestart(id int) []wire.Peer { return r.peersToSend(id, true) }

func (r *Network) peersToSend(id int, isRestarted bool) (peers []wire.Peer) {
	if !r.HasMembership() {
		return r.Peers(id)
	}

	membership, _ := catalog.LookupMembership(r.Membership)
	startsWithFullView := membership.FullView && id <= r.StartNodes
	knowsAll := isRestarted || r.Resumed || startsWithFullView
	contacts := r.PeerIDs(id)
	conditions := r.conditionsFrom(id)

	for _, other := range r.Nodes {
		_, isContact := slices.BinarySearch(contacts, other.ID)
		p := wire.Peer{
			ID:             other.ID,
			Addr:           other.Addr,
			Conditions:     conditions(other.ID),
			OnlyConditions: !isContact && !knowsAll,
		}
		saysNothing := p.OnlyConditions && p.Conditions == wire.Conditions{}
		if p.ID != id && !saysNothing {
			peers = append(peers, p)
		}
	}
	return peers
}
