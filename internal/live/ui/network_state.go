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
	"gossip/internal/live/observe"
	"gossip/internal/plugin/catalog"
	"gossip/internal/web/recording"
	"gossip/topology"
)

// networkState describes a running network and the state of its nodes, without messages.
type networkState struct {
	recording.Recording
	States []cluster.NodeStatus `json:"states"` // the state of each node, in the order of Recording.IDs
	Addrs  []string             `json:"addrs"`  // the address of each node, in the same order
	Faults []record.Fault       `json:"faults"`

	Topology string `json:"topology"` // the name of Recording.Kind that users type

	// Computes is what the protocol computes: mean, median or model. It is "" if the protocol spreads messages.
	Computes string `json:"computes"`

	// StartedMS is when the network was started, in Unix ms. It distinguishes the network from an earlier network
	// with the same name.
	StartedMS  int64    `json:"started_ms"`
	Membership string   `json:"membership"`
	Topics     []string `json:"topics"`  // the topics that have subscribers
	CanLie     bool     `json:"can_lie"` // the fault "lie" has an effect
	Durable    bool     `json:"durable"`
}

// newNetworkState returns the state of a network. resting is its recording without messages, see restingNetwork.
func newNetworkState(resting recording.Recording, rec record.Network, nodes []cluster.NodeInfo) networkState {
	topics := slices.Sorted(maps.Keys(rec.Subscribers()))
	s := networkState{
		Recording:  resting,
		Faults:     text.OrEmpty(slices.Clone(rec.Faults)),
		Topology:   topology.UsualName(resting.Kind),
		Computes:   rec.ProtocolInfo().Task.Result,
		StartedMS:  rec.CreatedNS / 1e6,
		Membership: cmp.Or(rec.Membership, catalog.Static),
		Topics:     text.OrEmpty(topics),
		Durable:    rec.Durable,
	}

	membership, _ := catalog.LookupMembership(s.Membership) // the membership exists, because the nodes run it
	s.CanLie = catalog.CheckLie(rec.ProtocolInfo(), membership, false) == nil

	for i, active := range s.Faults {
		s.Faults[i].Text = active.TextWithNames(rec.Names())
	}
	for _, node := range nodes {
		s.States = append(s.States, node.State)
		s.Addrs = append(s.Addrs, node.Addr)
	}
	return s
}

// load holds the sums of the counters of all nodes at one moment. A node's counts are lost when it exits.
type load struct {
	At         int64   `json:"at"` // Unix ms
	Deliveries int64   `json:"deliveries"`
	Duplicates float64 `json:"duplicates"` // a part counts as a fraction, until its message is delivered
	Bytes      int64   `json:"bytes"`

	// SlowestMS is the longest time from acceptance to delivery since the last survey; 0 if nothing was delivered.
	SlowestMS int64 `json:"slowest_ms"`
}

// add adds the counters of one node.
func (l *load) add(node wire.Traffic) {
	var deliveries int64 // the histogram of delays counts each first arrival from a peer
	for _, messages := range node.Delays {
		deliveries += messages
	}

	l.Deliveries += deliveries
	l.Duplicates += node.CopiesReceived() - float64(deliveries)
	l.Bytes += node.BytesSent
}

// surveyTimeout limits how long all nodes together may take to report their status.
const surveyTimeout = 5 * time.Second

// surveyNetwork opens the network, and asks its nodes for their status.
func (o Options) surveyNetwork(ctx context.Context) (*cluster.Network, []cluster.NodeInfo, error) {
	network, err := o.StateDir.Open(o.Network)
	if err != nil {
		return nil, nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, surveyTimeout)
	defer cancel()
	return network, network.Survey(ctx), nil
}

// survey asks the nodes for their status, and sends the state and the load of the network to the page.
func (f *follower) survey(ctx context.Context) error {
	asking, cancel := context.WithTimeout(ctx, surveyTimeout)
	defer cancel()
	begun := time.Now()
	// If a node does not answer in time, Nodes returns an error. It still lists all nodes, with that node as stalled,
	// so the survey can go on.
	nodes, err := f.network.Nodes(asking)
	if len(nodes) == 0 || ctx.Err() != nil {
		return err
	}

	rec := f.network.RecordWith(nodes)
	f.present.nodes = nodes
	f.present.record = rec
	f.present.history.add(rec.Faults, begun.UnixNano())
	f.resting = restingNetwork(rec, nodes)
	f.latency = rec.LongestLatency()
	f.surveyedAt = time.Now()
	f.burst.setSubscribers(rec.Subscribers())

	total := load{At: f.surveyedAt.UnixMilli(), SlowestMS: f.burst.takeSlowest()}
	f.running = 0
	for _, node := range nodes {
		total.add(node.Traffic)
		if node.State == cluster.NodeRunning {
			f.running++
		}
	}

	f.send("state", newNetworkState(f.resting, rec, nodes))
	f.send("load", total)
	select {
	case f.stores <- observe.StoreVersions(nodes):
	default:
	}

	f.keys.read(asking, f.network, nodes)
	return nil
}
