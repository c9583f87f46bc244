package ui

import (
	"cmp"
	"slices"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/web/recording"
)

// pastNetwork is a running network at the start of a replay, as far as its present tells. Nothing records the faults
// that have ended or the former links, so it lacks those faults, and has the present links.
type pastNetwork struct {
	record record.Network     // the present record without the later faults
	nodes  []cluster.NodeInfo // ascending by ID; without the nodes that were added later

	// fates says by ID what has happened since to the nodes that can no longer report their events.
	fates map[int]string
}

// witnesses are the nodes that are known to have taken part in the events of a replay.
type witnesses struct {
	reporting []int // the IDs of the nodes that have reported their own events
	onPaths   []int // the IDs of the nodes that other nodes have reported on a path
}

// newPastNetwork returns the network at a time, in Unix ns. rec and nodes are its present.
func newPastNetwork(rec record.Network, nodes []cluster.NodeInfo, atNS int64, w witnesses) pastNetwork {
	p := pastNetwork{record: rec, fates: make(map[int]string)}
	isLater := func(f record.Fault) bool { return f.SinceNS > atNS }
	p.record.Faults = slices.DeleteFunc(slices.Clone(rec.Faults), isLater)

	for _, node := range withRemovedNodes(nodes, w.onPaths) {
		isOnPath := slices.Contains(w.onPaths, node.ID)
		fate := p.fateOf(node, rec, atNS, isOnPath)
		mayBeAdded := node.ID > rec.StartNodes && !isOnPath

		switch {
		case slices.Contains(w.reporting, node.ID):
			node.State = cluster.NodeRunning
		case fate != "" && mayBeAdded:
			continue
		case fate != "":
			node.State = nodeRemoved
			p.fates[node.ID] = fate
		}
		p.nodes = append(p.nodes, node)
	}

	p.forgetPresentViews()
	return p
}

// withRemovedNodes returns the nodes of a network, and a removed node for each further ID, ascending by ID.
func withRemovedNodes(nodes []cluster.NodeInfo, ids []int) []cluster.NodeInfo {
	all := slices.Clone(nodes)
	for _, id := range ids {
		isListed := slices.ContainsFunc(all, func(node cluster.NodeInfo) bool { return node.ID == id })
		if !isListed {
			all = append(all, cluster.NodeInfo{ID: id, State: nodeRemoved})
		}
	}

	slices.SortFunc(all, func(a, b cluster.NodeInfo) int { return cmp.Compare(a.ID, b.ID) })
	return all
}

// fateOf says what has happened to a node after a time, in Unix ns. It returns "" if nothing is known to have happened.
// A node on a path was running, whatever its state is now.
func (p *pastNetwork) fateOf(node cluster.NodeInfo, present record.Network, atNS int64, isOnPath bool) string {
	hasLaterFault := func(kind fault.ChangeKind) bool {
		return present.InFault(kind, node.ID) && !p.record.InFault(kind, node.ID)
	}

	switch {
	case node.State == nodeRemoved:
		return "removed"
	case node.State == cluster.NodeRunning && node.Status.StartedNS > atNS:
		return "restarted"
	case node.State == cluster.NodeRunning:
		return ""
	case node.State == cluster.NodeDead && (isOnPath || hasLaterFault(fault.Down)):
		return "crashed"
	case hasLaterFault(fault.Pause):
		return "paused"
	case isOnPath:
		return string(node.State)
	}
	return ""
}

// forgetPresentViews removes what the nodes report about their present: their opinions of other members, and the
// broken links that no crash or partition of the past explains.
func (p *pastNetwork) forgetPresentViews() {
	isDead := make(map[int]bool)
	for _, node := range p.nodes {
		isDead[node.ID] = node.State == cluster.NodeDead
	}

	for i := range p.nodes {
		node := &p.nodes[i]
		if node.Members != nil {
			node.Members = new(wire.MemberSummary)
		}

		node.Down = nil
		for _, peer := range p.record.Peers(node.ID) {
			if peer.Separated || isDead[peer.ID] {
				node.Down = append(node.Down, peer.ID)
			}
		}
	}
}

// canReport reports whether the network had a node that can still report its events.
func (p *pastNetwork) canReport(id int) bool {
	return slices.ContainsFunc(p.nodes, func(node cluster.NodeInfo) bool {
		return node.ID == id && node.State != nodeRemoved
	})
}

// recording returns a recording of the network without messages.
func (p *pastNetwork) recording() recording.Recording {
	r := restingNetwork(p.record, p.nodes)
	for _, node := range r.Removed {
		r.Fates = append(r.Fates, p.fates[r.IDs[node]])
	}
	return r
}
