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
		report.Node, err = n.add(ctx, peers, o.Port)
		return err
	})
	return report, err
}

// choosePeers returns the requested peers, or picks some; ascending.
func (s *State) choosePeers(ctx context.Context, o AddOptions) ([]int, error) {
	if s.NextID > s.MaxNodes {
		return nil, problem.Usagef("all node ids are used up: those of this network end at %d", s.MaxNodes).
			WithHint("start a new network")
	}
	if len(o.Peers) > 0 {
		peers := slices.Sorted(slices.Values(o.Peers))
		for i, id := range peers {
			if i > 0 && peers[i-1] == id {
				return nil, problem.Usagef("peer %d stands twice", id).WithHint("name each peer once")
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
			Hint: fmt.Sprintf("gossip list-nodes -N %s shows how they are", s.Network)}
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
		return nil, problem.Usagef("a new node cannot have %s in a network in which %d answer",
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
	p, err := next.bindNewPort(ctx, portNumber)
	if err != nil {
		return NodeState{}, err
	}
	id := next.NextID
	next.NextID++
	next.Nodes = append(next.Nodes, NodeState{ID: id, Addr: p.addr, Group: NoGroup})
	for _, peer := range peers {
		next.connect(id, peer)
	}
	concerned := append([]int{id}, peers...)
	if next.HasMembership() && len(next.Faults) > 0 { // any node may meet the new one
		concerned = next.ids()
	}
	err = n.startNodes(ctx, &next, []int{id}, ports{p}, func() error {
		return n.changeOrRevert(ctx, func() error {
			_, err := n.changePeers(ctx, next, concerned)
			return err
		})
	})
	if n.CheckNode(id) != nil {
		n.removeFiles(id)
	}
	if err != nil {
		return NodeState{}, err
	}
	return n.state.node(id)
}

func (s *State) bindNewPort(ctx context.Context, portNumber *int) (port, error) {
	wanted := s.PortsOrigin + s.NextID
	if portNumber != nil {
		wanted = *portNumber
	}
	const hint = "--port 0 takes any free port"
	if wanted < 0 || wanted > lastPort {
		return port{}, problem.Usagef("node %d cannot listen on port %d: ports end at %d", s.NextID, wanted,
			lastPort).WithHint(hint)
	}
	p, err := s.bindNode(ctx, address(s.Host, wanted), s.NextID)
	if cause, ok := errors.AsType[*problem.Error](err); ok && cause.Kind == problem.Busy {
		cause.Hint = hint
	}
	return p, err
}

// startNodes starts processes for some nodes of next. When all are ready it calls join, which has to save
// next.
func (n *Network) startNodes(ctx context.Context, next *State, ids []int, bound ports,
	join func() error) error {
	defer bound.close()
	return n.launch(next, func(l *launch) error {
		for i, id := range ids {
			at, _ := next.position(id)
			if err := l.spawn(&next.Nodes[at], bound[i], nil); err != nil {
				return nothingChanged(ctx, err)
			}
		}
		if err := l.waitReady(ctx, readyTimeout(len(ids), 0), nil); err != nil {
			return nothingChanged(ctx, err)
		}
		return join()
	})
}
