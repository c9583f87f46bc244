package cluster

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/client"
	"gossip/internal/human"
	"gossip/internal/problem"
)

// presenceFile has a shared lock that every node on this machine holds until it ends. Unlike a process id,
// the lock can be seen from other containers, and on most network file systems from other machines.
const presenceFile = "presence"

// Machine says where the processes of a network were started. Several machines and containers can share a
// state directory, but the recorded processes can be found only there.
type Machine struct {
	Name string `json:"name"`         // the host name
	ID   string `json:"id,omitempty"` // a hash of /etc/machine-id, which is itself confidential
	// Namespaces names those of Linux that change the id or the start time that a process is seen with.
	Namespaces string `json:"namespaces,omitempty"`
	// NetNamespace is where the nodes listen. Their processes can be seen from any other.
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
	isAlive bool   // its nodes hold the presence file; else nothing is known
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

// locate returns an elsewhereError unless this process can tell whether the network runs. It also corrects a
// state that says that the network has ended, although its processes run: Forget records that, and so do
// earlier versions when they look from another machine or container.
func (d StateDir) locate(s *State) error {
	isDoubtful := s.Died || s.Forgotten
	if len(s.Hosts) > 0 || s.ended() && !isDoubtful {
		return nil
	}
	here, there := currentMachine(), s.Machine
	isRecorded, sameBoot := there != Machine{}, s.BootID == "" || s.BootID == bootID()
	sameKernel := sameBoot && s.BootID != ""
	sameMachine := sameKernel || !isRecorded || d.isSameMachine(here, there)
	if sameMachine && sameBoot && (!isRecorded || there.Namespaces == here.Namespaces) {
		if (isDoubtful || !isRecorded) && slices.ContainsFunc(s.Nodes, alive) {
			s.EndedNS, s.Died, s.Forgotten = 0, false, false
			return nil
		}
		if isRecorded {
			return nil
		}
	}
	name := human.Printable(cmp.Or(there.Name, "another machine"))
	// Nodes of earlier versions hold no presence file.
	switch isAlive := d.hasPresence(s.Network) || !isRecorded && sameKernel && s.anyNodeAnswers(); {
	case isAlive && sameKernel:
		return &elsewhereError{s, "it runs in another container or namespace" + onMachine(there), true}
	case isAlive:
		return &elsewhereError{s, "it runs on " + name, true}
	case !sameMachine && !s.ended():
		return &elsewhereError{s, "it was started on " + name + ", and may still run there", false}
	}
	return nil
}

// isSameMachine compares this machine with one that has another boot ID.
func (d StateDir) isSameMachine(here, there Machine) bool {
	isLinux := there.Namespaces != "" // a container can share a private disk of a Mac
	return there.ID == here.ID && (there.Name == here.Name || !isLinux && isPrivateDisk(d.Path))
}

// anyNodeAnswers reports whether a node of this start replies at its address. It does not try TLS, since the
// addresses may then be those of other hosts.
func (s *State) anyNodeAnswers() bool {
	ctx, cancel := context.WithTimeout(context.Background(), idleTimeout)
	defer cancel()
	return s.KeyFile == "" && slices.Contains(Each(s.Nodes, func(node NodeState) bool {
		c, err := client.Dial(ctx, node.Addr)
		if err != nil {
			return false
		}
		defer c.Close()
		return c.Identity().StartID == s.StartID
	}), true)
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

func (d StateDir) presencePath(network string) string {
	return filepath.Join(d.networkDir(network), presenceFile)
}

// lockPresence returns the presence file with its shared lock, which nodes inherit.
func (d StateDir) lockPresence(network string) (*os.File, error) {
	file, err := os.OpenFile(d.presencePath(network), os.O_RDWR|os.O_CREATE, 0o600)
	if err == nil {
		if err = unix.Flock(int(file.Fd()), unix.LOCK_SH); err != nil {
			file.Close()
		}
	}
	return file, stateFailed(err, "lock the presence file of network %q", network)
}

// hasPresence reports whether a node holds the presence file. The test takes the lock for a moment, so it is
// repeated: another command may be making the same test.
func (d StateDir) hasPresence(network string) bool {
	file, err := os.OpenFile(d.presencePath(network), os.O_RDWR, 0) // NFS needs write access for this lock
	if err != nil {
		if file, err = os.Open(d.presencePath(network)); err != nil { // it may be mounted read-only
			return false
		}
	}
	defer file.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	return pollUntil(ctx, func() bool {
		return !errors.Is(unix.Flock(int(file.Fd()), unix.LOCK_EX|unix.LOCK_NB), unix.EWOULDBLOCK)
	}) != nil
}
