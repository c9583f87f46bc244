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
	"gossip/internal/real/saved"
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
func (l Local) Signal(nodes []record.Node, sig unix.Signal) error {
	errs := parallel.Each(nodes, func(node record.Node) error {
		if sig == unix.SIGTERM {
			_, err := l.end(context.Background(), node, wire.StopRequest{Restarts: true}, nil)
			return err
		}
		return statedir.ProcessOf(node).SignalAndWait(sig)
	})
	return cmp.Or(errs...)
}

// ReadSaved implements Host.
func (l Local) ReadSaved(rec *record.Network, ids []int) statedir.Saved {
	return l.Dir.ReadSaved(rec, ids)
}

// SyncJournal implements Host.
func (l Local) SyncJournal(id int) { _ = journal.SyncPath(l.Dir.JournalPath(l.Record, id)) }

// RemoveFiles implements Host.
func (l Local) RemoveFiles(id int) {
	log := l.Dir.LogPath(id)
	lists := saved.Path(l.Dir.JournalDir(l.Record), id)
	for _, path := range []string{log, log + statedir.RotatedSuffix, l.Dir.JournalPath(l.Record, id), lists} {
		_ = os.RemoveAll(path)
	}
}

// End implements Host.
func (l Local) End(ctx context.Context, node record.Node, progress Progress) (Loss, error) {
	return l.end(ctx, node, wire.StopRequest{}, progress)
}

// EndAll ends nodes in parallel. If they are the whole network, they do not hand their messages to peers.
func (l Local) EndAll(ctx context.Context, nodes []record.Node, isWholeNetwork bool) error {
	errs := parallel.Each(nodes, func(node record.Node) error {
		_, err := l.end(ctx, node, wire.StopRequest{WholeNetwork: isWholeNetwork}, nil)
		return err
	})
	return errors.Join(errs...)
}

func (l Local) end(ctx context.Context, node record.Node, request wire.StopRequest, progress Progress) (Loss, error) {
	c, err := Dial(ctx, l, l.Record, l.Key, node) // if this fails, c is nil, and endProcess uses only signals
	if err == nil {
		defer c.Close()
	}

	request.StartID = l.Record.StartID
	return endProcess(ctx, node, c, request, progress)
}

// endProcess ends the process of a node and waits until it has ended. If c is not nil, endProcess first sends the stop
// request over c, before any signal. A live process that does not confirm its handover counts as a loss.
func endProcess(ctx context.Context, node record.Node, c *client.Client, request wire.StopRequest, progress Progress) (
	loss Loss, err error) {
	process := statedir.ProcessOf(node)
	loss.MessagesLost = process.Inspect().Alive

	var o proc.EndOptions
	if c != nil {
		o.HasIdentifiedItself = c.Identity().PID == node.PID
		o.Request = func(ctx context.Context) bool {
			reply, err := requestStop(ctx, c, request, progress)
			loss = Loss{MessagesLost: !reply.HandedOn, Unconfirmed: reply.Unconfirmed}
			return err == nil
		}
	}

	err = process.End(ctx, o)
	return loss, err
}

// requestStop asks a node to stop, and waits for as long as the node reports that it is at work. The node itself gives
// up when it makes no progress.
func requestStop(ctx context.Context, c *client.Client, request wire.StopRequest, progress Progress) (
	wire.StopReply, error) {
	const oldHandover = 2 * time.Second // a node of an earlier release is silent for its whole handover
	maxSilence := oldHandover + statedir.StallTimeout()

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	silence := time.AfterFunc(maxSilence, cancel)
	defer silence.Stop()

	return c.Stop(ctx, request, func(sent int) {
		silence.Reset(maxSilence)
		if progress != nil {
			progress(sent)
		}
	})
}
