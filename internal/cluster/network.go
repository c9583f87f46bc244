package cluster

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/nomad"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/client"
	"gossip/internal/real/keytls"
)

// A Network is a running network, with its record as it was when the network was opened or last changed.
// Several processes may use the same network at once, but a Network is for one goroutine at a time.
type Network struct {
	stateDir StateDir
	dir      statedir.NetworkDir

	record       record.Network
	key          *keytls.Key // nil without TLS
	isFromBackup bool        // the record is from the backup, because the state file is damaged or missing

	lock     *statedir.Lock // the lock of the network, held while this process changes it
	lifeline *host.Lifeline // nil unless the nodes end with this process, see StartOptions
	monitor  *Monitor       // nil unless Monitor was called

	pendingJob *nomad.PendingJob // nil except during a start on Nomad
}

// Record returns a copy of the record. For the peers and topics that the nodes have now, see Current.
func (n *Network) Record() record.Network { return n.record.Clone() }

// LogPath returns where a node writes its log.
func (n *Network) LogPath(id int) string { return n.dir.LogPath(id) }

// ProtocolPanic returns the error of the first node that has ended with a panic in a user's code, or nil.
func (n *Network) ProtocolPanic() error {
	for _, node := range n.record.Nodes {
		if err := host.ProtocolPanic(n.dir, &n.record, node.ID); err != nil {
			return err
		}
	}
	return nil
}

// JournalPath returns where a node of a durable network keeps its messages.
func (n *Network) JournalPath(id int) string { return n.dir.JournalPath(&n.record, id) }

// Open finds a running network. The error is NotRunning if no network of that name runs, and Busy while the network
// is being started. Open finishes what a killed command has left half done.
func (d StateDir) Open(network string) (*Network, error) {
	if err := record.ValidName(network); err != nil {
		return nil, err
	}

	dir := d.dirOf(network)
	busy := dir.IsBeingChanged(d.lockWait())
	n, err := d.read(network)
	if errors.Is(err, fs.ErrNotExist) {
		if busy {
			return nil, dir.LockedError() // it is being started
		}
		releaseErr := d.releaseEnded(network) // a killed start may have left something on other hosts
		return nil, cmp.Or[error](releaseErr, notRunning("no network named %q is running", network))
	}
	if _, isElsewhere := errors.AsType[*statedir.ElsewhereError](err); isElsewhere && busy {
		return nil, dir.LockedError() // it may be being resumed here
	}
	if err != nil {
		return nil, err
	}

	if !busy {
		if err := n.finishInterrupted(); err != nil {
			return nil, err
		}
	}

	if n.anyAlive() {
		return n, nil
	}
	return nil, n.noteEnd()
}

// finishInterrupted completes a stop or a change that an earlier command has left half done, or that a stalled node has
// missed. It returns an error only for the stop of a network on other hosts. It ignores all other failures, because the
// next command tries again.
func (n *Network) finishInterrupted() error {
	found := n.record // the record as it was found; update changes n.record
	needsFinishing := found.Stopping || (found.Changing && n.allReachable()) || n.canSendPending()
	if !needsFinishing || !n.anyAlive() || n.dir.IsLocked() {
		return nil
	}

	err := n.update(context.Background(), func() error { return nil }) // update completes what was interrupted
	if found.Stopping && len(found.Hosts) > 0 {
		return err
	}
	return nil
}

// canSendPending reports whether a node that has missed a change replies again. It needs no lock, so a node that still
// hangs delays no other command.
func (n *Network) canSendPending() bool {
	if !statedir.CanBeRunning(&n.record) {
		return false
	}

	var ids []int
	for _, node := range n.record.Nodes {
		hasMissedChange := node.Pending != (record.Pending{}) || node.PendingTags != ""
		if hasMissedChange && n.shouldReply(node.ID) {
			ids = append(ids, node.ID)
		}
	}

	infos, _ := n.snapshots(context.Background(), ids)
	return slices.ContainsFunc(infos, func(info NodeInfo) bool { return info.State == NodeRunning })
}

// noteEnd records the end of a network that has no processes left, and releases its hosts. It returns the error that
// says why the network does not run.
func (n *Network) noteEnd() error {
	name := n.record.Network
	if n.record.WasStopped() {
		return cmp.Or[error](n.stateDir.releaseEnded(name), n.endedError("was stopped"))
	}

	died := n.endedError("is not running: its processes have exited, although it was not stopped")
	if len(n.record.Hosts) > 0 {
		// The end is not recorded, because it is not certain. A slice counts as ended if its host refuses connections,
		// but a firewall can also refuse connections to a slice that still runs.
		return died.WithCommand(StopCommand("to release its hosts", name))
	}
	n.stateDir.markDied(name)
	return cmp.Or[error](n.stateDir.releaseEnded(name), died)
}

// endedError returns the NotRunning error for this network. how completes the sentence that begins with its name.
func (n *Network) endedError(how string) *problem.Error {
	if n.record.Durable {
		return problem.Newf(problem.NotRunning, "network %q %s", n.record.Network, how).WithCommand(resumeCommand())
	}
	return notRunning("network %q %s", n.record.Network, how)
}

func notRunning(format string, args ...any) *problem.Error {
	return problem.Newf(problem.NotRunning, format, args...).Offer("to start it", "start-network")
}

// Reload opens the network again with its current record. If the network was stopped or is being stopped, the error is
// NotRunning, even if a new network of that name runs. No other error means that the network has ended.
func (n *Network) Reload() (*Network, error) {
	now, err := n.stateDir.Open(n.record.Network)
	if err == nil && (now.record.Stopping || now.record.StartID != n.record.StartID) {
		return nil, n.endedError("was stopped while this command was running")
	}
	return now, err
}

// CheckRunning returns the NotRunning error of Reload, or nil. A wait that has lost nodes calls it before it reports a
// result. A stop is recorded before it ends any node, so this check sees each stop that has ended one of them.
func (n *Network) CheckRunning() error {
	if _, err := n.Reload(); errors.Is(err, problem.NotRunning) {
		return err
	}
	return nil
}

// HasEnded reports whether the network has ended. Call it after Reload has failed, and pass that failure as openErr.
// If the network has died without being stopped, HasEnded also returns openErr; otherwise err is nil.
//
// A network counts as running while a command is changing it, because its last node may be restarting.
func (n *Network) HasEnded(openErr error) (ended bool, err error) {
	if n.dir.IsLocked() {
		return false, nil
	}

	now, err := n.stateDir.read(n.record.Network)
	if errors.Is(err, fs.ErrNotExist) {
		return true, nil
	}
	if err != nil {
		now = n // a state file that cannot be read proves nothing, so the known processes decide
	}

	wasReplaced := now.record.StartID != n.record.StartID
	if wasReplaced || now.record.WasStopped() {
		return true, nil
	}

	if now.anyAlive() {
		return false, nil
	}
	return true, openErr
}

// IsBeingChanged reports whether a command is changing the network now.
func (n *Network) IsBeingChanged() bool { return n.dir.IsLocked() }

// Dial connects to a node, and checks that the process that answers is the recorded node.
func (n *Network) Dial(ctx context.Context, id int) (*client.Client, error) {
	node, err := n.record.Node(id)
	if err != nil {
		return nil, err
	}
	return n.dial(ctx, node)
}

// CheckNode returns an error if the network has no such node. The hint of the error lists the existing nodes.
func (n *Network) CheckNode(id int) error {
	_, err := n.record.Node(id)
	return err
}

// Alive reports whether the recorded process of a node runs. A stalled or unreachable node is alive.
func (n *Network) Alive(id int) bool {
	node, err := n.record.Node(id)
	return err == nil && n.inspect(node).Alive
}

// Unreachable reports whether the host of a node does not reply.
func (n *Network) Unreachable(id int) bool { return n.checkReachable(id) != nil }

// reloadRecord reads the state file again. It fails if the network was stopped since it was opened.
func (n *Network) reloadRecord() error {
	now, err := n.stateDir.read(n.record.Network)
	if errors.Is(err, fs.ErrNotExist) {
		return notRunning("network %q was stopped", n.record.Network)
	}
	if err != nil {
		return err
	}
	if now.record.HasEnded() || now.record.StartID != n.record.StartID {
		return n.endedError("was stopped while this command was running")
	}

	n.record = now.record
	n.key = now.key
	return nil
}
