package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"gossip/internal/parallel"
	"gossip/internal/problem"
	"gossip/internal/wire"
)

// hostsFile exists while a network holds something on other machines: a job, or nodes that outlive this
// process. It is written first, so that the next command can release what a killed one has left.
const hostsFile = "hosts.json"

func (d StateDir) hostsPath(network string) string {
	return filepath.Join(d.networkDir(network), hostsFile)
}

func (d StateDir) holdsHosts(network string) bool {
	_, err := os.Stat(d.hostsPath(network))
	return err == nil
}

// holdsUnusedHosts reports whether a network that does not run waits for stop-network to release its hosts.
func (d StateDir) holdsUnusedHosts(network string) bool {
	return d.holdsHosts(network) && !d.locked(network)
}

func (d StateDir) recordHosts(s *State) error {
	hosts := State{Network: s.Network, StartID: s.StartID, KeyFile: s.KeyFile, Hosts: s.Hosts, Job: s.Job}
	return stateFailed(replaceFile(d.hostsPath(s.Network), wire.AppendJSON(nil, hosts)),
		"record the hosts of network %q", s.Network)
}

// release ends all that a network has on other machines, and copies its logs. The caller holds the lock.
func (d StateDir) release(ctx context.Context, network string) error {
	data, err := os.ReadFile(d.hostsPath(network))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var s State
	if err = cmp.Or(err, json.Unmarshal(data, &s)); err == nil {
		err = d.releaseHosts(ctx, &s)
	}
	if err != nil {
		return d.releaseError(network, s.Job != nil, err)
	}
	return stateFailed(os.Remove(d.hostsPath(network)), "remove the host list of network %q", network)
}

func (d StateDir) releaseError(network string, onNomad bool, err error) error {
	retry := "retry with gossip stop-network -N " + network
	if !onNomad {
		return problem.Wrap(err, "network %q may still have processes on other hosts", network).
			WithHint(d.abandonHint(network, retry+"; if the hosts are permanently gone,"))
	}
	return problem.Wrap(err, "network %q may still have its job or its key on Nomad", network).
		WithHint(joinHints(problem.HintOf(err), d.abandonHint(network,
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

func (d StateDir) releaseHosts(ctx context.Context, s *State) error {
	err := s.readKey()
	if err == nil {
		err = cmp.Or(parallel.Each(s.remotes(), func(r *remote) error {
			err := r.keepOnly(ctx, nil)
			if err == nil {
				_ = d.copyLogs(ctx, r) // they are not worth a job that stays
			}
			return err
		})...)
	}
	if s.Job != nil { // Nomad also ends the slices of silent hosts, when these are back
		return d.removeJob(ctx, s)
	}
	return err
}

// releaseEnded is release for a network that has ended or never started, unless it is locked.
func (d StateDir) releaseEnded(network string) error {
	if !d.holdsHosts(network) {
		return nil
	}
	lock, err := d.tryLock(network)
	if lock == nil {
		return err
	}
	defer lock.Close()
	if s, err := d.readState(network); err == nil && !s.ended() && !s.Stopping {
		return nil // it has been started meanwhile
	}
	defer d.removeUnused(network)
	return d.release(context.Background(), network)
}

// removeRemoteJournals deletes the journals of a network that nobody will resume, where its slices run.
func (s *State) removeRemoteJournals() {
	if s.Durable && s.readKey() == nil {
		parallel.Each(s.remotes(), func(r *remote) error {
			q := request{Verb: verbRemoveJournals, CreatedNS: s.CreatedNS}
			_, err := r.change(context.Background(), q)
			return err
		})
	}
}
