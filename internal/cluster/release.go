package cluster

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"strings"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/slice"
	"gossip/internal/cluster/statedir"
)

// holdsUnusedHosts reports whether a network that does not run waits for stop-network to release its hosts.
func (d StateDir) holdsUnusedHosts(network string) bool {
	return d.dirOf(network).HoldsHosts() && !d.dirOf(network).IsLocked()
}

// release ends all that a network has on other machines, and copies its logs. The caller holds the lock.
func (d StateDir) release(ctx context.Context, network string) error {
	dir := d.dirOf(network)
	hosts, err := dir.ReadHosts()
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = d.newNetwork(hosts).releaseHosts(ctx)
	}
	if err != nil {
		return releaseError(dir, hosts.Job != nil, err)
	}
	return dir.ForgetHosts()
}

func releaseError(dir statedir.NetworkDir, onNomad bool, err error) error {
	network := dir.Network
	retry := "retry with gossip stop-network -N " + network
	if !onNomad {
		return problem.Wrap(err, "network %q may still have processes on other hosts", network).
			WithHint(dir.AbandonHint(retry + "; if the hosts are permanently gone,"))
	}
	return problem.Wrap(err, "network %q may still have its job or its key on Nomad", network).
		WithHint(joinHints(problem.HintOf(err), dir.AbandonHint(
			retry+"; if the job and the key, or the whole cluster, are gone,")))
}

// withLeftovers adds to the error of a start that its hosts could not be released. The result wraps neither
// error, because an interrupted command would print only that it was interrupted.
func withLeftovers(err, left error) error {
	return &problem.Error{Kind: problem.KindOf(err), Text: errors.Join(err, left).Error(),
		Hint: joinHints(problem.HintOf(err), problem.HintOf(left))}
}

// joinHints returns two hints, each of which may be empty, without repeating the first.
func joinHints(first, second string) string {
	if strings.Contains(second, first) {
		return second
	}
	return strings.TrimSpace(first + "\n" + second)
}

func (n *Network) releaseHosts(ctx context.Context) error {
	err := n.readKey()
	if err == nil {
		err = cmp.Or(parallel.Each(n.sliceClients(), func(c *slice.Client) error {
			err := c.KeepOnly(ctx, nil)
			if err == nil {
				_ = c.CopyLogs(ctx, n.dir) // they are not worth a job that stays
			}
			return err
		})...)
	}
	if n.record.Job != nil { // Nomad also ends the slices of silent hosts, when these are back
		return n.removeJob(ctx)
	}
	return err
}

// releaseEnded is release for a network that has ended or never started, unless it is locked.
func (d StateDir) releaseEnded(network string) error {
	if !d.dirOf(network).HoldsHosts() {
		return nil
	}
	lock, err := d.dirOf(network).TryLock()
	if lock == nil {
		return err
	}
	defer lock.Close()
	if n, err := d.read(network); err == nil && !n.record.HasEnded() && !n.record.Stopping {
		return nil // it has been started meanwhile
	}
	defer d.dirOf(network).RemoveIfUnused()
	return d.release(context.Background(), network)
}

// removeRemoteJournals deletes the journals of a network that nobody will resume, where its slices run.
func (n *Network) removeRemoteJournals() {
	if n.record.Durable && n.readKey() == nil {
		parallel.Each(n.sliceClients(), func(c *slice.Client) error {
			return c.RemoveJournals(n.record.CreatedNS)
		})
	}
}
