package statedir

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"os"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/real/proc"
)

// CurrentMachine describes this machine. A field stays empty if this system does not provide its value.
func CurrentMachine() (m record.Machine) {
	m.Name, _ = os.Hostname()
	if id, _ := os.ReadFile("/etc/machine-id"); len(id) > 0 {
		sum := sha256.Sum256(append([]byte("gossip "), id...))
		m.ID = fmt.Sprintf("%.8x", sum)
	}

	pids, _ := os.Readlink("/proc/self/ns/pid")
	times, _ := os.Readlink("/proc/self/ns/time")
	m.Namespaces = strings.TrimSpace(pids + " " + times)
	m.NetNamespace, _ = os.Readlink("/proc/self/ns/net")
	return m
}

// ElsewhereError means that a network may run, but that its processes cannot be seen from here.
type ElsewhereError struct {
	Record  *record.Network
	Where   string // a sentence that says where the network is
	IsAlive bool   // the nodes of the network are known to run
}

func (e *ElsewhereError) Error() string {
	return fmt.Sprintf("network %q is out of reach: %s", e.Record.Network, e.Where)
}

// Advice returns what problem.AdviceOf finds for this error.
func (e *ElsewhereError) Advice() problem.Advice {
	advice := problem.Advice{Hint: "run the command there, or use another network name (-N) or --state-dir here"}
	if !e.IsAlive {
		forget := problem.NewCommand("if the network no longer runs", "stop-network", "--forget")
		advice.Commands = append(advice.Commands, forget.On(e.Record.Network))
	}
	return advice
}

// vantage says where this process runs, relative to where a network was started. It determines what this process can
// find out about the recorded processes.
type vantage int

const (
	sameProcesses vantage = iota // the recorded process IDs are valid here
	sameKernel                   // the same kernel, but the process IDs may belong to another container
	afterReboot                  // the machine has been restarted
	anotherMachine
)

// vantageOf returns where this process runs relative to a network. If the record names no machine, vantageOf assumes
// that the network was started on this one.
func (d NetworkDir) vantageOf(rec *record.Network) vantage {
	here, there := CurrentMachine(), rec.Machine
	namesMachine := there != record.Machine{}
	isThisBoot := rec.BootID == proc.BootID() && rec.BootID != ""

	switch {
	case !isThisBoot && namesMachine && !d.isSameMachine(here, there):
		return anotherMachine
	case !isThisBoot && rec.BootID != "":
		return afterReboot
	case namesMachine && there.Namespaces == here.Namespaces:
		return sameProcesses
	}
	return sameKernel
}

// locate returns an ElsewhereError if the network runs, or may run, where this process cannot see its processes. If the
// record says that the network has died or was forgotten, but its processes run here, locate corrects the record.
func (d NetworkDir) locate(rec *record.Network) error {
	hasEndedForCertain := rec.HasEnded() && !rec.Died && !rec.Forgotten
	if len(rec.Hosts) > 0 || hasEndedForCertain {
		return nil // slices can be asked from anywhere, and a stopped network has no processes
	}

	from := d.vantageOf(rec)
	if from == sameProcesses {
		if rec.HasEnded() && AnyAlive(rec.Nodes) {
			markRunning(rec)
		}
		return nil
	}

	// If the record names no machine, the network may have been started here, or in another container.
	mayBeHere := from == sameKernel && rec.Machine == record.Machine{}
	if mayBeHere && AnyAlive(rec.Nodes) {
		markRunning(rec)
		return nil
	}

	// The processes cannot be seen from here, but running nodes hold a lock on the presence file. If the record names
	// no machine, its nodes hold no such lock, so they have to be dialed.
	isAlive := d.hasPresence() || (mayBeHere && anyNodeAnswers(rec))
	name := text.Printable(cmp.Or(rec.Machine.Name, "another machine"))
	switch {
	case isAlive && from == sameKernel:
		return &ElsewhereError{Record: rec, IsAlive: true,
			Where: "it runs in another container or namespace" + onMachine(rec.Machine)}
	case isAlive:
		return &ElsewhereError{Record: rec, IsAlive: true, Where: "it runs on " + name}
	case from == anotherMachine && !rec.HasEnded():
		return &ElsewhereError{Record: rec, Where: "it was started on " + name + ", and may still run there"}
	}
	return nil
}

// markRunning takes back the end of a network whose processes have turned out to be alive.
func markRunning(rec *record.Network) {
	rec.EndedNS = 0
	rec.Died = false
	rec.Forgotten = false
}

// isSameMachine reports whether this machine is the recorded one, although their boot IDs differ.
func (d NetworkDir) isSameMachine(here, there record.Machine) bool {
	if there.ID != here.ID {
		return false
	}
	if there.Name == here.Name {
		return true
	}

	// The names differ, but a Mac can change its name. So a record on this Mac's own disk is taken to come from this
	// Mac; see isPrivateDisk. A record from Linux is the exception, because a Linux container can share the Mac's disk.
	wasStartedOnLinux := there.Namespaces != ""
	return !wasStartedOnLinux && isPrivateDisk(d.Root)
}

func onMachine(m record.Machine) string {
	if m.Name == "" {
		return ""
	}
	return ", on " + text.Printable(m.Name)
}

// CanBeRunning reports whether a network can still have processes: it has not ended, and the machine was not
// rebooted.
func CanBeRunning(rec *record.Network) bool {
	return !rec.HasEnded() && (rec.BootID == "" || rec.BootID == proc.BootID())
}

// ProcessOf returns the recorded process of a node. It is meaningful only on the machine of the node.
func ProcessOf(node record.Node) proc.Process {
	return proc.Process{Node: node.ID, PID: node.PID, StartTime: node.StartTime, Addr: node.Addr}
}

// AnyAlive reports whether the process of one of the nodes runs on this machine.
func AnyAlive(nodes []record.Node) bool {
	return slices.ContainsFunc(nodes, func(node record.Node) bool { return ProcessOf(node).Inspect().Alive })
}
