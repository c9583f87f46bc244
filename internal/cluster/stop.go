package cluster

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"gossip/internal/client"
	"gossip/internal/parallel"
	"gossip/internal/problem"
	"gossip/internal/proc"
	"gossip/internal/wire"
)

// drainGrace is how long a node may take to hand on what it accepted and to exit. It gives up by itself after
// two seconds.
const drainGrace = 4 * time.Second

// Stop stops the network: every node sends what is under way and exits, or is ended by signals. Without an
// error no process is left. The logs stay until the next start. It is no error if the network was stopped
// already.
func (n *Network) Stop(ctx context.Context) error {
	lock, err := n.dir.lock(ctx, n.state.Network, stopLockWait)
	if err != nil {
		return err
	}
	defer lock.Close()
	s, err := n.dir.readState(n.state.Network)
	if errors.Is(err, fs.ErrNotExist) {
		n.dir.removeUnused(n.state.Network)
		return nil
	}
	if err != nil {
		return err
	}
	if (!s.ended() || s.Durable && s.Died) && s.StartID == n.state.StartID {
		if err := n.dir.endNodes(ctx, s); err != nil {
			return err
		}
		n.state = *s
	}
	n.lifeline.close()
	return nil
}

// Stop stops a network by its name. That includes one whose stop was interrupted, one on other hosts that has
// died, and a durable one that has died: a new network may replace that only afterwards.
func (d StateDir) Stop(ctx context.Context, network string) error {
	if s, err := d.readState(network); err == nil {
		interrupted := s.Stopping && !s.ended()
		if interrupted || !s.ended() && len(s.Hosts) > 0 || s.Durable && s.summary().Condition == Died {
			return (&Network{dir: d, state: *s}).Stop(ctx)
		}
	}
	held := d.holdsHosts(network)
	n, err := d.Open(network)
	if held && errors.Is(err, problem.NotRunning) && !d.holdsHosts(network) {
		return nil // Open has released what a failed start had left
	}
	if err != nil {
		return err
	}
	return n.Stop(ctx)
}

// StopAll stops every running network, also after a failure, and returns their names; nil if they cannot
// be listed. It skips those of other machines and containers.
func (d StateDir) StopAll(ctx context.Context) (stopped []string, err error) {
	names, err := d.names()
	if err != nil {
		return nil, err
	}
	stopped = []string{}
	var failures []error
	for _, name := range names {
		var network *Network
		if d.holdsHosts(name) {
			err = d.Stop(ctx, name)
		} else if network, err = d.Open(name); err == nil {
			err = network.Stop(ctx)
		} else if errors.Is(err, problem.NotRunning) {
			continue // if it has died, Open has recorded that
		}
		if away, isElsewhere := errors.AsType[*elsewhereError](err); isElsewhere {
			if d.Warn != nil {
				d.Warn(fmt.Sprintf("network %q was not stopped: %s", name, away.where))
			}
			continue
		}
		if err != nil {
			failures = append(failures, fmt.Errorf("network %q: %w", name, err))
			continue
		}
		stopped = append(stopped, name)
	}
	return stopped, errors.Join(failures...)
}

// endNodes ends every living node, and records that the network has ended. It works on a full disk, too;
// afterwards the network may count as one that died.
func (d StateDir) endNodes(ctx context.Context, s *State) error {
	s.Stopping, s.Died = true, false
	_ = d.writeState(s)
	var err error
	if len(s.Hosts) > 0 {
		err = d.release(ctx, s.Network)
	} else if s.sameBoot() {
		err = s.endLocal(ctx, s.Nodes, true)
	}
	if err != nil && ctx.Err() != nil {
		return problem.Wrap(context.Cause(ctx), "stop network %q: not all nodes have exited", s.Network)
	}
	if err == nil {
		_ = d.markEnded(s)
	}
	return err
}

// endLocal ends nodes on this machine, all at once. See endProcess.
func (s *State) endLocal(ctx context.Context, nodes []NodeState, whole bool) error {
	return errors.Join(parallel.Each(nodes, func(node NodeState) error {
		_, err := s.endNode(ctx, node, whole)
		return err
	})...)
}

// endNode connects to a node, and calls endProcess.
func (s *State) endNode(ctx context.Context, node NodeState, whole bool) (messagesLost bool, _ error) {
	c, err := s.dial(ctx, node)
	if err == nil {
		defer c.Close()
	}
	return s.endProcess(ctx, node, c, whole)
}

// endProcess ends the process of a node and waits for that. It sends a request before any signal, unless c is
// nil. Unless the whole network ends, the node hands on what it accepted, and messagesLost is true if no peer
// took it.
func (s *State) endProcess(ctx context.Context, node NodeState, c *client.Client, whole bool) (
	messagesLost bool, err error) {
	var o proc.EndOptions
	if c != nil {
		o.HasIdentifiedItself, o.Grace = c.Identity().PID == node.PID, drainGrace
		o.Request = func(ctx context.Context) bool {
			reply, err := c.Stop(ctx, wire.StopRequest{StartID: s.StartID, WholeNetwork: whole})
			messagesLost = err == nil && !reply.HandedOn
			return err == nil
		}
	}
	err = processOf(node).End(ctx, o)
	return messagesLost, err
}
