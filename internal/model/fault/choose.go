package fault

import (
	"slices"
	"strings"

	"gossip/internal/files/nodename"
)

// ChooseNodes reads nodes as a fault has them: IDs, ranges, names, a percentage, a count, or all. It returns them
// in ascending order, and whether the seed drew them. ids are the nodes of the network, ascending; a range
// skips the IDs that are missing among them.
func ChooseNodes(text string, names nodename.Table, ids []int, seed uint64) (_ []int, isDrawn bool, err error) {
	if _, isCount := parseCount(strings.TrimSpace(text)); !isCount {
		if text, err = names.ReplaceNames(text, "all"); err != nil {
			return nil, false, err
		}
	}
	nodes, err := parseNodes(text)
	switch {
	case err != nil:
		return nil, false, err
	case nodes.Which == Rest:
		return nil, false, refuse(nodesHint, "%q is not a set of nodes", text)
	case nodes.Which == Named:
		return nodes.among(ids), false, nil
	}
	if err := nodes.checkSize(len(ids)); err != nil {
		return nil, false, err
	}
	net := network{size: len(ids), alive: len(ids), down: make([]int32, len(ids))}
	net.reseed(seed, 0)
	chosen := net.pick(nodes, anyone)
	for i, position := range chosen {
		chosen[i] = ids[position-1]
	}
	return chosen, nodes.isDrawn(), nil
}

// among returns the ends of the ranges, and those of the ids that lie between them. The caller reports an end
// that does not exist.
func (nodes Nodes) among(ids []int) (chosen []int) {
	for _, r := range nodes.Ranges {
		from, _ := slices.BinarySearch(ids, r.First)
		to, _ := slices.BinarySearch(ids, r.Last)
		chosen = append(append(chosen, r.First, r.Last), ids[from:to]...)
	}
	slices.Sort(chosen)
	return slices.Compact(chosen)
}
