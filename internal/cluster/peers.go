package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/wire"
	"gossip/topology"
)

// Peers returns the recorded peers of a node, ascending by id, with what faults do to the links. The state
// file has them as a text, which is read fastest: "2-4 7@2.5" are nodes 2, 3 and 4, and node 7 with a weight
// of 2.5.
func (s *State) Peers(id int) []wire.Peer {
	node, _ := s.node(id)
	var peers []wire.Peer
	for word := range strings.FieldsSeq(node.Peers) {
		run, weight, _ := strings.Cut(word, "@")
		from, to, _ := strings.Cut(run, "-")
		first, _ := strconv.Atoi(from)
		last, _ := strconv.Atoi(cmp.Or(to, from))
		each, _ := strconv.ParseFloat(cmp.Or(weight, "0"), 64)
		for number := first; number <= min(last, s.NextID-1); number++ {
			peer, _ := s.node(number)
			peers = append(peers, wire.Peer{ID: number, Addr: peer.Addr, Weight: each,
				Conditions: s.conditions(id, number)})
		}
	}
	return peers
}

// checkPeers refuses peers that this program has not written: a node that is restarted with them might not
// start.
func (s *State) checkPeers() error {
	if s.Format < stateFormat {
		return errors.New("it was started by an older version of gossip")
	}
	rewritten, weights := s.clone(), make(map[[2]int]float64)
	for _, node := range s.Nodes {
		peers := s.Peers(node.ID)
		for _, p := range peers {
			weights[[2]int{node.ID, p.ID}] = cmp.Or(p.Weight, 1)
		}
		rewritten.setPeers(node.ID, peers)
	}
	for edge, weight := range weights {
		back := weights[[2]int{edge[1], edge[0]}]
		inRange := weight >= topology.MinWeight && weight <= topology.MaxWeight
		if edge[0] == edge[1] || back != weight || !inRange {
			return fmt.Errorf("the peer lists of nodes %d and %d are inconsistent", edge[0], edge[1])
		}
	}
	if !slices.Equal(rewritten.Nodes, s.Nodes) {
		return errors.New("the peer lists are malformed")
	}
	return nil
}

func (s *State) setPeers(id int, peers []wire.Peer) {
	slices.SortFunc(peers, func(a, b wire.Peer) int { return cmp.Compare(a.ID, b.ID) })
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
	at, _ := s.position(id)
	if node := &s.Nodes[at]; node.Peers != strings.Join(words, " ") {
		node.Peers, node.NotInformed = strings.Join(words, " "), true
	}
}

// PeerIDs returns the ids of the recorded peers of a node, ascending.
func (s *State) PeerIDs(id int) []int {
	ids := []int{}
	for _, p := range s.Peers(id) {
		ids = append(ids, p.ID)
	}
	return ids
}

func (s *State) connect(a, b int) {
	if !slices.Contains(s.PeerIDs(a), b) {
		s.setPeers(a, append(s.Peers(a), wire.Peer{ID: b}))
		s.setPeers(b, append(s.Peers(b), wire.Peer{ID: a}))
	}
}

func (s *State) disconnect(a, b int) {
	s.setPeers(a, slices.DeleteFunc(s.Peers(a), func(p wire.Peer) bool { return p.ID == b }))
	s.setPeers(b, slices.DeleteFunc(s.Peers(b), func(p wire.Peer) bool { return p.ID == a }))
}

// setGraph records a graph and its spec. Its nodes get the given ids, in order.
func (s *State) setGraph(spec topology.Spec, g *topology.Graph, ids []int) {
	s.Topology = TopologyOf(spec)
	groups := topology.Groups(spec, g)
	for i, id := range ids {
		if groups != nil {
			at, _ := s.position(id)
			s.Nodes[at].Group = groups[i]
		}
		ns := g.Neighbors(i)
		peers := make([]wire.Peer, ns.Len())
		for k := range peers {
			peers[k] = wire.Peer{ID: ids[ns.At(k)], Weight: g.Weight(i, k)}
		}
		s.setPeers(id, peers)
	}
}
