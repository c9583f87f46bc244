package host

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/proc"
)

// A Host does everything that has to be done on the machine of a node: it binds the node's port, controls its process,
// and manages its files. A Host is either Local or a slice.Client, whose slice uses Local on the other machine. A Host
// serves one start of one network.
type Host interface {
	// Bind begins a Launch. next is the record that the network will have after the launch, and ids are the nodes to
	// start. Bind binds the port in the Addr of each of these nodes. If the nodes have no addresses yet, they get a
	// block of ports at next.PortsOrigin.
	Bind(ctx context.Context, next *record.Network, ids []int) (Launch, Bound, error)

	// Inspect returns the status of the process of a node. The status may be up to 100 ms old.
	Inspect(node record.Node) Status
	// DiscardStatus makes the next Inspect look at the processes again.
	DiscardStatus()
	// Usage returns the resources that the live processes use, by node ID. withMemory makes the call slower.
	Usage(nodes []record.Node, withMemory bool) map[int]Usage

	// Signal sends a signal, and waits for its effect. It skips dead nodes. In place of SIGTERM, a node gets the
	// equivalent request if it replies, so that its handover can take as long as it needs.
	Signal(nodes []record.Node, sig unix.Signal) error
	// End ends a node. The node first hands its accepted messages to a peer.
	End(ctx context.Context, node record.Node, progress Progress) (Loss, error)

	// ReadSaved returns the peers and subscriptions that nodes of the durable network rec have saved.
	ReadSaved(rec *record.Network, ids []int) statedir.Saved
	// SyncJournal flushes the journal of a node to the disk.
	SyncJournal(id int)
	// RemoveFiles removes the log and the data of a removed node. If that fails, the next start removes them.
	RemoveFiles(id int)
}

// A Launch is a set of processes that are being started on one host. It begins with Host.Bind. Its methods are called
// in the order in which they are listed here. After a failure, only Close follows.
type Launch interface {
	// Spawn starts the processes, and returns when they are ready. It calls progress with the number of ready
	// processes. It may also call progress with 0, only to show that it is still at work.
	Spawn(ctx context.Context, next *record.Network, o SpawnOptions, progress func(ready int)) (
		[]record.Node, error)
	// OpenGate tells nodes with a membership that all nodes are ready, so that they begin together. See
	// handover.Handover.AwaitOthers.
	OpenGate(ctx context.Context) error
	// Commit tells the host to keep the new processes. It is called just before next is written to the state file.
	// Until the commit, the new nodes end when the calling process ends. progress is for the replaced processes.
	Commit(ctx context.Context, next *record.Network, progress Progress) error
	// EndReplaced ends the processes that the new ones replace. A slice ends them at the commit already, so its client
	// only returns the result here.
	EndReplaced(ctx context.Context) (Loss, error)
	// Close ends the launch. If the launch has failed and its processes are not in the state file, Close kills them.
	Close(hasFailed bool) error
}

// Progress is called during a handover, with the number of messages that the node has sent so far. It may be nil.
type Progress func(sent int)

// Commands and slices exchange the following types as JSON, so their fields must not be renamed.

// Loss says what an ending node could not hand over. It is zero if peers have taken everything.
type Loss struct {
	MessagesLost bool `json:",omitempty"` // some messages or the shared state are not known to be at a peer
	Unconfirmed  int  `json:",omitempty"` // the number of these messages; 0 if the node has not said it
}

// Bound is the result of Host.Bind.
type Bound struct {
	Addrs    map[int]string // the bound addresses, by node ID
	Journals map[int]int64  // the sizes of the journals that exist, in bytes, by node ID
}

// SpawnOptions are the settings of Launch.Spawn.
type SpawnOptions struct {
	// Timeout is how long the nodes may take to be ready.
	Timeout time.Duration
	// WithPeers gives the nodes their peers at their start. It is set if all nodes of the network start together;
	// otherwise the nodes are informed later.
	WithPeers bool

	Keys *SigningKeys `json:",omitempty"` // nil unless the network is signed
	Data []byte       `json:",omitempty"` // the training data, or nil; see dataset.Set.Encode
}

// Usage has the resources that a process uses. A field is 0 if its value is unknown.
type Usage struct {
	PSSBytes int64
	CPU      time.Duration
}

// Status describes the process of a node. The process counts as alive if its host is unreachable.
type Status struct {
	proc.Status
	Unreachable error `json:"-"` // why the host does not reply; nil if it does
}

// CanReply reports whether a request to the node is worth waiting for.
func (s Status) CanReply() bool { return s.Alive && !s.Suspended && s.Unreachable == nil }

// UnreachableError is the error for a node whose host does not reply.
func UnreachableError(id int, why error) error {
	err := &problem.Error{Kind: problem.TimedOut, Text: fmt.Sprintf("node %d is unreachable", id), Err: why}
	return err.Offer("try again when its host is reachable; to check that", "list-nodes")
}
