package cluster

import (
	"context"
	"fmt"

	"gossip/internal/client"
	"gossip/internal/problem"
)

// RestartReport says what RestartNode did.
type RestartReport struct {
	Node        int        `json:"node"`
	Addr        string     `json:"addr"`
	PID         int        `json:"pid"`
	Peers       []int      `json:"peers"`            // ascending
	Unreachable []int      `json:"away"`             // dead or stalled peers; their links come up later
	Was         NodeStatus `json:"was"`              // before the restart
	Damage      string     `json:"damage,omitempty"` // what was wrong with its journal

	// MessagesLost is true if no peer took over the messages that only this node had.
	MessagesLost bool `json:"forsaken"`
}

// RestartNode replaces the process of a node by a new one with the same id, address and peers. That gets the
// messages from its peers, and from its journal if the network is durable. RestartNode waits for the links to
// all peers that are not dead or stalled. If the new process does not start, nothing is changed.
func (n *Network) RestartNode(ctx context.Context, id int) (RestartReport, error) {
	var report RestartReport
	err := n.update(ctx, func(s *State) error {
		node, err := s.node(id)
		if err != nil {
			return err
		}
		report.Was, report.Peers = s.snapshot(ctx, node).State, s.PeerIDs(id)
		if report.MessagesLost, err = n.replaceProcess(ctx, node, report.Was); err != nil {
			return err
		}
		ctx := context.WithoutCancel(ctx)
		_ = s.awaitLinks(ctx, id, report.Peers) // without a link in time a peer counts as stalled
		node, _ = s.node(id)
		info := s.snapshot(ctx, node)
		report.Node, report.Addr, report.PID, report.Unreachable = id, node.Addr, node.PID, info.Down
		if s.HasMembership() {
			report.Peers = info.Peers
		}
		report.Damage = info.Status.Damage
		return info.Problem
	})
	return report, err
}

// replaceProcess ends the old process of a node only when the new one is ready and recorded. Both listen on
// the port meanwhile, so nobody else can take it.
func (n *Network) replaceProcess(ctx context.Context, old NodeState, was NodeStatus) (
	messagesLost bool, _ error) {
	var c *client.Client
	if was == NodeRunning { // dial now: later the new process could get the connection
		if c, _ = n.state.dial(ctx, old); c != nil {
			defer c.Close()
		}
	}
	p, err := bindPort(ctx, old.Addr, alive(old), n.state.HasMembership())
	if err != nil {
		failed := nothingChanged(ctx, portError(ctx, err, old.Addr, old.ID))
		return false, problem.WithHint(failed, fmt.Sprintf("gossip restart-node %d tries again", old.ID))
	}
	next, ids := n.state.clone(), []int{old.ID}
	next.endOutage(old.ID)
	err = n.startNodes(ctx, &next, ids, ports{p}, func() (err error) {
		if err := n.saveState(next); err != nil {
			return nothingChanged(ctx, err)
		}
		ctx := context.WithoutCancel(ctx)
		if messagesLost, err = next.endProcess(ctx, old, c, false); err != nil {
			return err
		}
		return n.rejoin(ctx, ids)
	})
	return messagesLost && !next.Durable, err
}

// startAgain starts new processes for dead nodes, all of them or none. It leaves living nodes alone.
func (n *Network) startAgain(ctx context.Context, ids []int) error {
	var dead []int
	var bound ports
	for _, id := range ids {
		node, err := n.state.node(id)
		if err != nil || alive(node) {
			continue
		}
		p, err := n.state.bindNode(ctx, node.Addr, id)
		if err != nil {
			bound.close()
			return problem.WithHint(err, "when the port is free, gossip heal tries again")
		}
		bound, dead = append(bound, p), append(dead, id)
	}
	if len(dead) == 0 {
		return nil
	}
	next := n.state.clone()
	return n.startNodes(ctx, &next, dead, bound, func() error {
		if err := n.saveState(next); err != nil {
			return err
		}
		return n.rejoin(ctx, dead)
	})
}

// rejoin waits until the new processes of nodes answer, and informs their peers, which may have missed a
// change.
func (n *Network) rejoin(ctx context.Context, ids []int) error {
	if n.state.HasMembership() {
		return nil // they read their contacts in the state file, and find their peers themselves
	}
	if _, err := n.inform(ctx, ids); err != nil {
		return err
	}
	var peers []int
	for _, id := range ids {
		peers = append(peers, n.state.PeerIDs(id)...)
	}
	_, _ = n.inform(ctx, peers) // the next change tries again
	return nil
}
