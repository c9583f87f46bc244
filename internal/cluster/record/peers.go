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

// Peers returns the recorded peers of a node, ascending by ID, with what faults do to the links. The state
// file has them as a text, which is read fastest: "2-4 7@2.5" are nodes 2, 3 and 4, and node 7 with a weight
// of 2.5.
func (r *Network) Peers(id int) []wire.Peer {
	node, _ := r.Node(id)
	var peers []wire.Peer
	conditions := r.conditionsFrom(id)
	for word := range strings.FieldsSeq(node.Peers) {
		run, weight, _ := strings.Cut(word, "@")
		from, to, _ := strings.Cut(run, "-")
		first, _ := strconv.Atoi(from)
		last, _ := strconv.Atoi(cmp.Or(to, from))
		each, _ := strconv.ParseFloat(cmp.Or(weight, "0"), 64)
		for number := first; number <= min(last, r.NextID-1); number++ {
			peer, _ := r.Node(number)
			peers = append(peers, wire.Peer{ID: number, Addr: peer.Addr, Weight: each,
				Conditions: conditions(number)})
		}
	}
	setDirections(peers, node.Outbound, wire.Outbound)
	setDirections(peers, node.Inbound, wire.Inbound)
	return peers
}

func comparePeers(a, b wire.Peer) int { return cmp.Compare(a.ID, b.ID) }

// CheckPeers refuses peers that this program has not written: a node that is restarted with them might not
// start.
func (r *Network) CheckPeers() error {
	if r.Format < PlainFormat {
		return errors.New("it was started by an older version of gossip")
	}
	rewritten, weights := r.Clone(), make(map[[2]int]float64)
	for _, node := range r.Nodes {
		peers := r.Peers(node.ID)
		for _, p := range peers {
			weights[[2]int{node.ID, p.ID}] = cmp.Or(p.Weight, 1)
		}
		rewritten.SetPeers(node.ID, peers)
	}
	for edge, weight := range weights {
		back := weights[[2]int{edge[1], edge[0]}]
		inRange := weight >= wire.MinWeight && weight <= wire.MaxWeight
		if edge[0] == edge[1] || back != weight || !inRange {
			return fmt.Errorf("the peer lists of nodes %d and %d are inconsistent", edge[0], edge[1])
		}
	}
	if !slices.Equal(rewritten.Nodes, r.Nodes) {
		return errors.New("the peer lists are malformed")
	}
	return nil
}

// SetPeers records the peers of one node. If they differ from the old ones, the node counts as not informed.
func (r *Network) SetPeers(id int, peers []wire.Peer) {
	slices.SortFunc(peers, comparePeers)
	peers = slices.CompactFunc(peers, func(a, b wire.Peer) bool { return a.ID == b.ID })
	var words []string
	for i := 0; i < len(peers); i++ {
		first := peers[i]
		for i+1 < len(peers) && peers[i+1].ID == peers[i].ID+1 && peers[i+1].Weight == first.Weight {
			i++
		}
		word := strconv.Itoa(first.ID)
		if last := peers[i].ID; last > first.ID {
			word += "-" + strconv.Itoa(last)
		}
		if first.Weight != 0 && first.Weight != 1 {
			word += "@" + strconv.FormatFloat(first.Weight, 'g', -1, 64)
		}
		words = append(words, word)
	}
	at, _ := r.Position(id)
	node := &r.Nodes[at]
	before := *node
	node.Peers = strings.Join(words, " ")
	node.Outbound, node.Inbound = listDirection(peers, wire.Outbound), listDirection(peers, wire.Inbound)
	node.NotInformed = node.NotInformed || *node != before
}

// PeerIDs returns the IDs of the recorded peers of a node, ascending.
func (r *Network) PeerIDs(id int) []int {
	ids := []int{}
	for _, p := range r.Peers(id) {
		ids = append(ids, p.ID)
	}
	return ids
}

// Connect makes two nodes peers of each other. An edge that exists keeps its weight.
func (r *Network) Connect(a, b int) { r.connect(wire.Peer{ID: a}, wire.Peer{ID: b}) }

func (r *Network) connect(a, b wire.Peer) {
	if !slices.Contains(r.PeerIDs(a.ID), b.ID) {
		r.SetPeers(a.ID, append(r.Peers(a.ID), b))
		r.SetPeers(b.ID, append(r.Peers(b.ID), a))
	}
}

// Disconnect removes the edge between two nodes, if there is one.
func (r *Network) Disconnect(a, b int) {
	r.SetPeers(a, slices.DeleteFunc(r.Peers(a), func(p wire.Peer) bool { return p.ID == b }))
	r.SetPeers(b, slices.DeleteFunc(r.Peers(b), func(p wire.Peer) bool { return p.ID == a }))
}

// PeersToSend returns what a node is told of others. With a membership that is its contacts, and the faults
// on the way to any node. A node that comes back gets all as contacts, since its own may be dead.
func (r *Network) PeersToSend(id int, comesBack bool) (peers []wire.Peer) {
	if !r.HasMembership() {
		return r.Peers(id)
	}
	membership, _ := catalog.LookupMembership(r.Membership)
	knowsAll, contacts := comesBack || r.Resumed || membership.FullView && id <= r.StartNodes, r.PeerIDs(id)
	conditions := r.conditionsFrom(id)
	for _, other := range r.Nodes {
		_, isContact := slices.BinarySearch(contacts, other.ID)
		p := wire.Peer{ID: other.ID, Addr: other.Addr, Conditions: conditions(other.ID),
			OnlyConditions: !isContact && !knowsAll}
		if p.ID != id && (!p.OnlyConditions || p.Conditions != wire.Conditions{}) {
			peers = append(peers, p)
		}
	}
	return peers
}
