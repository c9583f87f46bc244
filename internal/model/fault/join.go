package fault

import (
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// A node that a fault makes join is a newcomer, and is absent until it joins. All other nodes are founders.

// Newcomers returns the nodes that join at any time, ascending.
func (t Timeline) Newcomers() (ids []int) {
	for _, c := range t {
		if c.Kind == Join {
			ids = append(ids, c.Nodes...)
		}
	}
	slices.Sort(ids)
	return ids
}

// IsJoin reports whether the fault makes nodes join.
func (f Fault) IsJoin() bool { return f.Kind == Join.Fault() }

// join draws with liveOrCrashed, so that a percentage refers to all nodes, whatever other joins have taken.
func join(f Fault, net *network) ([]Change, error) {
	return []Change{{At: f.from, Kind: Join, Nodes: net.pick(f.targets[0], liveOrCrashed)}}, nil
}

// chooseNewcomers chooses the nodes of all joins, and makes them absent. It must precede the other faults, because a
// newcomer is absent also for the faults that begin before its join.
func (net *network) chooseNewcomers(p Plan, seed uint64) error {
	taken, err := p.namedNewcomers(net.size) // the nodes that no draw may choose
	if err != nil {
		return err
	}

	for number, f := range p {
		if !f.IsJoin() {
			continue
		}

		net.reseed(seed, number)
		net.degrees = f.degrees
		net.exclude(taken)
		changes, err := net.changesOf(f, number)
		if err != nil {
			return err
		}

		newcomers := changes[0].Nodes
		taken = append(taken, newcomers...)
		for _, id := range newcomers {
			net.state[id-1] = absent
		}
		net.absent += len(newcomers)
	}

	net.alive -= net.absent
	return nil
}

// namedNewcomers returns the nodes that the joins of the plan name by their IDs. It refuses a plan in which a node
// joins twice, or which leaves no founder among n nodes.
func (p Plan) namedNewcomers(n int) ([]int, error) {
	var named Nodes
	count := 0
	for _, f := range p {
		if !f.IsJoin() {
			continue
		}

		nodes := f.targets[0]
		if id := sharedNode(named, nodes); id != 0 {
			err := refuse("to bring a crashed node back, use restart", "node %d cannot join twice", id)
			return nil, problem.Wrap(err, "fault %q", f)
		}
		named.Ranges = append(named.Ranges, nodes.Ranges...)

		count += nodes.Count(n)
		if count >= n {
			err := refuse("let fewer nodes join; -n counts all nodes, including those that join",
				"in a network of %s, no node would be there from the start", text.Amount(n, "node"))
			return nil, problem.Wrap(err, "fault %q", f)
		}
	}
	return named.ids(), nil
}
