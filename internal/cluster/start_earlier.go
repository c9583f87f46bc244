package cluster

import (
	"context"
	"errors"
	"io/fs"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
)

// An earlierNetwork is what a new network finds in the directory of its name.
type earlierNetwork struct {
	network     *Network // nil if no earlier network has the name
	mayHoldData bool     // the network is durable, and its journals may have messages or keys
	keptFiles   []string // the files that stay in the directory until the new network runs
}

// beginReplacing removes the files of an earlier network of the same name. If that network was durable, the files for
// resuming it stay until commitReplacing.
func (n *Network) beginReplacing(ctx context.Context) (earlierNetwork, error) {
	network, err := n.stateDir.read(n.record.Network)
	wasDurable := err == nil && network.record.Durable
	earlier := earlierNetwork{
		network:     network,
		mayHoldData: wasDurable && network.dataStatus(ctx) != record.DataNone,
		keptFiles:   []string{statedir.KeyFile, statedir.HostsFile}, // both files belong to the new network
	}
	if earlier.mayHoldData {
		if err := n.dir.PrepareSetAside(&network.record); err != nil {
			return earlier, err
		}
	}

	if wasDurable {
		earlier.keptFiles = append(earlier.keptFiles, network.record.JournalsName(), network.record.DataName(),
			statedir.RecordFile, statedir.BackupFile)
	}
	if n.record.NodeSettings().Signed || wasDurable {
		earlier.keptFiles = append(earlier.keptFiles, statedir.SigningSecretFile)
	}
	return earlier, n.dir.Empty(earlier.keptFiles...)
}

// cancelReplacing removes the files of a new network that has failed to start.
func (n *Network) cancelReplacing(earlier earlierNetwork) error {
	n.removeRemoteJournals()
	return n.dir.Empty(earlier.keptFiles...)
}

// commitReplacing sets the earlier network aside if it holds data, and otherwise removes what is left of it.
func (n *Network) commitReplacing(ctx context.Context, earlier earlierNetwork) {
	if earlier.mayHoldData {
		n.finishReplacingOrWarn(ctx)
		return
	}

	n.removeEarlierFiles()
	if earlier.network != nil {
		earlier.network.removeRemoteJournals()
	}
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
