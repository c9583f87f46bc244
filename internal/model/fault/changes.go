package fault

import (
	"slices"
	"time"

	"gossip/internal/base/text"
)

// This file has the functions for Kind.changes and Kind.check. Others are in cut.go, join.go, byzantine.go and lie.go.

func crash(f Fault, net *network) ([]Change, error) {
	net.anyCrash = true
	if f.targets[0].isDrawn() {
		net.anyDrawnCrash = true
	}

	net.excludeSoleSpared(f.targets[0])
	return f.beginAndEnd(Change{Kind: Down, Nodes: net.pick(f.targets[0], live)}), nil
}

// leave is a crash that begins with an orderly shutdown.
func leave(f Fault, net *network) ([]Change, error) {
	changes, err := crash(f, net)
	changes[0].IsOrderly = true
	return changes, err
}

// restart brings crashed nodes back, and refuses a fault that names a node which has never crashed. It skips this
// check if an earlier crash drew its nodes at random, because that crash can hit any node, depending on the seed.
func restart(f Fault, net *network) ([]Change, error) {
	const hint = "restart applies only to nodes that crashed earlier"
	if !net.anyCrash {
		return nil, refuse(hint, "no node is dead at %s", f.clock.Format(f.from))
	}

	if !net.anyDrawnCrash {
		for _, id := range f.targets[0].ids() {
			switch net.state[id-1] {
			case neverCrashed:
				return nil, refuse(hint, "node %d is alive at %s", id, f.clock.Format(f.from))
			case absent:
				return nil, refuse(hint, "node %d has not joined by %s", id, f.clock.Format(f.from))
			}
		}
	}

	return []Change{{At: f.from, Kind: Up, Nodes: net.pick(f.targets[0], crashed)}}, nil
}

func pause(f Fault, net *network) ([]Change, error) {
	net.excludeSoleSpared(f.targets[0])
	return f.beginAndEnd(Change{Kind: Pause, Nodes: net.pick(f.targets[0], live)}), nil
}

// partition draws the groups that the fault lists. The unlisted nodes form one more group. Draws avoid the spared nodes
// (see Plan.Timeline), so these normally end up among the unlisted nodes.
//
// With a fault such as 50% | 50%, the listed groups leave no other node unlisted. The spared nodes would then be cut
// off from the whole network. In this case, partition draws as if no node were spared.
func partition(f Fault, net *network) ([]Change, error) {
	unlisted := net.alive
	for _, group := range f.targets {
		unlisted -= group.Count(net.alive)
	}

	isolatesSpared := len(f.targets) > 1 && unlisted <= len(net.spared)
	if isolatesSpared {
		spared := net.spared
		net.spared = nil
		defer func() { net.spared = spared }()
	}

	groups := net.pickApart(f.targets)
	groups = slices.DeleteFunc(groups, func(ids []int) bool { return len(ids) == 0 })
	return f.beginAndEnd(Change{Kind: Split, Groups: groups}), nil
}

func checkPartition(f Fault, n int) error {
	total := 0
	for _, group := range f.targets {
		total += group.Count(n)
	}

	switch {
	case total > n:
		return refuse("make the groups smaller",
			"the groups need %s, but the network has only %d", text.Amount(total, "node"), n)
	case total == n && len(f.targets) == 1:
		return refuse("list only some of the nodes; the others form one more group",
			"a single group of all %d nodes does not partition the network", n)
	}
	return nil
}

func slow(f Fault, net *network) ([]Change, error) {
	nodes := net.pick(f.targets[0], liveIfDrawn)
	return f.beginAndEnd(Change{Kind: Slow, Nodes: nodes, Factor: f.amount}), nil
}

func lag(f Fault, net *network) ([]Change, error) {
	nodes := net.pick(f.targets[0], liveIfDrawn)
	return f.beginAndEnd(Change{Kind: Lag, Nodes: nodes, Delay: time.Duration(f.amount)}), nil
}

func reset(f Fault, net *network) ([]Change, error) {
	return []Change{{At: f.from, Kind: Reset, Nodes: net.pick(f.targets[0], live)}}, nil
}

// beginAndEnd returns the change that begins the fault. If the fault has an end, a second change ends it.
func (f Fault) beginAndEnd(begin Change) []Change {
	begin.At = f.from
	if f.to == 0 {
		return []Change{begin}
	}

	end := begin
	end.At = f.to
	end.Kind = begin.Kind.End()
	return []Change{begin, end}
}
