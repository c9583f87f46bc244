package gossip

// Graph lists the peers of all nodes of an Arena. It identifies a node by its index, which is its ID minus 1. The
// node with index i has the peers with the indexes Neighbors[First[i]:First[i+1]]. The zero value is the complete
// graph of ArenaConfig.MaxNodes nodes.
type Graph struct {
	First     []int
	Neighbors []int32
}

// PeersOf returns the peers that a node has in ArenaConfig.Graph. The result is n itself, converted to a type with
// other methods, so it takes no extra memory and causes no extra cache miss. It may be passed to Init for this node,
// but must not be read before Init has set the node's ID and Arena.
func (a *Arena) PeersOf(n *Node) Peers {
	if a.cfg.Graph.First == nil {
		return (*allOthers)(n)
	}
	return (*neighbors)(n)
}

// allOthers are the peers of a node in a complete graph.
type allOthers Node

func (n *allOthers) Len() int { return n.arena.cfg.MaxNodes - 1 }

func (n *allOthers) At(k int) NodeID {
	id := NodeID(k + 1)
	if id >= n.id { // skip the node itself
		id++
	}
	return id
}

// neighbors are the peers of a node in a graph that lists its edges.
type neighbors Node

func (n *neighbors) Len() int {
	first := n.arena.cfg.Graph.First
	self := n.id - 1
	return first[self+1] - first[self]
}

func (n *neighbors) At(k int) NodeID {
	g := &n.arena.cfg.Graph
	self := n.id - 1
	indexes := g.Neighbors[g.First[self]:g.First[self+1]]
	return NodeID(indexes[k] + 1)
}
