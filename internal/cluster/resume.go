package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"gossip/internal/journal"
	"gossip/internal/problem"
	"gossip/internal/proc"
)

// ResumeOptions say how a network is brought back.
type ResumeOptions struct {
	StartOptions      // only Network, Open, EndWithParent, ReadyTimeout and Progress count
	MovePorts    bool // PortsOrigin counts, too
	// SetAccess makes Open replace the saved setting, unless the network has TLS. Without it, Open counts only
	// if the nodes could not start otherwise.
	SetAccess bool
}

// Damage is what was wrong with the journal of a node.
type Damage struct {
	Node int    `json:"node"`
	What string `json:"damage"`
}

// Resume starts a durable network again that has died or was stopped, with its nodes, edges, settings and
// messages. Of its faults only the latency and the loss stay. If Resume fails, it can be tried again.
func (d StateDir) Resume(ctx context.Context, o ResumeOptions) (*Network, []Damage, error) {
	lock, err := d.lock(ctx, o.Network, lockWait)
	if err != nil {
		return nil, nil, err
	}
	defer lock.Close()
	s, err := d.readResumable(ctx, o.Network)
	if err != nil {
		return nil, nil, err
	}
	if err := s.prepareResume(o); err != nil {
		return nil, nil, err
	}
	n := &Network{dir: d, lock: lock, state: *s}
	var damaged []Damage
	o.Placement = Placement{} // the hosts are on record
	err = n.startOrUndo(ctx, o.StartOptions, func(l *launch, _ *nomadProcess) error {
		for _, id := range s.ids() {
			if _, exists := l.journals[id]; !exists {
				damaged = append(damaged, Damage{id, "it is missing"})
			}
		}
		linking := readyTimeout(len(s.Nodes), s.costOf(s.ids()).Links)
		o.ReadyTimeout = cmp.Or(o.ReadyTimeout, linking+l.readingTime())
		return l.close(n.launchAll(ctx, o.StartOptions, l, nil))
	})
	if err != nil {
		return nil, nil, err
	}
	infos, _ := n.state.snapshots(context.WithoutCancel(ctx), s.ids()) // only ctx could fail it
	for _, info := range infos {
		if info.Status.Damage != "" {
			damaged = append(damaged, Damage{info.ID, info.Status.Damage})
		}
	}
	return n, damaged, nil
}

func (d StateDir) readResumable(ctx context.Context, network string) (*State, error) {
	s, err := d.readState(network)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		d.removeUnused(network)
		return nil, &problem.Error{Kind: problem.NotRunning,
			Text: fmt.Sprintf("there is no network %q to resume", network), Hint: "gossip list-networks"}
	case err != nil:
		return nil, nameTaken(err)
	}
	if err := d.ensureEnded(ctx, s); err != nil {
		return nil, problem.WithHint(err, "gossip restart-node restarts single nodes; to resume the whole "+
			"network, first run gossip stop-network -N "+network)
	}
	if !s.Durable {
		return nil, &problem.Error{Kind: problem.NotRunning,
			Text: fmt.Sprintf("network %q cannot be resumed: it was started without --durable", network),
			Hint: "gossip start-network --durable -N " + network}
	}
	if err := s.checkPeers(); err != nil {
		return nil, problem.Wrap(err, "network %q cannot be resumed", network).
			WithHint(d.abandonHint(network, "correct the peers in "+d.statePath(network)+", or"))
	}
	return s, nil
}

// prepareResume makes the state that of a network whose processes are yet to be started.
func (s *State) prepareResume(o ResumeOptions) error {
	s.EndedNS, s.Died, s.Stopping, s.Resumed = 0, false, false, true
	s.Forgotten = false
	s.Faults = slices.DeleteFunc(s.Faults, func(f Fault) bool { return f.Kind != 0 })
	if s.BootID != proc.BootID() {
		s.BootNS = 0
	}
	for i := range s.Nodes {
		if s.Nodes[i].PID = 0; o.MovePorts {
			s.Nodes[i].Addr = ""
		}
	}
	if o.SetAccess && s.KeyFile == "" || s.checkCallers() != nil {
		s.setOpen(o.Open)
	}
	if !o.MovePorts {
		return nil
	}
	s.PortsOrigin = o.PortsOrigin
	return checkPorts(o.PortsOrigin, s.NextID-1)
}

// readingTime is how long the new processes may take to read their journals. With small keys, one core needs a
// fifth of it.
func (l *launch) readingTime() time.Duration {
	var size int64
	for _, bytes := range l.journals {
		size += bytes
	}
	return time.Duration(size>>20) * 400 * time.Millisecond
}

// JournalPath returns where a node of a durable network keeps its messages.
func (n *Network) JournalPath(id int) string {
	return journal.Path(n.dir.journalDir(&n.state), id)
}

func (d StateDir) journalDir(s *State) string {
	return filepath.Join(d.networkDir(s.Network), s.journalsName())
}

// journalDirs returns the names of the directories with journals, also of earlier networks of that name.
func (d StateDir) journalDirs(network string) []string {
	names, _ := fs.Glob(os.DirFS(d.networkDir(network)), "journals-*") // the pattern is right
	return names
}

// removeOtherJournals removes what an earlier durable network of the same name has left.
func (d StateDir) removeOtherJournals(s *State) {
	if !s.Durable {
		_ = os.Remove(filepath.Join(d.networkDir(s.Network), backupFile))
	}
	for _, name := range d.journalDirs(s.Network) {
		if name != s.journalsName() {
			_ = os.RemoveAll(filepath.Join(d.networkDir(s.Network), name)) // or the next start does
		}
	}
}

// journalsName names the directory of the journals. A later network of the same name has another one.
func (s *State) journalsName() string { return fmt.Sprint("journals-", s.CreatedNS) }

func resumeHint(network string) string {
	return "gossip start-network --resume -N " + network + " resumes it"
}
