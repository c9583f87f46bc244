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

// restingNetwork is a recording of the network without messages. What is down is so from its start.
func restingNetwork(rec record.Network, nodes []cluster.NodeInfo) recording.Recording {
	r := recording.Recording{Title: "network " + rec.Network, Kind: rec.Topology.Kind, Seed: rec.Topology.Seed}
	r.Protocol, _ = rec.Settings()
	for _, node := range nodes {
		r.IDs = append(r.IDs, node.ID)
		if group := rec.Group(node.ID); group != record.NoGroup || r.Groups != nil {
			r.Groups = append(r.Groups, group)
		}
	}
	r.Names, r.Note = rec.File.Labels(r.IDs), rec.File.Note
	r.SetCoordinates(rec.File.Positions)
	addActivePartitions(&r, rec.Faults)
	for i, node := range nodes {
		if node.State == cluster.NodeDead {
			r.Changes.Add(i, -1, 0, false)
		}
		if conduct := rec.Conduct(node.ID); conduct != gossip.Honest {
			r.Byzantine, r.Conducts = append(r.Byzantine, i),
				append(r.Conducts, recording.ConductChange{Node: i, Conduct: conduct})
		}
		for _, peer := range rec.Peers(node.ID) {
			at := slices.Index(r.IDs, peer.ID)
			if at > i { // each edge once
				r.Edges = append(r.Edges, i, at)
			}
			if !rec.HasMembership() && (peer.Loss == 1 || slices.Contains(node.Down, peer.ID)) {
				r.Changes.Add(i, at, 0, false)
			}
		}
	}
	protocol, err := catalog.NewProtocolOver(rec.Membership, rec.Protocol, rec.Params)
	if err == nil && protocol.HasMembership() {
		r.SetMembership(protocol)
		addRunning(r.Members, nodes)
	}
	return r
}

// addActivePartitions divides a running network from the start of the recording.
func addActivePartitions(r *recording.Recording, faults []record.Fault) {
	var active []fault.Change
	for _, f := range faults {
		if f.Kind == fault.Split {
			active = append(active, f.Change)
		}
	}
	r.Divide(0, active)
}

// addRunning adds what the running nodes know now.
func addRunning(m *recording.Members, nodes []cluster.NodeInfo) {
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
