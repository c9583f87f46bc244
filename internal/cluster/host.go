package cluster

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/journal"
	"gossip/internal/parallel"
	"gossip/internal/problem"
	"gossip/internal/proc"
)

// A host does all that has to be done on the machine of a node: to its port, its process and its files. It is
// local, or a remote that asks a slice, which then uses local.
type host interface {
	// bind binds the ports of some nodes of next: their Addr, or if they have none, a block at PortsOrigin.
	bind(ctx context.Context, n *Network, next *State, ids []int) (hostLaunch, bindReply, error)
	inspect(node NodeState) processState
	// usage returns what the processes use, by node. Their memory takes longer to read.
	usage(nodes []NodeState, withMemory bool) map[int]usage
	// signal sends a signal, and waits for its effect. Dead nodes need none.
	signal(nodes []NodeState, sig unix.Signal) error
	// end ends a node, which first hands on what it accepted.
	end(ctx context.Context, s *State, node NodeState) (messagesLost bool, _ error)
	syncJournal(n *Network, id int)
	// removeFiles removes the files of a node that is gone. What stays goes with the next start.
	removeFiles(n *Network, id int)
}

// processState describes the process of a node. It counts as alive if its host is unreachable.
type processState struct {
	proc.Status
	unreachable error // why its host does not reply
}

func (p processState) canReply() bool { return p.Alive && !p.Suspended && p.unreachable == nil }

// usage is what a process uses; 0 where unknown.
type usage struct {
	PSSBytes int64
	CPU      time.Duration
}

// Host is a machine whose slice runs some of the nodes.
type Host struct {
	Name  string `json:"name"`  // for people
	Addr  string `json:"addr"`  // of the slice
	Nodes []int  `json:"nodes"` // ascending, also those that were removed
}

// hostIndex returns the position in Hosts of the host of a node; -1 for this machine.
func (s *State) hostIndex(id int) int {
	return slices.IndexFunc(s.Hosts, func(h Host) bool {
		_, found := slices.BinarySearch(h.Nodes, id)
		return found
	})
}

func (s *State) hostOf(id int) host {
	if i := s.hostIndex(id); i >= 0 {
		return s.remote(s.Hosts[i])
	}
	return local{}
}

// HostName returns the name of the host of a node; "" for this machine.
func (s *State) HostName(id int) string {
	if i := s.hostIndex(id); i >= 0 {
		return s.Hosts[i].Name
	}
	return ""
}

// A share is some nodes of one host.
type share struct {
	host  host
	nodes []NodeState
}

// shares groups nodes by their hosts.
func (s *State) shares(ids []int) (shares []share) {
	for _, id := range ids {
		h := s.hostOf(id)
		i := slices.IndexFunc(shares, func(other share) bool { return other.host == h })
		if i < 0 {
			i, shares = len(shares), append(shares, share{host: h})
		}
		node, _ := s.node(id)
		shares[i].nodes = append(shares[i].nodes, node)
	}
	return shares
}

func (s *State) inspect(node NodeState) processState { return s.hostOf(node.ID).inspect(node) }

func (s *State) usage(withMemory bool) map[int]usage {
	all := make(map[int]usage)
	ask := func(sh share) map[int]usage { return sh.host.usage(sh.nodes, withMemory) }
	for _, some := range parallel.Each(s.shares(s.ids()), ask) {
		maps.Copy(all, some)
	}
	return all
}

// checkReachable fails if the host of one of the nodes does not reply.
func (s *State) checkReachable(ids ...int) error {
	for _, id := range ids {
		node, _ := s.node(id)
		if err := s.inspect(node).unreachable; err != nil {
			return unreachableError(id, err)
		}
	}
	return nil
}

func unreachableError(id int, why error) error {
	return &problem.Error{Kind: problem.TimedOut, Text: fmt.Sprintf("node %d is unreachable", id), Err: why,
		Hint: "try again when its host is reachable; check with gossip list-nodes"}
}

// local is this machine.
type local struct{}

func processOf(node NodeState) proc.Process {
	return proc.Process{Node: node.ID, PID: node.PID, StartTime: node.StartTime, Addr: node.Addr}
}

func alive(node NodeState) bool { return processOf(node).Inspect().Alive }

func (local) inspect(node NodeState) processState {
	return processState{Status: processOf(node).Inspect()}
}

func (local) usage(nodes []NodeState, withMemory bool) map[int]usage {
	all := make(map[int]usage)
	for _, node := range nodes {
		if !alive(node) {
			continue
		}
		used := usage{CPU: proc.ProcessorTime(node.PID)}
		if withMemory {
			used.PSSBytes = proc.MemoryOf(node.PID)
		}
		all[node.ID] = used
	}
	return all
}

func (local) end(ctx context.Context, s *State, node NodeState) (bool, error) {
	return s.endNode(ctx, node, false)
}

func (local) syncJournal(n *Network, id int) { _ = journal.SyncPath(n.JournalPath(id)) }

func (local) removeFiles(n *Network, id int) {
	for _, path := range []string{n.LogPath(id), n.LogPath(id) + RotatedSuffix, n.JournalPath(id)} {
		_ = os.RemoveAll(path)
	}
}
