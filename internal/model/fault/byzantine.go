package fault

import (
	"slices"

	"gossip/internal/core/gossip"
)

// IsByzantine reports whether the change makes nodes misbehave.
func (c Change) IsByzantine() bool { return c.Kind.Conduct() != gossip.Honest }

// IsByzantine reports whether the fault makes nodes misbehave.
func (f Fault) IsByzantine() bool {
	return f.mayBeginWith(func(k ChangeKind) bool { return k.Conduct() != gossip.Honest })
}

// IsPermanent reports whether the fault begins at the start and has no end.
func (f Fault) IsPermanent() bool { return f.from == 0 && f.to == 0 && f.every == 0 }

func drop(f Fault, net *network) ([]Change, error) {
	return f.beginAndEnd(Change{Kind: Drop, Nodes: net.pickHonest(f)}), nil
}

func corrupt(f Fault, net *network) ([]Change, error) {
	return f.beginAndEnd(Change{Kind: Corrupt, Nodes: net.pickHonest(f)}), nil
}

// pickHonest chooses the nodes of a Byzantine fault. A random draw avoids the nodes that misbehave already.
//
// Unlike the draws of other faults, this draw may choose crashed nodes, unless the plan comes from Plan.DrawingLive.
// The result therefore does not depend on which nodes have crashed. Plan.Byzantine relies on that independence.
func (net *network) pickHonest(f Fault) []int {
	for _, c := range net.applied.Misbehaving() {
		net.exclude(c.Nodes)
	}
	if f.drawsLive {
		return net.pick(f.targets[0], liveIfDrawn)
	}
	return net.pick(f.targets[0], liveOrCrashed)
}

// DrawingLive returns a copy of the plan whose Byzantine faults draw only live nodes, as all other faults do. It is
// for a running network, whose dead nodes may never come back.
func (p Plan) DrawingLive() Plan {
	p = slices.Clone(p)
	for i := range p {
		p[i].drawsLive = true
	}
	return p
}

// Misbehaving returns the Byzantine changes that the timeline does not end.
func (t Timeline) Misbehaving() Timeline { return t.Active(Change.IsByzantine) }

// Conducts returns the conduct of each of n nodes after the last change, by node index (the ID minus 1).
func (t Timeline) Conducts(n int) []gossip.Conduct {
	conducts := make([]gossip.Conduct, n)
	for _, c := range t.Misbehaving() {
		for _, id := range c.Nodes {
			conducts[id-1] = conducts[id-1].And(c.Kind.Conduct())
		}
	}
	return conducts
}

// Byzantine returns the nodes that misbehave at any time, ascending. All others are honest.
func (t Timeline) Byzantine() (ids []int) {
	for _, c := range t {
		if c.IsByzantine() {
			ids = append(ids, c.Nodes...)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// Byzantine returns the nodes that misbehave at any time in the result of Plan.Timeline with the same arguments.
//
// A run calls Byzantine first, so that it can draw its origins among the honest nodes. The run then makes its timeline,
// with the origins among the spared nodes. That timeline still has the same Byzantine nodes, because sparing honest
// nodes does not change which nodes are Byzantine.
func (p Plan) Byzantine(n int, seed uint64, spared ...int) ([]int, error) {
	if !slices.ContainsFunc(p, Fault.IsByzantine) {
		return nil, nil
	}
	line, err := p.Timeline(n, seed, spared...)
	return line.Byzantine(), err
}

// LeavesHonest reports whether a network of n nodes has a node that no Byzantine fault names explicitly. A node that a
// fault may draw at random still counts as honest.
func (p Plan) LeavesHonest(n int) bool {
	var named Nodes
	for _, f := range p {
		if !f.IsByzantine() || f.isEmpty {
			continue
		}
		if f.targets[0].Which == All {
			return false
		}
		named.Ranges = append(named.Ranges, f.targets[0].Ranges...)
	}
	return named.Count(n) < n
}

// Has reports whether the plan has a fault that begins with the given kind of change, even if it affects no nodes.
func (p Plan) Has(kind ChangeKind) bool {
	return slices.ContainsFunc(p, func(f Fault) bool { return f.Kind == kind.Fault() })
}
