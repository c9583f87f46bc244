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
	Record *record.Network // as it is in force; Local does not change it
	Key    *keytls.Key     // nil without TLS

	// Only Bind needs these.
	Executable string         // see Program
	Lock       *statedir.Lock // of the network; the new nodes share it until they are recorded
	Lifeline   *Lifeline      // if it is not nil, the new nodes end when it is closed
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
	return cmp.Or(parallel.Each(nodes, func(node record.Node) error {
		return statedir.ProcessOf(node).SignalAndWait(sig)
	})...)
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

// EndAll ends nodes, all at once. If they are the whole network, they do not hand on what they accepted.
func (l Local) EndAll(ctx context.Context, nodes []record.Node, isWholeNetwork bool) error {
	return errors.Join(parallel.Each(nodes, func(node record.Node) error {
		_, err := l.end(ctx, node, isWholeNetwork)
		return err
	})...)
}

func (l Local) end(ctx context.Context, node record.Node, isWholeNetwork bool) (messagesLost bool, _ error) {
	c, err := Dial(ctx, l, l.Record, l.Key, node)
	if err == nil {
		defer c.Close()
	}
	return endProcess(ctx, node, c, wire.StopRequest{StartID: l.Record.StartID, WholeNetwork: isWholeNetwork})
}

// drainGrace is how long a node may take to hand on what it accepted and to exit. It gives up by itself after
// two seconds.
const drainGrace = 4 * time.Second

// endProcess ends the process of a node and waits for that. It sends the request before any signal, unless c
// is nil. messagesLost is true if the node replies that no peer took what it accepted.
func endProcess(ctx context.Context, node record.Node, c *client.Client, request wire.StopRequest) (
	messagesLost bool, err error) {
	var o proc.EndOptions
	if c != nil {
		o.HasIdentifiedItself, o.Grace = c.Identity().PID == node.PID, drainGrace
		o.Request = func(ctx context.Context) bool {
			reply, err := c.Stop(ctx, request)
			messagesLost = err == nil && !reply.HandedOn
			return err == nil
		}
	}
	err = statedir.ProcessOf(node).End(ctx, o)
	return messagesLost, err
}
