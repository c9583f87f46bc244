package fault

import (
	"slices"

	"gossip/internal/files/nodename"
)

// ChooseNodes reads nodes in the syntax of a fault: IDs, ranges, names, a percentage, a count, hubs, or all. It returns
// the nodes in ascending order, and whether the seed took part in choosing them. ids lists the nodes of the network,
// ascending. A range skips the IDs that the network does not have.
func ChooseNodes(text string, names nodename.Table, ids []int, degrees Degrees, seed uint64) (
	_ []int, isDrawn bool, err error) {
	if text, err = replaceNamesInChoice(text, names, "all"); err != nil {
		return nil, false, err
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
	if nodes.AreHubs() {
		return degrees.Hubs(ids, nodes.Count(len(ids)), seed), true, nil
	}

	// Draw among the positions 1 to len(ids), and then convert the positions to IDs.
	net := network{size: len(ids), alive: len(ids), state: make([]int32, len(ids))}
	net.reseed(seed, 0) // draw as the first fault of a plan does
	chosen := net.pick(nodes, liveIfDrawn)
	for i, position := range chosen {
		chosen[i] = ids[position-1]
	}
	return chosen, nodes.isDrawn(), nil
}

// among returns the nodes of a Named choice in a network that has the given IDs. Within a range, it skips the IDs that
// the network lacks. But it always includes both ends of a range, so that the caller can report an end that does not
// exist.
func (nodes Nodes) among(ids []int) (chosen []int) {
	for _, r := range nodes.Ranges {
		from, _ := slices.BinarySearch(ids, r.First)
		to, _ := slices.BinarySearch(ids, r.Last)
		chosen = append(chosen, r.First, r.Last)
		chosen = append(chosen, ids[from:to]...)
	}
	slices.Sort(chosen)
	return slices.Compact(chosen)
}
