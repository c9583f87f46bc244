package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/client"
	"gossip/internal/journal"
	"gossip/internal/problem"
	"gossip/internal/proc"
	"gossip/internal/wire"
)

// A lifeline is a pipe from which each new node reads one byte. The nodes notice if their starter dies,
// because only it holds the other end.
type lifeline struct{ read, write *os.File }

func newLifeline() (*lifeline, error) {
	read, write, err := os.Pipe()
	if err != nil {
		return nil, problem.Wrap(err, "prepare to spawn nodes")
	}
	return &lifeline{read, write}, nil
}

func (l *lifeline) close() {
	if l != nil {
		l.read.Close()
		l.write.Close()
	}
}

// A localLaunch is the part of a launch on this machine.
type localLaunch struct {
	*Network
	next     *State      // of the network
	before   []NodeState // the nodes with their old processes, if they had any
	ports    ports       // of these
	replaced []replacedNode

	command     []string  // that runs a node, see nodeCommand
	ownLifeline *lifeline // nil if the nodes end with this process
	null        *os.File  // standard input of the nodes
	presence    *os.File  // see presenceFile
	gate        *os.File  // closed when all nodes are ready
	gateRead    *os.File  // its other end, for the nodes
	ready       *os.File  // the nodes report here that they are ready
	readyWrite  *os.File  // its other end, for the nodes
	children    []*proc.Handle
}

// replacedNode is a living process that shares its port with a new one, so that nobody else can take it.
type replacedNode struct {
	NodeState
	client *client.Client // nil if it does not reply
}

func (local) bind(ctx context.Context, n *Network, next *State, ids []int) (hostLaunch, bindReply, error) {
	if err := next.checkNamespaces(); err != nil {
		return nil, bindReply{}, err
	}
	l := &localLaunch{Network: n, next: next}
	for _, id := range ids {
		node, _ := next.node(id)
		l.before = append(l.before, node)
	}
	if err := l.bindPorts(ctx); err != nil {
		return nil, bindReply{}, errors.Join(err, l.close(true))
	}
	bound := bindReply{make(map[int]string), make(map[int]int64)}
	for i, id := range ids {
		bound.Addrs[id] = l.ports[i].addr
		if !next.Durable {
			continue
		}
		if info, err := os.Stat(journal.Path(l.dir.journalDir(next), id)); err == nil {
			bound.Journals[id] = info.Size()
		}
	}
	return l, bound, nil
}

func (l *localLaunch) bindPorts(ctx context.Context) (err error) {
	s := l.next
	if l.before[0].Addr == "" {
		l.ports, s.PortsOrigin, err = bindPorts(ctx, s.Host, s.PortsOrigin, idsOf(l.before), s.hasDatagrams())
		return err
	}
	for _, node := range l.before {
		isAlive := node.PID != 0 && alive(node)
		if isAlive { // dial now: later the new process could get the connection
			c, _ := s.dial(ctx, node)
			l.replaced = append(l.replaced, replacedNode{node, c})
		}
		ip, number, _ := net.SplitHostPort(node.Addr)
		addr := net.JoinHostPort(cmp.Or(ip, s.Host), number)
		p, err := bindPort(ctx, addr, isAlive, s.hasDatagrams())
		if err != nil {
			return portError(ctx, err, addr, node.ID)
		}
		l.ports = append(l.ports, p)
	}
	return nil
}

func (l *localLaunch) spawn(ctx context.Context, next *State, o spawnOptions, progress func(int)) (
	spawned []NodeState, _ error) {
	l.next, next.BootNS = next, max(next.BootNS, proc.BootTimeNS())
	if err := l.prepare(ctx); err != nil {
		return nil, err
	}
	for i, node := range l.before {
		if ctx.Err() != nil {
			return nil, problem.Wrap(context.Cause(ctx), "spawn the nodes")
		}
		var peers []wire.Peer
		if o.WithPeers {
			peers = next.Peers(node.ID)
		}
		node.Addr = l.ports[i].addr
		if err := l.spawnNode(&node, l.ports[i], peers, o.WithPeers && !l.lacksJournal(node.ID)); err != nil {
			return nil, err
		}
		spawned = append(spawned, node)
	}
	return spawned, l.waitReady(ctx, o.Timeout, progress)
}

// lacksJournal reports whether a node of a resumed network has lost its journal.
func (l *localLaunch) lacksJournal(id int) bool {
	return l.next.Resumed && !exists(journal.Path(l.dir.journalDir(l.next), id))
}

// prepare finds the program, and makes the files that all new nodes share.
func (l *localLaunch) prepare(ctx context.Context) (err error) {
	if l.command, err = l.dir.nodeCommand(ctx); err != nil {
		return err
	}
	if l.next.Durable {
		if err := l.dir.makeJournalDir(l.next); err != nil {
			return err
		}
	}
	if l.presence, err = l.dir.lockPresence(l.next.Network); err != nil {
		return err
	}
	if l.null, err = os.Open(os.DevNull); err == nil {
		l.gateRead, l.gate, err = os.Pipe()
	}
	if err == nil {
		l.ready, l.readyWrite, err = os.Pipe()
	}
	if err != nil {
		return problem.Wrap(err, "prepare to spawn nodes")
	}
	if l.lifeline == nil {
		l.ownLifeline, err = newLifeline()
	}
	return err
}

func (l *localLaunch) openGate(context.Context) error { return l.gate.Close() }

// commit has nothing to do: if this process dies, the nodes read in the state file whether they stay.
func (l *localLaunch) commit(context.Context, *State) error { return nil }

func (l *localLaunch) endReplaced(ctx context.Context) (messagesLost bool, _ error) {
	for _, old := range l.replaced {
		lost, err := l.next.endProcess(ctx, old.NodeState, old.client, false)
		if messagesLost = messagesLost || lost; err != nil {
			return messagesLost, err
		}
	}
	return messagesLost, nil
}

func (l *localLaunch) close(failed bool) (err error) {
	if failed && !l.isRecorded() {
		err = proc.KillAll(l.children)
	} else if l.ownLifeline != nil {
		// A node that gets no byte reads the state file, which takes longer.
		_ = l.ownLifeline.write.SetWriteDeadline(time.Now().Add(proc.KillWait))
		_, _ = l.ownLifeline.write.Write(make([]byte, len(l.children)))
	}
	l.ownLifeline.close()
	l.ports.close()
	for _, f := range []*os.File{l.null, l.presence, l.gate, l.gateRead, l.ready, l.readyWrite} {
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

func (l *localLaunch) isRecorded() bool {
	if len(l.children) == 0 {
		return false
	}
	first := l.children[0] // all are recorded at once
	return l.dir.stateWith(l.next.Network, first.Node, first.PID) != nil
}

// spawnNode starts the process of one node on its bound port. It closes the port here, so that the port is
// free when the node has died. The node has a session of its own, so that Ctrl-C in the starter's terminal
// does not reach it. It gets none of the starter's streams, so that nobody who reads them waits for the
// node.
func (l *localLaunch) spawnNode(node *NodeState, p port, peers []wire.Peer, isFounder bool) error {
	defer p.close()
	// A restarted node appends to the old log, which may tell why the old process ended.
	path := l.dir.logPath(l.next.Network, node.ID)
	log, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return problem.Wrap(err, "open the log of node %d", node.ID)
	}
	defer log.Close()
	endWithParent, lifeline := l.lifeline != nil, cmp.Or(l.lifeline, l.ownLifeline)
	// A command line has no faults, and the first packets of a node must not escape them.
	hasContacts := l.next.HasMembership() || len(peers) > 0 && len(l.next.Faults) > 0
	info := wire.AppendJSON(nil, spawnInfo{
		l.dir, l.next.Network, *node, l.next.BootNS, endWithParent,
		isFounder, l.next.hidesNodes(idsOf(l.before)), hasContacts,
	})
	line := slices.Concat(l.command, l.next.nodeFlags(*node, peers))
	if l.next.Durable {
		line = append(line, "--durable", l.dir.journalDir(l.next))
	}
	files := []*os.File{l.null, log, log, listenerFD: p.file, reportFD: l.readyWrite,
		lifelineFD: lifeline.read, lockFD: l.lock.File, presenceFD: l.presence}
	if hasContacts {
		contacts, err := l.contactsFile(node.ID)
		if err != nil {
			return stateFailed(err, "write the contacts of node %d", node.ID)
		}
		defer contacts.Close()
		files[contactsFD] = contacts
	}
	if l.next.HasMembership() {
		files[datagramsFD], files[gateFD] = p.udp, l.gateRead
	}
	if l.next.hasDatagrams() {
		line = append(line, "--key-file", l.keyPath())
	}
	started, err := os.StartProcess(line[0], line, &os.ProcAttr{
		Dir:   "/", // so that other file systems can be unmounted
		Env:   append(environment(os.Environ()), handoverVariable+"="+string(info)),
		Files: files,
		Sys:   proc.NodeAttributes(endWithParent),
	})
	if errors.Is(err, unix.EAGAIN) {
		return problem.Wrap(err, "spawn node %d: a limit on processes and threads is reached", node.ID).
			WithHint(moreTasksHint)
	}
	if err != nil {
		return problem.Wrap(err, "spawn node %d", node.ID)
	}
	child, err := proc.Adopt(started, node.ID, node.Addr)
	if err != nil {
		return err
	}
	node.PID, node.StartTime = child.PID, child.StartTime
	l.children = append(l.children, child)
	return nil
}

// environment returns the environment of a node. The nodes run in parallel already, so each uses one
// processor unless GOMAXPROCS is set: 16 nodes on two cores then need a fifth less memory, and messages
// arrive everywhere sooner.
func environment(own []string) []string {
	const processors = "GOMAXPROCS="
	if slices.ContainsFunc(own, func(entry string) bool { return strings.HasPrefix(entry, processors) }) {
		return own
	}
	return append(slices.Clone(own), processors+"1")
}

func (s *State) nodeFlags(node NodeState, peers []wire.Peer) []string {
	line := []string{"--inherit", "--id", strconv.Itoa(node.ID), "--listen", node.Addr,
		"--network", s.Network, "--run", s.StartID, "--max-nodes", strconv.Itoa(s.MaxNodes),
		"--num-nodes", strconv.Itoa(s.StartNodes)}
	if s.Protocol != "" {
		line = append(line, "--protocol", s.Protocol)
	}
	for _, name := range slices.Sorted(maps.Keys(s.Params)) {
		line = append(line, "--param", name+"="+s.Params[name])
	}
	if s.KeyFile != "" {
		line = append(line, "--tls", "--key-file", s.KeyFile)
	}
	line = slices.Concat(line, s.NodeArgs, s.OwnArgs[node.ID])
	if s.HasMembership() {
		return append(line, "--membership", s.Membership)
	}
	for _, p := range peers {
		word := fmt.Sprintf("%d=%s", p.ID, p.Addr)
		if p.Weight != 0 {
			word += "@" + strconv.FormatFloat(p.Weight, 'f', -1, 64)
		}
		line = append(line, "--peer", word)
	}
	return line
}
