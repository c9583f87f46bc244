package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/model/link"
	"gossip/topology"
)

const (
	rollingNodes    = 3      // with few nodes, no peer has time to catch up by chance
	rollingSize     = 10_000 // the length of each text, in bytes
	messagesPerStep = 50
)

// rolling is a network without journals, so only handovers and catch-ups keep its messages.
type rolling struct {
	network      *cluster.Network
	acknowledged int // the number of acknowledged messages
}

// roll restarts all nodes of a new network in turn, and then replaces them in turn. It fails if a message is lost.
func (s *soak) roll(ctx context.Context) (err error) {
	var r rolling
	if r.network, err = s.startRolling(ctx); err != nil {
		return err
	}
	defer func() {
		stopErr := r.network.Stop(context.WithoutCancel(ctx))
		err = errors.Join(err, stopErr)
	}()

	fmt.Printf("\n%d nodes without journals, %d MB, latency %v\n", rollingNodes, s.rollingMB, s.rollingLatency)
	if err := r.publish(ctx, 1, s.rollingMB*1_000_000/rollingSize); err != nil {
		return err
	}
	if err := r.inTurn(ctx, "restarted", r.restart); err != nil {
		return err
	}
	if err := r.inTurn(ctx, "replaced", r.replace); err != nil {
		return err
	}
	return r.check(ctx)
}

func (s *soak) startRolling(ctx context.Context) (*cluster.Network, error) {
	graph, err := topology.Generate(topology.Spec{Kind: topology.Full, N: rollingNodes})
	if err != nil {
		return nil, err
	}
	latency, err := link.ParseLatency(s.rollingLatency.String())
	if err != nil {
		return nil, err
	}

	return s.home.Start(ctx, cluster.StartOptions{
		Network:       "rolling",
		Graph:         graph,
		Protocol:      s.protocol,
		Links:         link.Settings{Latency: latency},
		EndWithParent: true,
	})
}

// inTurn applies a change to each of the original nodes, right after that node has accepted more messages.
func (r *rolling) inTurn(ctx context.Context, done string, change func(context.Context, int) error) error {
	for node := 1; node <= rollingNodes; node++ {
		if err := r.publish(ctx, node, messagesPerStep); err != nil {
			return err
		}

		begin := time.Now()
		if err := change(ctx, node); err != nil {
			return err
		}
		fmt.Printf("  node %d %s in %.1f s\n", node, done, time.Since(begin).Seconds())
	}
	return nil
}

func (r *rolling) restart(ctx context.Context, node int) error {
	_, err := r.network.RestartNode(ctx, node)
	return err
}

func (r *rolling) replace(ctx context.Context, node int) error {
	if _, err := r.network.AddNode(ctx, cluster.AddOptions{Degree: rollingNodes}); err != nil {
		return err
	}
	_, err := r.network.RemoveNode(ctx, node, cluster.RemoveOptions{})
	return err
}

func (r *rolling) publish(ctx context.Context, node, messages int) error {
	c, err := r.network.Dial(ctx, node)
	if err != nil {
		return err
	}
	defer c.Close()

	for range messages {
		if _, err := c.Publish(ctx, strings.Repeat("x", rollingSize), 1); err != nil {
			return err
		}
		r.acknowledged++
	}
	return nil
}

// check waits until every node has all acknowledged messages.
func (r *rolling) check(ctx context.Context) error {
	waiting, cancel := context.WithTimeout(ctx, deliveryTimeout)
	defer cancel()

	for {
		nodes, err := r.network.Nodes(ctx)
		if err != nil {
			return err
		}

		i := slices.IndexFunc(nodes, func(node cluster.NodeInfo) bool { return node.Messages != r.acknowledged })
		if i < 0 {
			fmt.Printf("all new nodes hold all %d messages\n", r.acknowledged)
			return nil
		}
		if !wait.Sleep(waiting, 200*time.Millisecond) {
			return fmt.Errorf("after the rolling changes, node %d holds %d of %d messages",
				nodes[i].ID, nodes[i].Messages, r.acknowledged)
		}
	}
}
