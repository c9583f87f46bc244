package cluster

import (
	"context"
	"errors"
	"io/fs"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/nomad"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
)

// replaceEarlier starts a network in the directory of an earlier network of the same name. It removes the earlier
// network's files, calls launchNew, and closes the launch. If the earlier network was durable, the files for resuming
// it stay until launchNew has succeeded, and are then set aside if they hold data.
func (n *Network) replaceEarlier(ctx context.Context, o StartOptions, l *launch, job *nomad.PendingJob) error {
	earlier, err := n.stateDir.read(n.record.Network)
	wasDurable := err == nil && earlier.record.Durable
	mayHoldData := wasDurable && earlier.dataStatus(ctx) != record.DataNone
	if mayHoldData {
		if err := n.dir.PrepareSetAside(&earlier.record); err != nil {
			return l.close(err)
		}
	}

	kept := []string{statedir.KeyFile, statedir.HostsFile} // these files belong to the new network already
	if wasDurable {
		kept = append(kept, earlier.record.JournalsName(), earlier.record.DataName(), statedir.RecordFile,
			statedir.BackupFile)
	}
	if n.record.NodeSettings().Signed || wasDurable {
		kept = append(kept, statedir.SigningSecretFile)
	}
	if err := n.dir.Empty(kept...); err != nil {
		return l.close(err)
	}

	launchErr := n.launchNew(ctx, o, l, job)
	if err := l.close(launchErr); err != nil {
		n.removeRemoteJournals()
		return errors.Join(err, n.dir.Empty(kept...))
	}

	if mayHoldData {
		n.finishReplacingOrWarn(ctx)
		return nil
	}

	n.removeEarlierFiles()
	if earlier != nil {
		earlier.removeRemoteJournals()
	}
	return nil
}

// removeEarlierFiles removes the journals and the training data of earlier networks of the same name.
func (n *Network) removeEarlierFiles() {
	n.dir.RemoveOtherJournals(&n.record)
	n.dir.RemoveOtherData(&n.record)
}

// checkNameFree fails if a network of that name is running, or has died with messages on the disk.
func (d StateDir) checkNameFree(ctx context.Context, network string) error {
	n, err := d.read(network)
	if errors.Is(err, fs.ErrNotExist) {
		return d.release(ctx, network) // a killed start may have left something on other hosts
	}
	if err != nil {
		return nameTaken(err)
	}

	if n.isFromBackup && !n.anyAlive() {
		return problem.Newf(problem.Busy, "the state file of durable network %q is damaged", network).
			WithHint("a resume reads the backup of that file").WithCommand(resumeCommand())
	}
	if n.isDurableAndDead() {
		return problem.Newf(problem.Busy, "durable network %q has died, and was neither resumed nor stopped", network).
			WithCommand(resumeCommand(), StopCommand("to start a new one, stop it first", network))
	}

	if err := n.ensureEnded(ctx); err != nil {
		return err
	}
	return n.finishReplacing(ctx) // its own start may have been killed
}

// ensureEnded makes sure that nothing is left of the network. If a stop was interrupted, it finishes the stop. If the
// network is still running, it fails. Otherwise it releases the hosts that the network still holds.
func (n *Network) ensureEnded(ctx context.Context) error {
	if n.record.Stopping && !n.record.HasEnded() {
		return n.endNodes(ctx)
	}

	network := n.record.Network
	if live := n.countAlive(); live > 0 {
		return problem.Newf(problem.Busy, "network %q is already running, with %s", network, text.Count(live, "node")).
			WithHint("to start a second network, use -N NAME --ports-origin 0").
			WithCommand(StopCommand("to stop the running one", network))
	}
	return n.stateDir.release(ctx, network)
}

// nameTaken turns an ElsewhereError into the error of a start under a name that is in use. It returns other errors
// unchanged.
func nameTaken(err error) error {
	if away, ok := errors.AsType[*statedir.ElsewhereError](err); ok {
		return &problem.Error{Kind: problem.Busy, Err: away}
	}
	return err
}
