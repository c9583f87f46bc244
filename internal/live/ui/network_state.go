package ui

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/web/recording"
)

// networkState is a running network at rest, and how its nodes are.
type networkState struct {
	recording.Recording
	States []cluster.NodeStatus `json:"states"` // by index
	Faults []record.Fault       `json:"faults"`

	Computes string `json:"computes"` // mean, median or model; "" if the protocol spreads messages

	StartedMS  int64    `json:"started_ms"` // Unix ms; tells it from an earlier network of that name
	Membership string   `json:"membership"`
	Topics     []string `json:"topics"`  // that have subscribers
	CanLie     bool     `json:"can_lie"` // the fault lie has an effect
	Durable    bool     `json:"durable"`
}

func newNetworkState(resting recording.Recording, rec record.Network, nodes []cluster.NodeInfo) networkState {
	s := networkState{Recording: resting, Faults: text.OrEmpty(slices.Clone(rec.Faults)), Durable: rec.Durable,
		Computes: rec.ProtocolInfo().Task.Result, Membership: cmp.Or(rec.Membership, catalog.Static),
		Topics: text.OrEmpty(slices.Sorted(maps.Keys(rec.Subscribers()))), StartedMS: rec.CreatedNS / 1e6}
	membership, _ := catalog.LookupMembership(s.Membership) // the nodes run it
	s.CanLie = catalog.CheckLie(rec.ProtocolInfo(), membership, false) == nil
	for i, active := range s.Faults {
		s.Faults[i].Text = active.TextWithNames(rec.Names())
	}
	for _, node := range nodes {
		s.States = append(s.States, node.State)
	}
	return s
}

// load is what all nodes have counted until a moment. What a node has counted is lost when it ends.
type load struct {
	At         int64 `json:"at"` // Unix ms
	Deliveries int64 `json:"deliveries"`
	Duplicates int64 `json:"duplicates"`
	Bytes      int64 `json:"bytes"`
	SlowestMS  int64 `json:"slowest_ms"` // the latest delivery of a message since the last look; 0: there was none
}

func (l *load) add(node wire.Traffic) {
	l.Duplicates += node.RelaysReceived - node.OtherTopics
	for _, messages := range node.Delays {
		l.Deliveries += messages
		l.Duplicates -= messages
	}
	l.Bytes += node.BytesSent
}

// look tells how the network is, and what it has done.
func (f *follower) look(ctx context.Context) error {
	asking, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	nodes, err := f.network.Nodes(asking) // who has not answered by then is stalled
	if len(nodes) == 0 || ctx.Err() != nil {
		return err
	}
	rec := f.network.Record()
	f.resting, f.latency, f.running = restingNetwork(rec, nodes), rec.LongestLatency(), 0
	f.looked = time.Now()
	f.burst.setSubscribers(rec.Subscribers())
	done := load{At: f.looked.UnixMilli(), SlowestMS: f.burst.takeSlowest()}
	for _, node := range nodes {
		done.add(node.Traffic)
		if node.State == cluster.NodeRunning {
			f.running++
		}
	}
	f.send("state", newNetworkState(f.resting, rec, nodes))
	f.send("load", done)
	f.keys.read(asking, f.network, nodes)
	return nil
}
