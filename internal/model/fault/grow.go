package fault

import "slices"

// A timeline replaces the words "all" and "rest" by lists of the nodes that exist when the timeline is made. Only a
// running network can get more nodes afterwards. The network adds its new nodes to these lists, which are said to grow.

// The indexes in Fault.targets of the choices that become Change.Nodes and Change.Others.
const (
	nodesTarget  = 0
	othersTarget = 1
)

// isAllOrRest reports whether the fault has a target with the given index, and that target is "all" or "rest".
func (f Fault) isAllOrRest(target int) bool {
	if target >= len(f.targets) {
		return false
	}
	which := f.targets[target].Which
	return which == All || which == Rest
}

// Including returns the change with the given nodes added to each list that grows. It skips nodes that the change
// lists already.
func (c Change) Including(ids ...int) Change {
	added := slices.DeleteFunc(slices.Clone(ids), func(id int) bool {
		_, isInNodes := slices.BinarySearch(c.Nodes, id)
		_, isInOthers := slices.BinarySearch(c.Others, id)
		return isInNodes || isInOthers
	})
	extended := func(list []int) []int {
		list = slices.Concat(list, added)
		slices.Sort(list)
		return list
	}

	if c.NodesGrow {
		c.Nodes = extended(c.Nodes)
	}
	if c.OthersGrow {
		c.Others = extended(c.Others)
	}
	return c
}
