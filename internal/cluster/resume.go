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
)

// ResumeOptions say how a network is brought back.
type ResumeOptions struct {
	StartOptions      // only Network, EndWithParent, ReadyTimeout and Progress count
	MovePorts    bool // PortsOrigin counts, too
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
	bound, err := s.bindAgain(ctx, o)
	defer bound.close()
	if err != nil {
		return nil, nil, err
	}
	s.EndedNS, s.Died, s.Stopping, s.Resumed = 0, false, false, true
	s.Faults = slices.DeleteFunc(s.Faults, func(f Fault) bool { return f.Kind != 0 })
	if s.BootID != bootID() {
		s.BootNS = 0
	}
	n := &Network{dir: d, lock: lock, state: *s, endWithParent: o.EndWithParent}
	var damaged []Damage
	var linkEnds int
	var reading time.Duration // of all journals: one core needs a twentieth of this
	for i, node := range s.Nodes {
		n.state.Nodes[i].PID, n.state.Nodes[i].Addr = 0, bound[i].addr
		linkEnds += len(s.Peers(node.ID))
		if info, err := os.Stat(n.JournalPath(node.ID)); err == nil {
			reading += time.Duration(info.Size()>>20) * 200 * time.Millisecond
		} else {
			damaged = append(damaged, Damage{node.ID, "it is missing"})
		}
	}
	o.ReadyTimeout = cmp.Or(o.ReadyTimeout, readyTimeout(len(s.Nodes), linkEnds/2)+reading)
	if err := n.launchAll(ctx, o.StartOptions, bound); err != nil {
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
		return nil, err
	}
	if err := d.ensureEnded(ctx, s); err != nil {
		return nil, problem.WithHint(err, "gossip restart-node brings single nodes back; "+
			"to resume all, first gossip stop-network -N "+network)
	}
	if !s.Durable {
		return nil, &problem.Error{Kind: problem.NotRunning,
			Text: fmt.Sprintf("network %q cannot be resumed: it was started without --durable", network),
			Hint: "gossip start-network --durable -N " + network}
	}
	if err := s.checkPeers(); err != nil {
		return nil, problem.Wrap(err, "network %q cannot be resumed", network)
	}
	return s, nil
}

// bindAgain binds the ports of all nodes. The caller closes them, also after an error.
func (s *State) bindAgain(ctx context.Context, o ResumeOptions) (bound ports, err error) {
	if o.MovePorts {
		if err = checkPorts(o.PortsOrigin, s.NextID-1); err == nil {
			bound, s.PortsOrigin, err = bindPorts(ctx, s.Host, o.PortsOrigin, s.ids(), s.HasMembership())
		}
		return bound, err
	}
	for _, node := range s.Nodes {
		p, err := s.bindNode(ctx, node.Addr, node.ID)
		if err != nil {
			return bound, err
		}
		bound = append(bound, p)
	}
	return bound, nil
}

// JournalPath returns where a node of a durable network keeps its messages.
func (n *Network) JournalPath(id int) string {
	return journal.Path(n.journalDir(), id)
}

func (n *Network) journalDir() string {
	return filepath.Join(n.dir.networkDir(n.state.Network), n.state.journalsName())
}

// journalsName names the directory of the journals. A later network of the same name has another one.
func (s *State) journalsName() string { return fmt.Sprint("journals-", s.CreatedNS) }

func resumeHint(network string) string {
	return "gossip start-network --resume -N " + network + " brings it back"
}
