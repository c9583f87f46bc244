package host

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/handover"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/core/wire"
	"gossip/internal/real/proc"
)

// spawnNode starts the process of one node on the bound port p. It closes p in this process, so that the port becomes
// free when the node dies. The node is detached from the starter's terminal, so Ctrl-C does not reach the node. The
// node inherits none of the starter's standard streams, so a reader of these streams need not wait for the node to end.
func (l *localLaunch) spawnNode(node *record.Node, p port, peers []wire.Peer, isFounder bool) error {
	defer p.close()

	// A restarted node appends to the old log, which may tell why the old process ended.
	log, err := os.OpenFile(l.host.Dir.LogPath(node.ID), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return problem.Wrap(err, "open the log of node %d", node.ID)
	}
	defer log.Close()

	info := l.handoverInfo(*node, peers, isFounder)
	files := handover.Files{
		Input:    l.null,
		Log:      log,
		Listener: p.file,
		Report:   l.readyWrite,
		Lifeline: cmp.Or(l.host.Lifeline, l.ownLifeline).read,
		Lock:     l.host.Lock.File,
		Presence: l.presence,
		Data:     l.data,
	}

	if info.HasContacts {
		if files.Contacts, err = l.contactsFile(node.ID); err != nil {
			return statedir.WrapError(err, "write the contacts of node %d", node.ID)
		}
		defer files.Contacts.Close()
	}
	if l.next.HasMembership() {
		files.Datagrams = p.udp
		files.Gate = l.gateRead
	}
	if info.HasKeys {
		if files.PrivateKey, err = l.privateKeyPipe(node.ID); err != nil {
			return problem.Wrap(err, "pass node %d its signing key", node.ID)
		}
		defer files.PrivateKey.Close()
		files.PublicKeys = l.publicKeys
	}

	child, err := startProcess(l.commandLine(*node, peers), info, files)
	if err != nil {
		return err
	}
	node.PID = child.PID
	node.StartTime = child.StartTime
	node.Starts++
	l.children = append(l.children, child)
	return nil
}

// handoverInfo returns what a new node is told about its start. peers are the peers on its command line.
func (l *localLaunch) handoverInfo(node record.Node, peers []wire.Peer, isFounder bool) handover.Info {
	// The faults of a link must apply even to its first packets, but a command line cannot express them. So while the
	// network has faults, the node also gets its peers in the file of contacts, which can.
	hasPeersWithFaults := len(peers) > 0 && len(l.next.Faults) > 0

	info := handover.Info{
		Network:       l.next.Network,
		Before:        node,
		BootNS:        l.next.BootNS,
		Seed:          processSeed(l.next, node),
		EndWithParent: l.host.Lifeline != nil,
		Founder:       isFounder,
		HiddenNodes:   l.hasHiddenNodes,
		HasContacts:   l.next.HasMembership() || hasPeersWithFaults,
		HasKeys:       l.keys != nil,
		HasData:       l.data != nil,
	}
	info.Dir.Path = l.host.Dir.Root
	return info
}

// processSeed returns the seed for the next process of a node, which the process combines with its ID. Each restart
// gets another seed, so that a node does not repeat its choices and losses. If the network has no seed, the result is
// 0, and the process draws its own.
func processSeed(rec *record.Network, node record.Node) uint64 {
	if rec.Seed == nil {
		return 0
	}

	seed := rand.NewPCG(*rec.Seed, uint64(node.Starts)).Uint64()
	return max(seed, 1)
}

func startProcess(commandLine []string, info handover.Info, files handover.Files) (*proc.Handle, error) {
	node := info.Before // the node's record, still with its previous process
	started, err := os.StartProcess(commandLine[0], commandLine, &os.ProcAttr{
		Dir:   "/", // so that other file systems can be unmounted
		Env:   append(environment(os.Environ()), info.EnvironmentEntry()),
		Files: files.ByNumber(),
		Sys:   proc.NodeAttributes(info.EndWithParent),
	})
	if errors.Is(err, unix.EAGAIN) {
		return nil, problem.Wrap(err, "spawn node %d: a limit on processes and threads is reached", node.ID).
			WithHint(moreTasksHint)
	}
	if err != nil {
		return nil, problem.Wrap(err, "spawn node %d", node.ID)
	}
	return proc.Adopt(started, node.ID, node.Addr)
}

// commandLine returns the program of a node with all its arguments.
func (l *localLaunch) commandLine(node record.Node, peers []wire.Peer) []string {
	line := slices.Concat(l.command, nodeFlags(l.next, node, peers))
	if l.next.Durable {
		line = append(line, "--durable", l.host.Dir.JournalDir(l.next))
	}
	if l.next.HasDatagrams() {
		line = append(line, "--key-file", l.host.Dir.KeyPath())
	}
	return line
}

// environment returns the environment of a node: own, the environment of this process, plus GOMAXPROCS=1 unless own
// sets that variable. The nodes already run in parallel with each other. With one processor each, 16 nodes on two
// cores need a fifth less memory, and messages reach all nodes sooner.
func environment(own []string) []string {
	const processors = "GOMAXPROCS="
	if slices.ContainsFunc(own, func(entry string) bool { return strings.HasPrefix(entry, processors) }) {
		return own
	}
	return append(slices.Clone(own), processors+"1")
}

func nodeFlags(rec *record.Network, node record.Node, peers []wire.Peer) []string {
	line := []string{
		"--inherit",
		"--id", strconv.Itoa(node.ID),
		"--listen", node.Addr,
		"--network", rec.Network,
		"--run", rec.StartID,
		"--max-nodes", strconv.Itoa(rec.MaxNodes),
		"--num-nodes", strconv.Itoa(rec.StartNodes),
	}

	if rec.Protocol != "" {
		line = append(line, "--protocol", rec.Protocol)
	}
	for _, name := range slices.Sorted(maps.Keys(rec.Params)) {
		line = append(line, "--param", name+"="+rec.Params[name])
	}
	if rec.KeyFile != "" {
		line = append(line, "--tls", "--key-file", rec.KeyFile)
	}

	line = slices.Concat(line, rec.NodeArgs, rec.OwnArgs[node.ID])
	for _, topic := range node.TopicList() {
		line = append(line, "--subscribe="+topic)
	}

	if rec.HasMembership() {
		return append(line, "--membership", rec.Membership) // no --peer: the node gets its contacts in a file
	}
	for _, p := range peers {
		word := fmt.Sprintf("%d=%s", p.ID, p.Addr)
		if p.Weight != 0 {
			word += "@" + strconv.FormatFloat(p.Weight, 'f', -1, 64)
		}
		if p.Direction != "" {
			word += "," + string(p.Direction)
		}
		line = append(line, "--peer", word)
	}
	return line
}

// contactsFile returns an unnamed file with the peers or contacts of a new node. That list can be too long for a
// command line.
func (l *localLaunch) contactsFile(id int) (*os.File, error) {
	contacts := l.next.PeersToSend(id)
	return l.unnamedFile(wire.AppendJSON(nil, contacts))
}

// unnamedFile returns an open file with the given content. The file is already unlinked, so it needs no cleanup.
func (l *localLaunch) unnamedFile(content []byte) (*os.File, error) {
	// If this process is killed before the Remove below, statedir recognizes the file by this prefix and deletes it.
	file, err := os.CreateTemp(l.host.Dir.Path(), "contacts")
	if err != nil {
		return nil, err
	}

	_, writeErr := file.WriteAt(content, 0) // unlike Write, leaves the offset at 0 for the node that reads the file
	removeErr := os.Remove(file.Name())
	err = errors.Join(writeErr, removeErr)
	if err != nil {
		file.Close()
	}
	return file, err
}
