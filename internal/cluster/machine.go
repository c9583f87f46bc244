package cluster

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/internal/proc"
)

// Machine says where the processes of a network were started. Several machines and containers can share a
// state directory, but the recorded processes can be found only there.
type Machine struct {
	Name string `json:"name"`         // the host name
	ID   string `json:"id,omitempty"` // a hash of /etc/machine-id, which is itself confidential
	// Namespaces names the PID and time namespaces of Linux. In others, a process has another ID or start time.
	Namespaces string `json:"namespaces,omitempty"`
	// NetNamespace names the network namespace in which the nodes listen.
	NetNamespace string `json:"net_namespace,omitempty"`
}

// currentMachine leaves empty what this system does not have.
func currentMachine() (m Machine) {
	m.Name, _ = os.Hostname()
	if id, _ := os.ReadFile("/etc/machine-id"); len(id) > 0 {
		m.ID = fmt.Sprintf("%.8x", sha256.Sum256(append([]byte("gossip "), id...)))
	}
	pids, _ := os.Readlink("/proc/self/ns/pid")
	times, _ := os.Readlink("/proc/self/ns/time")
	m.Namespaces = strings.TrimSpace(pids + " " + times)
	m.NetNamespace, _ = os.Readlink("/proc/self/ns/net")
	return m
}

// elsewhereError means that a network may run, but that its processes cannot be seen from here.
type elsewhereError struct {
	state   *State
	where   string // a sentence about the network
	isAlive bool   // its nodes are known to run
}

func (e *elsewhereError) Error() string {
	return fmt.Sprintf("network %q is out of reach: %s", e.state.Network, e.where)
}

// Hint is for problem.HintOf.
func (e *elsewhereError) Hint() string {
	hint := "run the command there, or use another network name (-N) or --state-dir here"
	if !e.isAlive {
		hint += "\nif the network no longer runs: gossip stop-network --forget -N " + e.state.Network
	}
	return hint
}

// nameTaken turns an elsewhereError into the error of a start under a name that is in use.
func nameTaken(err error) error {
	if away, ok := errors.AsType[*elsewhereError](err); ok {
		return &problem.Error{Kind: problem.Busy, Err: away, Hint: away.Hint()}
	}
	return err
}

// vantage says from where this process looks at a network, relative to where that was started.
type vantage int

const (
	sameProcesses vantage = iota // the recorded process IDs are valid here
	sameKernel                   // they may be those of another container
	afterReboot                  // the machine has been restarted
	anotherMachine
)

// vantageOf assumes this machine if the state names none.
func (d StateDir) vantageOf(s *State) vantage {
	here, there := currentMachine(), s.Machine
	isNamed := there != Machine{}
	isThisBoot := s.BootID == proc.BootID() && s.BootID != ""
	switch {
	case !isThisBoot && isNamed && !d.isSameMachine(here, there):
		return anotherMachine
	case !isThisBoot && s.BootID != "":
		return afterReboot
	case isNamed && there.Namespaces == here.Namespaces:
		return sameProcesses
	}
	return sameKernel
}

// locate returns an elsewhereError unless this process can tell whether the network runs. If the state says that
// the network has died or was forgotten, but its processes run, locate corrects the state.
func (d StateDir) locate(s *State) error {
	if len(s.Hosts) > 0 || s.ended() && !s.Died && !s.Forgotten {
		return nil
	}
	from, isUnnamed := d.vantageOf(s), s.Machine == Machine{}
	if from == sameProcesses && !s.ended() {
		return nil
	}
	mayBeHere := from == sameProcesses || from == sameKernel && isUnnamed
	if mayBeHere && slices.ContainsFunc(s.Nodes, alive) {
		s.EndedNS, s.Died, s.Forgotten = 0, false, false
		return nil
	}
	if from == sameProcesses {
		return nil
	}
	name := human.Printable(cmp.Or(s.Machine.Name, "another machine"))
	// The nodes of a state that names no machine hold no presence file.
	switch isAlive := d.hasPresence(s.Network) || mayBeHere && s.anyNodeAnswers(); {
	case isAlive && from == sameKernel:
		return &elsewhereError{s, "it runs in another container or namespace" + onMachine(s.Machine), true}
	case isAlive:
		return &elsewhereError{s, "it runs on " + name, true}
	case from == anotherMachine && !s.ended():
		return &elsewhereError{s, "it was started on " + name + ", and may still run there", false}
	}
	return nil
}

// isSameMachine compares this machine with one that has another boot ID.
func (d StateDir) isSameMachine(here, there Machine) bool {
	isLinux := there.Namespaces != "" // a container can share a private disk of a Mac
	return there.ID == here.ID && (there.Name == here.Name || !isLinux && isPrivateDisk(d.Path))
}

func onMachine(m Machine) string {
	if m.Name == "" {
		return ""
	}
	return ", on " + human.Printable(m.Name)
}

// Forget records that a network of another machine has ended, without reaching it, and returns the name of that
// machine. It is for one that was restarted, renamed or removed. Any other network is stopped as by Stop.
func (d StateDir) Forget(ctx context.Context, network string) (machine string, _ error) {
	stopErr := d.Stop(ctx, network)
	if away, ok := errors.AsType[*elsewhereError](stopErr); !ok || away.isAlive {
		return "", stopErr
	}
	lock, err := d.lock(ctx, network, stopLockWait)
	if err != nil {
		return "", err
	}
	defer lock.Close()
	_, err = d.readState(network)
	if away, ok := errors.AsType[*elsewhereError](err); ok && !away.isAlive {
		away.state.Forgotten = true
		return away.state.Machine.Name, d.markEnded(away.state)
	}
	return "", cmp.Or(err, d.lockedError(network)) // another command has changed it meanwhile
}
