package cluster

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/slice"
	"gossip/internal/cluster/statedir"
)

// holdsUnusedHosts reports whether a network still holds hosts that stop-network has to release. It is meant for a
// network that does not run.
func (d StateDir) holdsUnusedHosts(network string) bool {
	return d.dirOf(network).HoldsHosts() && !d.dirOf(network).IsLocked()
}

// release ends everything that a network has on other machines, and copies its logs. The caller holds the lock.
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

// releaseError returns the error for hosts that could not be released, with hints on how to retry or give up.
func releaseError(dir statedir.NetworkDir, onNomad bool, err error) error {
	network := dir.Network
	retry := StopCommand("to retry", network)
	if !onNomad {
		return problem.Wrap(err, "network %q may still have processes on other hosts", network).
			WithHint(dir.AbandonHint("if the hosts are permanently gone,")).WithCommand(retry)
	}

	abandon := dir.AbandonHint("if the job and the key, or the whole cluster, are gone,")
	return problem.Wrap(err, "network %q may still have its job or its key on Nomad", network).
		WithHint(joinHints(problem.HintOf(err), abandon)).WithCommand(retry)
}

// withLeftovers combines the error of a failed start with the error from releasing its hosts. The result has their
// texts, but does not wrap them. If it wrapped context.Canceled, the command would print only "interrupted".
func withLeftovers(startErr, releaseErr error) error {
	return &problem.Error{
		Kind: problem.KindOf(startErr),
		Text: errors.Join(startErr, releaseErr).Error(),
		Hint: joinHints(problem.HintOf(startErr), problem.HintOf(releaseErr)),

		Commands: slices.Concat(problem.AdviceOf(startErr).Commands, problem.AdviceOf(releaseErr).Commands),
	}
}

// joinHints joins two hints, either of which may be empty. It leaves out the first if the second contains it.
func joinHints(first, second string) string {
	if strings.Contains(second, first) {
		return second
	}
	return strings.TrimSpace(first + "\n" + second)
}

// releaseHosts ends the nodes on all slices, copies their logs, and removes the Nomad job if there is one.
func (n *Network) releaseHosts(ctx context.Context) error {
	err := n.readKey()
	if err == nil {
		errs := parallel.Each(n.sliceClients(), func(c *slice.Client) error {
			if err := c.KeepOnly(ctx, nil); err != nil {
				return err
			}
			_ = c.CopyLogs(ctx, n.dir) // missing logs are no reason to keep the hosts
			return nil
		})
		err = cmp.Or(errs...)
	}

	if n.record.Job != nil {
		// Ignore err, because removing the job ends all slices anyway. If a host is unreachable, Nomad ends its slice
		// as soon as the host is back.
		return n.removeJob(ctx)
	}
	return err
}

// releaseEnded calls release for a network that has ended or never started. It does nothing if the network is locked.
func (d StateDir) releaseEnded(network string) error {
	if !d.dirOf(network).HoldsHosts() {
		return nil
	}
	lock, err := d.dirOf(network).TryLock()
	if lock == nil { // err is nil if another command holds the lock
		return err
	}
	defer lock.Close()

	n, err := d.read(network)
	wasStartedMeanwhile := err == nil && !n.record.HasEnded() && !n.record.Stopping
	if wasStartedMeanwhile {
		return nil
	}
	defer d.dirOf(network).RemoveIfUnused()
	return d.release(context.Background(), network)
}

// removeRemoteJournals deletes the journals on the other hosts, for a network that nobody will resume.
func (n *Network) removeRemoteJournals() {
	if n.record.Durable && n.readKey() == nil {
		parallel.Each(n.sliceClients(), func(c *slice.Client) error {
			return c.RemoveJournals(n.record.CreatedNS)
		})
	}
}
