package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/statedir"
)

// Stop stops the network: every node sends its queued packets and exits, or is ended by signals. After a success, no
// process is left. The logs stay until the next start. It is not an error if the network was stopped already.
func (n *Network) Stop(ctx context.Context) error {
	lock, err := n.dir.Lock(ctx, n.stateDir.stopLockWait())
	if err != nil {
		return err
	}
	defer lock.Close()

	current, err := n.stateDir.read(n.record.Network)
	if errors.Is(err, fs.ErrNotExist) {
		n.dir.RemoveIfUnused()
		return nil
	}
	if err != nil {
		return err
	}

	rec := &current.record
	// A durable network that has died needs a stop, too. Until it is stopped, no new network may replace it.
	needsStop := !rec.HasEnded() || (rec.Durable && rec.Died)
	isSameStart := rec.StartID == n.record.StartID
	if needsStop && isSameStart {
		if err := current.endNodes(ctx); err != nil {
			return err
		}
		n.record = current.record
	}

	current.finishReplacingOrWarn(ctx) // its start may have been killed
	n.lifeline.Close()
	return nil
}

// Stop stops a network by its name. It also works for a network whose stop was interrupted, for a network on other
// hosts that has died, and for a durable network that has died. A durable network must be stopped before a new network
// may replace it.
func (d StateDir) Stop(ctx context.Context, network string) error {
	if n, err := d.read(network); err == nil {
		interrupted := n.record.Stopping && !n.record.HasEnded()
		runsOnOtherHosts := !n.record.HasEnded() && len(n.record.Hosts) > 0
		if interrupted || runsOnOtherHosts || n.isDurableAndDead() {
			return n.Stop(ctx)
		}
	}

	// A failed start may still hold hosts. Open releases them, and then reports NotRunning. That counts as a stop.
	heldHostsBefore := d.dirOf(network).HoldsHosts()
	n, err := d.Open(network)
	if heldHostsBefore && errors.Is(err, problem.NotRunning) && !d.dirOf(network).HoldsHosts() {
		return nil
	}
	if err != nil {
		return err
	}
	return n.Stop(ctx)
}

// isDurableAndDead reports whether the network is durable, and all its processes have ended without a stop.
func (n *Network) isDurableAndDead() bool { return n.record.Durable && n.summary().Condition == Died }

// StopAll stops every running network, and continues after a failure. It returns the names of the stopped networks, or
// nil if the networks cannot be listed. It skips the networks of other machines and containers.
func (d StateDir) StopAll(ctx context.Context) (stopped []string, err error) {
	names, err := statedir.Networks(d.Path)
	if err != nil {
		return nil, err
	}

	stopped = []string{}
	var failures []error
	for _, name := range names {
		if d.dirOf(name).HoldsHosts() { // even a network that does not run has to release its hosts
			err = d.Stop(ctx, name)
		} else {
			var network *Network
			network, err = d.Open(name)
			if errors.Is(err, problem.NotRunning) {
				continue // if the network has died, Open has recorded that
			}
			if err == nil {
				err = network.Stop(ctx)
			}
		}

		if away, isElsewhere := errors.AsType[*statedir.ElsewhereError](err); isElsewhere {
			d.warnf("network %q was not stopped: %s", name, away.Where)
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

// endNodes ends every live node, and records that the network has ended. It also works on a full disk, but cannot
// record the stop there, so the network may later be reported as having died.
func (n *Network) endNodes(ctx context.Context) error {
	isFirstAttempt := !n.record.Stopping
	if n.record.Durable && isFirstAttempt && n.record.CheckPeers() == nil {
		// Ask for the peers and topics, because a node may have no file of them, as in releases before 0.4.0.
		n.adopt(ctx, n.record.IDs())
	}

	n.record.Stopping = true
	n.record.Died = false
	_ = n.dir.Write(&n.record)
	if n.record.Job != nil && isFirstAttempt { // a later attempt would wait for slices that have ended already
		n.saveLogsOfJob(ctx)
	}

	var err error
	if len(n.record.Hosts) > 0 {
		err = n.stateDir.release(ctx, n.record.Network)
		n.record.SliceData = n.dataStatus(ctx)
	} else if statedir.CanBeRunning(&n.record) {
		const isWholeNetwork = true
		err = n.local().EndAll(ctx, n.record.Nodes, isWholeNetwork)
	}
	if err != nil {
		if ctx.Err() != nil {
			return problem.Wrap(context.Cause(ctx), "stop network %q: not all nodes have exited", n.record.Network)
		}
		return err
	}

	_ = n.dir.MarkEnded(&n.record)
	return nil
}

// Forget records that a network on another machine has ended, without contacting that machine, and returns the name of
// the machine. It is meant for a machine that was restarted, renamed or removed. Any other network is stopped as by
// Stop.
func (d StateDir) Forget(ctx context.Context, network string) (machine string, _ error) {
	stopErr := d.Stop(ctx, network)
	away, isElsewhere := errors.AsType[*statedir.ElsewhereError](stopErr)
	if !isElsewhere || away.IsAlive {
		return "", stopErr
	}

	lock, err := d.dirOf(network).Lock(ctx, d.stopLockWait())
	if err != nil {
		return "", err
	}
	defer lock.Close()

	// Read the record again, now under the lock.
	_, err = d.dirOf(network).Read()
	away, isElsewhere = errors.AsType[*statedir.ElsewhereError](err)
	if isElsewhere && !away.IsAlive {
		away.Record.Forgotten = true
		return away.Record.Machine.Name, d.dirOf(network).MarkEnded(away.Record)
	}
	return "", cmp.Or(err, d.dirOf(network).LockedError()) // another command has changed the record meanwhile
}
