package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strconv"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/real/proc"
)

// ResumeOptions say how a network is brought back.
type ResumeOptions struct {
	StartOptions // only Network, Open, EndWithParent, ReadyTimeout and Progress are used

	// MovePorts moves the nodes to the ports that PortsOrigin selects. Without it, they keep their ports. With a
	// PortsOrigin of 0, they move only if one of their ports cannot be bound.
	MovePorts bool

	// SetAccess says that the user has chosen a value for Open, which then replaces the saved setting. A network with
	// TLS beyond loopback keeps its setting in any case.
	//
	// Without SetAccess, the saved setting normally stays. Open replaces it only if that setting relies on the kernel
	// to identify callers, and this kernel cannot identify them.
	SetAccess bool

	// Adjust, unless nil, is called with the saved record before any node starts. It may change the settings of the
	// nodes, or refuse the resume with an error.
	Adjust func(saved *record.Network) error
}

// Damage is what was wrong with the journal of a node.
type Damage struct {
	Node int    `json:"node"`
	What string `json:"damage"`
}

// Resume restarts a durable network that has died or was stopped, with its nodes, edges, settings and messages. Its
// link settings, such as latency and loss, stay; all other faults end. If Resume fails, it can be tried again.
func (d StateDir) Resume(ctx context.Context, o ResumeOptions) (*Network, []Damage, error) {
	d.finishKilledStart(ctx, o.Network)

	lock, err := d.dirOf(o.Network).Lock(ctx, d.lockWait())
	if err != nil {
		return nil, nil, err
	}
	defer lock.Close()

	n, err := d.readResumable(ctx, o.Network)
	if err != nil {
		return nil, nil, err
	}
	if err := n.adoptSaved(); err != nil {
		return nil, nil, err
	}
	if o.Adjust != nil {
		if err := o.Adjust(&n.record); err != nil {
			return nil, nil, err
		}
	}
	if err := n.prepareResume(o); err != nil {
		return nil, nil, err
	}
	n.lock = lock

	var damaged []Damage
	o.Placement = Placement{} // the hosts are on record
	o.movesIfTaken = o.MovePorts && o.PortsOrigin == 0
	err = n.startOrUndo(ctx, o.StartOptions, func(l *launch) error {
		for _, id := range n.record.IDs() {
			if _, exists := l.journals[id]; !exists {
				damaged = append(damaged, Damage{Node: id, What: "it is missing"})
			}
		}

		cost := host.CostOf(&n.record, n.record.IDs())
		linkingTime := readyTimeout(len(n.record.Nodes), cost.Links)
		o.ReadyTimeout = cmp.Or(o.ReadyTimeout, linkingTime+l.readingTime())
		return l.close(n.launchAll(ctx, o.StartOptions, l))
	})
	if err != nil {
		return nil, nil, err
	}

	if slices.ContainsFunc(n.record.Nodes, func(node record.Node) bool { return node.PendingTags != "" }) {
		_, _ = n.sendPendingTags(ctx, n.record.IDs())
		_ = n.saveRecord(n.record) // after a failure, the tags stay pending, and the next command sends them again
	}

	infos, _ := n.snapshots(context.WithoutCancel(ctx), n.record.IDs()) // fails only if its context ends
	for _, info := range infos {
		if info.Status.Damage != "" {
			damaged = append(damaged, Damage{Node: info.ID, What: info.Status.Damage})
		}
	}
	return n, damaged, nil
}

// MayHaveSaved reports whether a durable network may be saved under a name, or was set aside from it. A record that
// cannot be used counts too, and so does a network that a killed start has yet to set aside. It changes nothing.
func (d StateDir) MayHaveSaved(network string) bool {
	n, err := d.read(network)
	isUnusable := err != nil && !errors.Is(err, fs.ErrNotExist)
	isDurable := err == nil && n.record.Durable
	hasDisplaced := err == nil && n.dir.Displaced(&n.record) != nil
	return isUnusable || isDurable || hasDisplaced || len(d.SetAsideFrom(network)) > 0
}

// readResumable reads a network, and fails unless it is durable, has ended, and has valid peers.
func (d StateDir) readResumable(ctx context.Context, network string) (*Network, error) {
	n, err := d.read(network)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		d.dirOf(network).RemoveIfUnused()
		reason := fmt.Sprintf("there is no network %q to resume", network)
		return nil, d.nothingToResume(network, reason, problem.NewCommand("to list the networks", "list-networks"))
	case err != nil:
		return nil, nameTaken(err)
	}

	if err := n.ensureEnded(ctx); err != nil {
		return nil, problem.WithHint(err, "restart-node restarts single nodes").
			WithCommand(StopCommand("to resume the whole network, stop it first", network))
	}
	if !n.record.Durable {
		reason := fmt.Sprintf("network %q cannot be resumed: it was started without --durable", network)
		start := problem.NewCommand("to start one that can", "start-network", "--durable")
		return nil, d.nothingToResume(network, reason, start)
	}
	if err := n.record.CheckPeers(); err != nil {
		return nil, problem.Wrap(err, "network %q cannot be resumed", network).
			WithHint(n.dir.AbandonHint("correct the peers in " + n.dir.RecordPath() + ", or"))
	}
	return n, nil
}

// nothingToResume returns the error for a name without a durable network. If networks were set aside from that name,
// the error names them, and their commands replace the given one.
func (d StateDir) nothingToResume(network, reason string, otherwise problem.Command) error {
	aside := d.SetAsideFrom(network)
	if len(aside) == 0 {
		return problem.Newf(problem.NotRunning, "%s", reason).WithCommand(otherwise)
	}

	var quoted []string
	var commands []problem.Command
	for _, name := range aside {
		quoted = append(quoted, strconv.Quote(name))
		commands = append(commands, resumeAsideCommand("to resume the data", name))
	}
	return problem.Newf(problem.NotRunning, "%s; its earlier data was set aside as %s", reason, text.And(quoted)).
		WithHint("to start an empty network instead, replace --resume with --durable").WithCommand(commands...)
}

// adoptSaved copies the peers and topics that the nodes of an ended network have saved into the state file. The new
// processes replace the saved files, so the state file must have their content even if the resume fails.
func (n *Network) adoptSaved() error {
	if len(n.record.Hosts) > 0 { // the slices need the key, which is not read with the record of an ended network
		if err := n.readKey(); err != nil {
			return err
		}
	}

	reports, failures := n.savedReports(n.record.IDs())
	for _, failure := range failures {
		n.stateDir.warnf("%s; that node may lack the latest changes of its peers and subscriptions", failure)
	}

	next := n.record.Clone()
	next.Adopt(reports)
	if slices.Equal(next.Nodes, n.record.Nodes) {
		return nil
	}
	return n.saveRecord(next)
}

// prepareResume resets the record so that it describes a network whose processes have yet to be started.
func (n *Network) prepareResume(o ResumeOptions) error {
	rec := &n.record
	rec.EndedNS = 0
	rec.Died = false
	rec.Stopping = false
	rec.Forgotten = false
	rec.SetAsideFrom = ""
	rec.SliceData = ""
	rec.Resumed = true

	rec.ReplaceFaults(func(f record.Fault) bool { return !f.OutlastsStop() }, nil, time.Now())
	if rec.BootID != proc.BootID() {
		rec.BootNS = 0 // the machine was restarted, so the launch has to find its boot time again
	}
	for i := range rec.Nodes {
		rec.Nodes[i].PID = 0
	}
	n.resumeAccess(o)

	if !o.MovePorts {
		return nil
	}
	rec.AnyPorts = o.PortsOrigin == 0
	if !rec.AnyPorts {
		n.movePorts(o.PortsOrigin)
	}
	return host.CheckPorts(o.PortsOrigin, rec.NextID-1)
}

// movePorts makes the next launch give each node the port origin + ID. An origin of 0 finds free ports.
func (n *Network) movePorts(origin int) {
	n.record.PortsOrigin = origin
	for i := range n.record.Nodes {
		n.record.Nodes[i].Addr = ""
	}
}
