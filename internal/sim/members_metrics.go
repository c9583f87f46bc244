package sim

import (
	"maps"
	"math"
	"slices"

	"gossip/internal/model/fault"
	"gossip/topology"
)

// Overlay maps the ID of each live node to the IDs of its peers. It is also used to measure real networks.
type Overlay map[int][]int

// SetMetrics sets the metrics that describe the overlay. applied has the changes that faults have made so far.
func (o Overlay) SetMetrics(r *Result, applied fault.Timeline) {
	links := o.links()
	var sum, squares int
	for _, degree := range links.inDegree {
		sum += degree
		squares += degree * degree
	}

	nodes := float64(len(o))
	scaledVariance := squares*len(o) - sum*sum // the variance times the square of the number of nodes
	r.Set("in_degree", float64(sum)/nodes)
	r.Set("in_degree_sd", math.Sqrt(float64(scaledVariance))/nodes)
	r.Set("dead_links", float64(links.dead))
	r.Set("one_sided", float64(links.oneSided))

	graph := links.graph()
	r.Set("clustering", topology.Clustering(graph))

	// The metric "components" leaves out the links that a fault blocks. The metrics above include them.
	if working, hasFault := o.working(applied); hasFault {
		graph = working.links().graph()
	}
	r.Set("components", float64(len(topology.Components(graph))))
}

func (o Overlay) components() int { return len(topology.Components(o.links().graph())) }

// working returns the overlay without the links that a cut or a partition blocks in either direction. hasFault reports
// whether any cut or partition is active after the applied changes.
func (o Overlay) working(applied fault.Timeline) (_ Overlay, hasFault bool) {
	var active fault.Timeline
	for _, c := range applied {
		switch c.Kind {
		case fault.Cut, fault.Split:
			active = append(active, c)
		case fault.CutEnd, fault.SplitEnd:
			active = slices.DeleteFunc(active, func(begin fault.Change) bool { return begin.Number == c.Number })
		}
	}
	if len(active) == 0 {
		return o, false
	}

	working := make(Overlay, len(o))
	for id, peers := range o {
		working[id] = slices.DeleteFunc(slices.Clone(peers), func(peer int) bool {
			return slices.ContainsFunc(active, func(c fault.Change) bool { return separates(c, id, peer) })
		})
	}
	return working, true
}

// separates reports whether a cut or a partition drops packets between two nodes, in either direction.
func separates(c fault.Change, a, b int) bool {
	// A partition has Groups, and a cut has Nodes and Others.
	for _, group := range c.Groups {
		if isListed(group, a) != isListed(group, b) {
			return true
		}
	}

	cuts := func(from, to int) bool { return isListed(c.Nodes, from) && isListed(c.Others, to) }
	return cuts(a, b) || cuts(b, a)
}

// overlayLinks describes the links of an Overlay.
type overlayLinks struct {
	ids      []int      // the IDs of the live nodes, ascending
	edges    [][2]int32 // the pairs of live nodes of which at least one has the other as a peer
	inDegree []int      // the number of live nodes that have each node as a peer, by ID
	dead     int        // the number of links to peers that are not live
	oneSided int        // the number of links to live peers that have no link back
}

func (o Overlay) links() *overlayLinks {
	l := &overlayLinks{ids: slices.Sorted(maps.Keys(o))}
	if len(o) == 0 {
		return l
	}

	idLimit := l.ids[len(o)-1] + 1
	peersOf := make([][]int, idLimit)
	isLive := make([]bool, idLimit)
	linkCount := 0
	for id, peers := range o {
		peersOf[id] = peers
		isLive[id] = true
		linkCount += len(peers)
	}
	l.inDegree = make([]int, idLimit)
	l.edges = make([][2]int32, 0, linkCount)

	for id, peers := range peersOf {
		for _, peer := range peers {
			if peer >= idLimit || !isLive[peer] {
				l.dead++
				continue
			}

			l.inDegree[peer]++
			isMutual := slices.Contains(peersOf[peer], id)
			if !isMutual {
				l.oneSided++
			}
			if id < peer || !isMutual { // a mutual link is seen from both ends, and gives only one edge
				l.edges = append(l.edges, [2]int32{int32(id), int32(peer)})
			}
		}
	}
	return l
}

func (l *overlayLinks) graph() *topology.Graph {
	graph, err := topology.NewGraphWithIDs(l.ids, l.edges)
	if err != nil {
		panic("sim: " + err.Error()) // impossible: no node has itself as a peer, or the same peer twice
	}
	return graph
}
