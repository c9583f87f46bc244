package topology

import "fmt"

// Turan is the Turán graph T(n,r): the nodes are divided into r partitions, as equal as possible, and two
// nodes are neighbors if and only if they are in different partitions (P. Turán, Egy gráfelméleti
// szélsőértékfeladatról, Matematikai és Fizikai Lapok 48, 1941; Diestel: Graph Theory, section 7.1).
//
// The partitions are numbered from 0 and hold consecutive IDs. The smaller partitions come first, as in networkx's
// turan_graph(n, r). The parameter r is from 2 to n, because T(n,1) has no edges. The only exception is T(1,1), the
// single node.
const Turan = "turan"

func turanKind() Kind {
	return Kind{
		Name: Turan,
		Summary: "a Turán graph: equal partitions, with every node connected to all nodes of " +
			"the other partitions",
		Nodes: "at least one per partition",
		Params: []Param{{
			Name:       "partitions",
			Type:       Int,
			Default:    "4",
			Doc:        "number of partitions",
			Bounds:     "2 to n",
			min:        1,
			max:        MaxNodes,
			defaultFor: constant(4),
		}},
		aliases:  []string{"multipartite"},
		related:  []string{"partite"},
		check:    checkTuran,
		edges:    func(s Spec) float64 { return turanEdges(s.N, s.int("partitions")) },
		generate: generateTuran,
	}
}

func checkTuran(s Spec) *ParamError {
	n, r := s.N, s.int("partitions")
	switch {
	case r > n:
		bound := fmt.Sprintf("must be at most the number of nodes, %d, or a partition would be empty", n)
		return refuse("partitions", bound, set("partitions", float64(n)), set(nodesParam, float64(r)))
	case r == 1 && n > 1:
		return refuse("partitions", "must be at least 2, or there would be no edges",
			set("partitions", 2), set(nodesParam, 1))
	}
	return nil
}

// turanEdges returns the number of edges of T(n,r): all pairs of nodes, minus the pairs inside a partition.
func turanEdges(n, r int) float64 {
	size := n / r   // the size of the smaller partitions
	larger := n % r // the number of partitions with size+1 nodes
	return pairCount(n) - float64(r-larger)*pairCount(size) - float64(larger)*pairCount(size+1)
}

func generateTuran(s Spec, _ *randomSource) (*Graph, error) {
	n, r := s.N, s.int("partitions")
	if n == r {
		return completeGraph(n), nil
	}

	edges := int(turanEdges(n, r))
	g := &Graph{n: n, first: make([]int, n+1), adj: make([]int32, 0, 2*edges)}
	begin := 0
	for partition := range r {
		size := (n + partition) / r // n/r, plus 1 for the last n%r partitions

		// The partition holds the nodes begin to end-1. Their neighbors are all nodes before and after that range.
		end := begin + size
		for i := begin; i < end; i++ {
			g.adj = appendRange(g.adj, 0, begin)
			g.adj = appendRange(g.adj, end, n)
			g.first[i+1] = len(g.adj)
		}
		begin = end
	}
	return g, nil
}

// appendRange appends the numbers begin to end-1.
func appendRange(row []int32, begin, end int) []int32 {
	for i := begin; i < end; i++ {
		row = append(row, int32(i))
	}
	return row
}
