package host

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/real/proc"
)

// A Host does all that has to be done on the machine of a node: to its port, its process and its files. It is
// Local, or the client of a slice, which then uses Local on its own machine. A Host serves one start of one
// network.
type Host interface {
	// Bind begins a Launch. It binds the ports of some nodes of next: their Addr, or if they have none, a
	// block at PortsOrigin.
	Bind(ctx context.Context, next *record.Network, ids []int) (Launch, Bound, error)
	// Inspect returns the status of the process of a node. It may be up to 100 ms old.
	Inspect(node record.Node) Status
	// DiscardStatus makes the next Inspect look at the processes again.
	DiscardStatus()
	// Usage returns what the live processes use, by node. Their memory takes longer to read.
	Usage(nodes []record.Node, withMemory bool) map[int]Usage
	// Signal sends a signal, and waits for its effect. Dead nodes need none.
	Signal(nodes []record.Node, sig unix.Signal) error
	// End ends a node, which first hands on what it accepted. messagesLost is true if no peer took that.
	End(ctx context.Context, node record.Node) (messagesLost bool, _ error)
	// SyncJournal flushes the journal of a node to the disk.
	SyncJournal(id int)
	// RemoveFiles removes the log and the journal of a removed node. The next start removes what it cannot.
	RemoveFiles(id int)
}

// A Launch is a set of processes that are being started on one host. It begins with Host.Bind, and its methods
// are called in this order. After a failure, only Close follows.
type Launch interface {
	// Spawn starts the processes, and returns when they are ready. progress gets their number, or 0.
	Spawn(ctx context.Context, next *record.Network, o SpawnOptions, progress func(ready int)) (
		[]record.Node, error)
	// OpenGate lets nodes with a membership begin.
	OpenGate(ctx context.Context) error
	// Commit comes just before next is recorded. Until then the nodes end if this process does.
	Commit(ctx context.Context, next *record.Network) error
	// EndReplaced ends the processes that the new ones replace. A slice has done so at the commit.
	EndReplaced(ctx context.Context) (messagesLost bool, _ error)
	// Close lets the processes run on if they are recorded; else it kills them.
	Close(hasFailed bool) error
}

// Commands and slices exchange the following types as JSON, so their fields keep their names.

// Bound is the result of Host.Bind.
type Bound struct {
	Addrs    map[int]string // by node
	Journals map[int]int64  // the sizes of the journals that exist, in bytes, by node
}

// SpawnOptions are the settings of Launch.Spawn.
type SpawnOptions struct {
	Timeout   time.Duration // until all nodes are ready
	WithPeers bool          // all nodes of the network start; else the nodes are informed later
	Keys      *SigningKeys  `json:",omitempty"` // nil unless the network is signed
	Data      []byte        `json:",omitempty"` // nil unless the nodes learn; see dataset.Set.Encode
}

// Usage is what a process uses; 0 where unknown.
type Usage struct {
	PSSBytes int64
	CPU      time.Duration
}

// Status describes the process of a node. It counts as alive if its host is unreachable.
type Status struct {
	proc.Status
	Unreachable error `json:"-"` // why its host does not reply; nil if it does
}

// CanReply reports whether a request to the node is worth waiting for.
func (s Status) CanReply() bool { return s.Alive && !s.Suspended && s.Unreachable == nil }

// UnreachableError is the error for a node whose host does not reply.
func UnreachableError(id int, why error) error {
	return &problem.Error{Kind: problem.TimedOut, Text: fmt.Sprintf("node %d is unreachable", id), Err: why,
		Hint: "try again when its host is reachable; check with gossip list-nodes"}
}
