package ui

import (
	"slices"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/plugin/catalog"
	"gossip/internal/web/recording"
)

// nodeRemoved is the state of a node that can no longer report its events. Only a pastNetwork has such nodes.
const nodeRemoved cluster.NodeStatus = "removed"

// restingNetwork returns a recording of the network without messages. The nodes and links that are down are shown
// as down from the start.
func restingNetwork(rec record.Network, nodes []cluster.NodeInfo) recording.Recording {
	r := recording.Recording{Title: "network " + rec.Network, Kind: rec.Topology.Kind, Seed: rec.Topology.Seed}
	r.Protocol, _ = rec.Settings()

	for _, node := range nodes {
		r.IDs = append(r.IDs, node.ID)
		r.Groups = append(r.Groups, rec.Group(node.ID)) // NoGroup for a node that joined later, or was removed
	}
	hasGroups := slices.ContainsFunc(r.Groups, func(group int) bool { return group != record.NoGroup })
	if !hasGroups {
		r.Groups = nil
	}

	r.Names = rec.File.Labels(r.IDs)
	r.AddNotes(rec.File.Note)
	r.SetCoordinates(rec.File.Positions)
	addActivePartitions(&r, rec.Faults)

	for i, node := range nodes {
		if node.State == cluster.NodeDead || node.State == nodeRemoved {
			r.Changes.Add(i, noNode, 0, false) // the node itself is down from time 0
		}
		if node.State == nodeRemoved {
			r.Removed = append(r.Removed, i)
		}
		if node.State == cluster.NodeStalled && rec.InFault(fault.Pause, node.ID) {
			r.Pauses = append(r.Pauses, recording.Pause{Nodes: []int{i}})
		}
		if conduct := rec.Conduct(node.ID); conduct != gossip.Honest {
			r.Byzantine = append(r.Byzantine, i)
			r.Conducts = append(r.Conducts, recording.ConductChange{Node: i, Conduct: conduct})
		}

		for _, peer := range rec.Peers(node.ID) {
			peerIndex := slices.Index(r.IDs, peer.ID)
			if peerIndex < 0 {
				continue // the peer was added after the time of a replay
			}
			if peerIndex > i { // add each edge only once
				r.Edges = append(r.Edges, i, peerIndex)
			}
			isLinkDown := peer.Loss == 1 || slices.Contains(node.Down, peer.ID)
			if isLinkDown && !rec.HasMembership() {
				r.Changes.Add(i, peerIndex, 0, false) // the link is down from time 0
			}
		}
	}

	protocol, err := catalog.NewProtocolOver(rec.Membership, rec.Protocol, rec.Params)
	if err == nil && protocol.HasMembership() {
		r.SetMembership(protocol)
		addMemberViews(r.Members, nodes)
	}
	return r
}

// addActivePartitions adds the active partitions of a running network, as in force from the start of the recording.
func addActivePartitions(r *recording.Recording, faults []record.Fault) {
	var active []fault.Change
	for _, f := range faults {
		if f.Kind == fault.Split {
			active = append(active, f.Change)
		}
	}
	r.Divide(0, active)
}

// addMemberViews adds the peers and the opinions of the running nodes, at time 0.
func addMemberViews(m *recording.Members, nodes []cluster.NodeInfo) {
	for i, node := range nodes {
		if node.Members == nil {
			continue
		}
		if !m.AllArePeers {
			m.Add(i, 0, recording.NewPeers, node.Peers...)
		}
		m.Add(i, 0, gossip.Suspect.String(), node.Members.Suspect...)
		m.Add(i, 0, gossip.Dead.String(), node.Members.Dead...)
		m.Add(i, 0, gossip.Left.String(), node.Members.Left...)
	}
}
