package host

import (
	"cmp"
	"context"
	"errors"
	"net"
	"os"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/real/proc"
)

// A localLaunch is a Launch on this machine.
type localLaunch struct {
	host     Local
	next     *record.Network // the record that the launch prepares
	before   []record.Node   // the nodes to start, with their old processes if they had any
	ports    ports           // ports[i] is the bound port of before[i]
	replaced []replacedNode  // the old processes that still run
	progress Progress        // shows the handover of the old processes

	command     []string  // the program that runs a node, see nodeCommand
	ownLifeline *Lifeline // the lifeline of this launch; nil if host.Lifeline is used instead
	null        *os.File  // the standard input of the nodes
	presence    *os.File  // see handover.Files

	gate       *os.File // the write end of a pipe that is closed when all nodes are ready
	gateRead   *os.File // the read end of the gate, for the nodes
	ready      *os.File // the read end of the pipe on which the nodes report that they are ready
	readyWrite *os.File // the write end of the ready pipe, for the nodes

	children []*proc.Handle // the new processes

	hasHiddenNodes bool // see handover.Info

	keys       *SigningKeys // nil unless the network is signed
	publicKeys *os.File     // nil unless the network is signed
	data       *os.File     // the training data; nil unless the nodes learn
}

// replacedNode is a live process that a new process will replace. The two share the port, so that no other program
// can take it in between.
type replacedNode struct {
	record.Node
	client *client.Client // a connection to the old process; nil if it does not reply
}

// Bind implements Host.
func (h Local) Bind(ctx context.Context, next *record.Network, ids []int) (Launch, Bound, error) {
	if err := cmp.Or(h.Dir.CheckOwner(), checkCanJoin(next)); err != nil {
		return nil, Bound{}, err
	}

	l := &localLaunch{host: h, next: next}
	for _, id := range ids {
		node, _ := next.Node(id)
		l.before = append(l.before, node)
	}
	if err := l.bindPorts(ctx); err != nil {
		return nil, Bound{}, errors.Join(err, l.Close(true))
	}

	bound := Bound{Addrs: make(map[int]string), Journals: make(map[int]int64)}
	for i, id := range ids {
		bound.Addrs[id] = l.ports[i].addr
		if !next.Durable {
			continue
		}
		if info, err := os.Stat(h.Dir.JournalPath(next, id)); err == nil {
			bound.Journals[id] = info.Size()
		}
	}
	return l, bound, nil
}

// bindPorts binds the ports of the nodes, see Host.Bind.
func (l *localLaunch) bindPorts(ctx context.Context) (err error) {
	rec := l.next
	if l.before[0].Addr == "" { // either all nodes have addresses, or none has
		ids := record.IDsOf(l.before)
		l.ports, rec.PortsOrigin, err = bindPorts(ctx, rec.Host, rec.PortsOrigin, ids, rec.HasDatagrams())
		return err
	}

	for _, node := range l.before {
		isAlive := node.PID != 0 && l.host.Inspect(node).Alive
		if isAlive {
			// Dial the old process now: once the port is shared, the new process could get the connection.
			c, _ := Dial(ctx, l.host, rec, l.host.Key, node)
			l.replaced = append(l.replaced, replacedNode{Node: node, client: c})
		}

		ip, number, _ := net.SplitHostPort(node.Addr)
		addr := net.JoinHostPort(cmp.Or(ip, rec.Host), number)
		p, err := bindPort(ctx, addr, isAlive, rec.HasDatagrams())
		if err != nil {
			return portError(ctx, err, addr, node.ID)
		}
		l.ports = append(l.ports, p)
	}
	return nil
}

func (l *localLaunch) Spawn(ctx context.Context, next *record.Network, o SpawnOptions, progress func(int)) (
	spawned []record.Node, _ error) {
	l.next = next
	next.BootNS = max(next.BootNS, proc.BootTimeNS()) // never lowered, even if the clock was set back
	l.hasHiddenNodes = next.HidesNodes(record.IDsOf(l.before))

	if err := l.prepare(ctx); err != nil {
		return nil, err
	}
	if err := l.prepareKeys(o.Keys); err != nil {
		return nil, err
	}
	if o.Data != nil {
		data, err := l.unnamedFile(o.Data)
		if err != nil {
			return nil, statedir.WrapError(err, "pass the nodes their data")
		}
		defer data.Close()
		l.data = data
	}

	for i, node := range l.before {
		if ctx.Err() != nil {
			return nil, problem.Wrap(context.Cause(ctx), "spawn the nodes")
		}

		var peers []wire.Peer
		isFounder := false // see handover.Handover.IsFounder
		if o.WithPeers {   // all nodes of the network start together
			peers = next.Peers(node.ID)
			isFounder = !l.lacksJournal(node.ID)
		}

		node.Addr = l.ports[i].addr
		if err := l.spawnNode(&node, l.ports[i], peers, isFounder); err != nil {
			return nil, err
		}
		spawned = append(spawned, node)
	}
	return spawned, l.waitReady(ctx, o.Timeout, progress)
}

// lacksJournal reports whether a node of a resumed network has lost its journal.
func (l *localLaunch) lacksJournal(id int) bool {
	if !l.next.Resumed {
		return false
	}
	_, err := os.Stat(l.host.Dir.JournalPath(l.next, id))
	return err != nil
}

// prepare finds the program, and makes the files that all new nodes share.
func (l *localLaunch) prepare(ctx context.Context) (err error) {
	if runsThisProgram := l.host.Executable == ""; runsThisProgram {
		if err := l.next.CheckKnown(); err != nil {
			return err
		}
	}

	proc.WithholdInheritedFiles()
	if l.command, err = nodeCommand(ctx, l.host.Executable); err != nil {
		return err
	}

	if l.next.Durable {
		if err := l.host.Dir.MakeJournalDir(l.next); err != nil {
			return err
		}
	}
	if l.presence, err = l.host.Dir.LockPresence(); err != nil {
		return err
	}

	if err := l.openNullAndPipes(); err != nil {
		return problem.Wrap(err, "prepare to spawn nodes")
	}

	if l.host.Lifeline == nil {
		l.ownLifeline, err = NewLifeline()
	}
	return err
}

// openNullAndPipes opens the null device, the gate and the ready pipe.
func (l *localLaunch) openNullAndPipes() (err error) {
	if l.null, err = os.Open(os.DevNull); err != nil {
		return err
	}
	if l.gateRead, l.gate, err = os.Pipe(); err != nil {
		return err
	}
	l.ready, l.readyWrite, err = os.Pipe()
	return err
}

func (l *localLaunch) OpenGate(context.Context) error { return l.gate.Close() }

// Commit tells the nodes nothing: if this process dies, they read the state file to find out whether they should stay.
func (l *localLaunch) Commit(_ context.Context, _ *record.Network, progress Progress) error {
	l.progress = progress
	return nil
}

func (l *localLaunch) EndReplaced(ctx context.Context) (all Loss, _ error) {
	request := wire.StopRequest{StartID: l.next.StartID, Restarts: true}
	for _, old := range l.replaced {
		loss, err := endProcess(ctx, old.Node, old.client, request, l.progress)
		all.MessagesLost = all.MessagesLost || loss.MessagesLost
		all.Unconfirmed += loss.Unconfirmed
		if err != nil {
			return all, err
		}
	}
	return all, nil
}

func (l *localLaunch) Close(hasFailed bool) (err error) {
	if hasFailed && !l.isRecorded() {
		err = proc.KillAll(l.children)
	} else if l.ownLifeline != nil {
		// The nodes stay, so let them outlive this process: write one byte for each into the lifeline. Errors do not
		// matter: a node that gets no byte reads the state file instead, which only takes longer.
		_ = l.ownLifeline.write.SetWriteDeadline(time.Now().Add(proc.KillWait))
		_, _ = l.ownLifeline.write.Write(make([]byte, len(l.children)))
	}

	l.ownLifeline.Close()
	l.ports.close()
	for _, f := range []*os.File{l.null, l.presence, l.gate, l.gateRead, l.ready, l.readyWrite, l.publicKeys} {
		f.Close() // does nothing if f is nil
	}
	for _, c := range l.children {
		c.Close()
	}
	for _, old := range l.replaced {
		if old.client != nil {
			old.client.Close()
		}
	}
	return err
}

// isRecorded reports whether the new processes are in the state file.
func (l *localLaunch) isRecorded() bool {
	if len(l.children) == 0 {
		return false
	}
	first := l.children[0] // all processes of a launch are recorded in one write
	return l.host.Dir.RecordWith(first.Node, first.PID) != nil
}
