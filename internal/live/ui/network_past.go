package ui

import (
	"cmp"
	"slices"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
	"gossip/internal/web/recording"
)

// presentNetwork is what is known of a running network after a survey.
type presentNetwork struct {
	record  record.Network // the record with the peers and topics of the survey
	nodes   []cluster.NodeInfo
	history *faultHistory
}

// pastNetwork is a running network at the time of a replay. Nothing records former links or views, so it has the
// present links of a static network, and no views of a membership.
type pastNetwork struct {
	record record.Network     // the present record with the faults of the past
	nodes  []cluster.NodeInfo // the nodes, ascending by ID, without those that were added later

	// fates says by ID what has happened since to the nodes that can no longer report their events.
	fates map[int]string
}

// witnesses are the nodes that are known to have taken part in the events of a replay.
type witnesses struct {
	reporting []int // the IDs of the nodes that have reported their own events
	onPaths   []int // the IDs of the nodes that other nodes have reported on a path
}

// during returns the network as it was in a period. It leaves out the faults that began or ended in the period.
func (now presentNetwork) during(shown period, w witnesses) pastNetwork {
	p := pastNetwork{record: now.record, fates: make(map[int]string)}
	known := slices.Clone(now.record.Faults)
	for _, covered := range now.record.Covered { // the setting that covers it may have begun after the period
		known = append(known, covered.Fault)
	}
	p.record.Faults = now.history.activeDuring(shown, known)

	for _, node := range withRemovedNodes(now.nodes, w.onPaths) {
		isOnPath := slices.Contains(w.onPaths, node.ID)
		fate := fateOf(node, now.record, shown.startNS, isOnPath)
		mayBeAdded := node.ID > now.record.StartNodes && !isOnPath

		switch {
		case slices.Contains(w.reporting, node.ID):
			node.State = cluster.NodeRunning
		case !isOnPath && p.record.InFault(fault.Down, node.ID):
			node.State = cluster.NodeDead
		case !isOnPath && p.record.InFault(fault.Pause, node.ID):
			node.State = cluster.NodeStalled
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

// fateOf says what has happened to a node that no fault had stopped at a time, in Unix ns. It returns "" if nothing is
// known to have happened after that time. A node on a path was running, whatever its state is now.
func fateOf(node cluster.NodeInfo, present record.Network, atNS int64, isOnPath bool) string {
	switch {
	case node.State == nodeRemoved:
		return "removed"
	case node.State == cluster.NodeRunning && node.Status.StartedNS > atNS:
		return "restarted"
	case node.State == cluster.NodeRunning:
		return ""
	case node.State == cluster.NodeDead && (isOnPath || present.InFault(fault.Down, node.ID)):
		return "crashed"
	case present.InFault(fault.Pause, node.ID):
		return "paused"
	case isOnPath:
		return string(node.State)
	}
	return ""
}

// forgetPresentViews removes what the nodes report about their present: the views of their membership, and the
// broken links that no crash or partition of the past explains.
func (p *pastNetwork) forgetPresentViews() {
	isDead := make(map[int]bool)
	for _, node := range p.nodes {
		isDead[node.ID] = node.State == cluster.NodeDead
	}

	for i := range p.nodes {
		node := &p.nodes[i]
		node.Members = nil
		node.Down = nil
		for _, peer := range p.record.Peers(node.ID) {
			if peer.Separated || isDead[peer.ID] {
				node.Down = append(node.Down, peer.ID)
			}
		}
	}
}

// counts reports whether the figures of a replay count a node: it was live, and can still report its events.
func (p *pastNetwork) counts(id int) bool {
	return slices.ContainsFunc(p.nodes, func(node cluster.NodeInfo) bool {
		return node.ID == id && node.State != nodeRemoved && node.State != cluster.NodeDead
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
