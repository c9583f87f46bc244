package host

import (
	"cmp"
	"context"
	"errors"
	"os"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/real/journal"
	"gossip/internal/real/keytls"
	"gossip/internal/real/proc"
)

// Local is the Host for this machine.
type Local struct {
	Dir    statedir.NetworkDir
	Record *record.Network // the current record; Local does not change it
	Key    *keytls.Key     // nil without TLS

	// Only Bind needs the following fields.
	Executable string         // see Program
	Lock       *statedir.Lock // the lock of the network; the new nodes share it until they are recorded
	Lifeline   *Lifeline      // unless nil, the new nodes end when this lifeline is closed
}

// Inspect implements Host.
func (Local) Inspect(node record.Node) Status {
	return Status{Status: statedir.ProcessOf(node).Inspect()}
}

// DiscardStatus implements Host. It does nothing, because Inspect always asks the system.
func (Local) DiscardStatus() {}

// Usage implements Host.
func (l Local) Usage(nodes []record.Node, withMemory bool) map[int]Usage {
	all := make(map[int]Usage)
	for _, node := range nodes {
		if !l.Inspect(node).Alive {
			continue
		}

		used := Usage{CPU: proc.ProcessorTime(node.PID)}
		if withMemory {
			used.PSSBytes = proc.MemoryOf(node.PID)
		}
		all[node.ID] = used
	}
	return all
}

// Signal implements Host.
func (Local) Signal(nodes []record.Node, sig unix.Signal) error {
	errs := parallel.Each(nodes, func(node record.Node) error {
		return statedir.ProcessOf(node).SignalAndWait(sig)
	})
	return cmp.Or(errs...)
}

// SyncJournal implements Host.
func (l Local) SyncJournal(id int) { _ = journal.SyncPath(l.Dir.JournalPath(l.Record, id)) }

// RemoveFiles implements Host.
func (l Local) RemoveFiles(id int) {
	log := l.Dir.LogPath(id)
	for _, path := range []string{log, log + statedir.RotatedSuffix, l.Dir.JournalPath(l.Record, id)} {
		_ = os.RemoveAll(path)
	}
}

// End implements Host.
func (l Local) End(ctx context.Context, node record.Node) (messagesLost bool, _ error) {
	return l.end(ctx, node, false)
}

// EndAll ends nodes in parallel. If they are the whole network, they do not hand their messages to peers.
func (l Local) EndAll(ctx context.Context, nodes []record.Node, isWholeNetwork bool) error {
	errs := parallel.Each(nodes, func(node record.Node) error {
		_, err := l.end(ctx, node, isWholeNetwork)
		return err
	})
	return errors.Join(errs...)
}

func (l Local) end(ctx context.Context, node record.Node, isWholeNetwork bool) (messagesLost bool, _ error) {
	c, err := Dial(ctx, l, l.Record, l.Key, node) // if this fails, c is nil, and endProcess uses only signals
	if err == nil {
		defer c.Close()
	}
	return endProcess(ctx, node, c, wire.StopRequest{StartID: l.Record.StartID, WholeNetwork: isWholeNetwork})
}

// drainGrace is how long a node may take to hand its messages to a peer and to exit. The node itself gives up after
// two seconds.
const drainGrace = 4 * time.Second

// endProcess ends the process of a node and waits until it has ended. If c is not nil, endProcess first sends the stop
// request over c, before any signal. messagesLost is true if the node replies that it could not hand its messages on.
func endProcess(ctx context.Context, node record.Node, c *client.Client, request wire.StopRequest) (
	messagesLost bool, err error) {
	var o proc.EndOptions
	if c != nil {
		o.HasIdentifiedItself = c.Identity().PID == node.PID
		o.Grace = drainGrace
		o.Request = func(ctx context.Context) bool {
			reply, err := c.Stop(ctx, request)
			messagesLost = err == nil && !reply.HandedOn
			return err == nil
		}
	}

	err = statedir.ProcessOf(node).End(ctx, o)
	return messagesLost, err
}
