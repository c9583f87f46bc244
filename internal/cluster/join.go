package cluster

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"

	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/topology"
)

// AddOptions describe a node that joins a running network.
type AddOptions struct {
	Peers  []int  // the peers of the new node; empty: Degree peers are picked
	Degree int    // 0 means the mean degree of the network, rounded
	Seed   uint64 // of the random pick
	Port   *int   // nil means StartOptions.PortsOrigin + id; 0 any free port
}

// AddReport says what AddNode did.
type AddReport struct {
	Node  NodeState
	Peers []int // ascending
}

// AddNode starts a node with a new id, makes it a peer of others and waits for the links. If that fails,
// nothing is changed.
func (n *Network) AddNode(ctx context.Context, o AddOptions) (AddReport, error) {
	var report AddReport
	err := n.update(ctx, func(s *State) error {
		peers, err := s.choosePeers(ctx, o)
		if err != nil {
			return err
		}
		if _, _, err = s.checkReplies(ctx, peers, false); err != nil {
			return err
		}
		report.Peers = peers
		if report.Node, err = n.add(ctx, peers, o.Port); err == nil {
			n.state.awaitSharedState(ctx, report.Node)
		}
		return err
	})
	return report, err
}

// choosePeers returns the requested peers, or picks some; ascending.
func (s *State) choosePeers(ctx context.Context, o AddOptions) ([]int, error) {
	if s.NextID > s.MaxNodes {
		return nil, problem.Usagef("no node IDs are left: the maximum ID in this network is %d", s.MaxNodes).
			WithHint("start a new network")
	}
	if len(o.Peers) > 0 {
		peers := slices.Sorted(slices.Values(o.Peers))
		for i, id := range peers {
			if i > 0 && peers[i-1] == id {
				return nil, problem.Usagef("peer %d is listed twice", id).WithHint("name each peer once")
			}
		}
		return peers, nil
	}
	nodes, err := s.snapshots(ctx, s.ids())
	if err != nil {
		return nil, nothingChanged(ctx, err)
	}
	// Only a node that replies can get a new peer.
	replying := slices.DeleteFunc(nodes, func(node NodeInfo) bool { return node.State != NodeRunning })
	if len(replying) == 0 {
		return nil, &problem.Error{Kind: problem.TimedOut,
			Text: fmt.Sprintf("no node of network %q answers; nothing was changed", s.Network),
			Hint: fmt.Sprintf("gossip list-nodes -N %s shows the state of each node", s.Network)}
	}
	g, err := graphOf(replying)
	if err != nil {
		return nil, err
	}
	degree := o.Degree
	if degree == 0 {
		mean := 2 * float64(g.EdgeCount()) / float64(g.Len())
		degree = max(1, min(int(math.Round(mean)), g.Len()))
	}
	if degree < 0 || degree > g.Len() {
		return nil, problem.Usagef("a new node cannot have %s: the number of responding nodes is %d",
			human.Count(degree, "peer"), g.Len()).
			WithHint(fmt.Sprintf("use a degree of 1 to %d", g.Len()))
	}
	peers, err := topology.PickPeers(g, degree, rand.New(rand.NewPCG(o.Seed, uint64(s.NextID))))
	if err != nil {
		return nil, problem.Wrap(err, "pick peers for node %d", s.NextID)
	}
	return peers, nil
}

// add starts the next node and connects it to its peers. The node is recorded only when it runs.
func (n *Network) add(ctx context.Context, peers []int, portNumber *int) (NodeState, error) {
	next := n.state.clone()
	id := next.NextID
	l, err := n.bindNew(ctx, &next, portNumber)
	if err != nil {
		return NodeState{}, err
	}
	for _, peer := range peers {
		next.connect(id, peer)
	}
	concerned := append([]int{id}, peers...)
	if next.HasMembership() && len(next.Faults) > 0 { // any node may meet the new one
		concerned = next.ids()
	}
	err = l.run(ctx, func() error {
		return n.changeOrRevert(ctx, func() error {
			_, err := n.changePeers(ctx, next, concerned)
			return err
		})
	})
	if n.CheckNode(id) != nil {
		next.hostOf(id).removeFiles(n, id)
	}
	if err != nil {
		return NodeState{}, err
	}
	return n.state.node(id)
}

// bindNew adds a node to next, and binds its port.
func (n *Network) bindNew(ctx context.Context, next *State, portNumber *int) (*launch, error) {
	id := next.NextID
	wanted := next.PortsOrigin + id
	if portNumber != nil {
		wanted = *portNumber
	} else if next.PortsOrigin == 0 { // each host has found a block of its own
		wanted = 0
	}
	const hint = "use --port 0 to pick any free port"
	if wanted < 0 || wanted > lastPort {
		return nil, problem.Usagef(
			"node %d cannot listen on port %d: the highest port is %d", id, wanted, lastPort).
			WithHint(hint)
	}
	next.NextID++
	next.Nodes = append(next.Nodes, NodeState{ID: id, Addr: address("", wanted), Group: NoGroup})
	next.placeNew(ctx, id)
	l, err := n.bind(ctx, next, []int{id})
	if errors.Is(err, problem.Busy) {
		err = problem.WithHint(err, hint)
	}
	return l, err
}
