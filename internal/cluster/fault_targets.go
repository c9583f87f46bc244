package cluster

import (
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
)

// Package fault assumes that a network has all IDs up to its highest one. This file words the messages that would be
// wrong after the removal of a node.

// checkTargets refuses an ID or a count above the highest ID. A range may include removed nodes.
func (n *Network) checkTargets(f fault.Fault) error {
	ids := n.record.IDs()
	lastID := slices.Max(ids)
	size := text.Amount(len(ids), "node")

	for _, nodes := range f.Targets() {
		if nodes.Number > lastID {
			return problem.Usagef("a network of %s does not have %s", size, nodes).WithHint("write a smaller number")
		}
		for _, r := range nodes.Ranges {
			if r.Last > lastID {
				return problem.Usagef("there is no node %d in a network of %s", r.Last, size).
					WithHint("node IDs are " + text.Ranges(ids))
			}
		}
	}
	return nil
}

// WhyIdle returns the reason why a fault with the given timeline touches nothing in this network, or "".
func (n *Network) WhyIdle(f fault.Fault, line fault.Timeline) fault.Idleness {
	hasNode := func(r fault.Range) bool {
		return slices.ContainsFunc(n.record.IDs(), func(id int) bool { return r.First <= id && id <= r.Last })
	}
	mayHaveNode := func(nodes fault.Nodes) bool {
		return nodes.Which != fault.Named || slices.ContainsFunc(nodes.Ranges, hasNode)
	}

	if !slices.ContainsFunc(f.Targets(), mayHaveNode) {
		return fault.Removed
	}
	return f.WhyIdle(line, n.scene())
}

// scene describes the network as it is now, for fault.Fault.WhyIdle.
func (n *Network) scene() fault.Scene {
	hasMembership := n.record.HasMembership()
	scene := fault.Scene{HasLatency: n.record.LongestLatency() > 0, HasDatagrams: hasMembership}
	if !hasMembership {
		scene.Peers = n.record.PeerIDs
	}
	return scene
}
