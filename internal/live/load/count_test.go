package load

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// fakeNetwork has nodes that only report their deliveries.
type fakeNetwork struct {
	Network
	nodes map[int]*fakeNode
}

func (n fakeNetwork) Dial(_ context.Context, id int) (Node, error) { return n.nodes[id], nil }

type fakeNode struct {
	Node
	pid        int
	deliveries []wire.Delivery
}

func (n *fakeNode) Identity() wire.Identity { return wire.Identity{PID: n.pid} }
func (n *fakeNode) Close() error            { return nil }

func (n *fakeNode) Deliveries(_ context.Context, from int) ([]wire.Delivery, error) {
	return append([]wire.Delivery{}, n.deliveries[from:]...), nil
}

// A message from node 1 has reached node 2 but not node 3. What node 2 had before it crashed must not make up
// for node 3.
func TestDeliveriesOfCrashedNodesDoNotCount(t *testing.T) {
	for name, test := range map[string]struct {
		change               func(*run, *fakeNode)
		deliveries, expected int
	}{
		"nothing happens":                  {func(*run, *fakeNode) {}, 1, 2},
		"node 2 crashes":                   {func(r *run, _ *fakeNode) { delete(r.usage.live, 2) }, 0, 1},
		"node 2 restarts and has it again": {func(_ *run, n *fakeNode) { n.pid++ }, 1, 2},
	} {
		t.Run(name, func(t *testing.T) {
			nodes := map[int]*fakeNode{
				1: {pid: 10, deliveries: []wire.Delivery{{1, 100, 100, 1}}},
				2: {pid: 20, deliveries: []wire.Delivery{{1, 100, 130, 1}}},
				3: {pid: 30},
			}
			key := gossip.Key{Origin: 1, Time: 100}
			r := &run{network: fakeNetwork{nodes: nodes}, clocks: new(cluster.Clocks),
				nodes:    []*target{{id: 1, pid: 10}, {id: 2, pid: 20}, {id: 3, pid: 30}},
				messages: messageTable{key: {Key: key}},
				usage:    usage{live: map[int]bool{1: true, 2: true, 3: true}}}
			r.countDeliveries(t.Context())
			test.change(r, nodes[2])
			r.countDeliveries(t.Context())
			got := r.messages.totals(r.usage.live)
			assert.Equal(t, []int{test.deliveries, test.expected}, []int{got.deliveries, got.expected})
			assert.Empty(t, got.latencies, "the message has not reached all nodes")
		})
	}
}
