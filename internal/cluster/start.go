package cluster

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"time"

	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/topology"
)

// StartOptions describe a network to be started.
type StartOptions struct {
	Network string          // see ValidName
	Graph   *topology.Graph // its ids become the ids of the nodes, its weights those of the links
	Spec    topology.Spec   // of the graph, for the record

	Host        string // address to listen on; empty means 127.0.0.1
	PortsOrigin int    // node i listens on this + i; 0 finds a free block

	Protocol   string            // of every node, also of those added later; empty means the default
	Membership string            // likewise
	Params     map[string]string // of both
	NodeArgs   []string          // further arguments of every node; absolute paths only

	Durable bool // the nodes keep journals, and Resume can bring the network back

	Links []Fault // Latency, LatencyBetween and Loss, if any

	// EndWithParent ends the nodes when this process ends, even by SIGKILL. That includes nodes that the
	// returned Network adds or restarts, but not those that another process adds. Keep the Network as long
	// as the nodes have to live.
	EndWithParent bool

	// ReadyTimeout is how long the nodes may take to be ready; 0 means 10 s, 20 ms for each node and 1 ms
	// for each link. Idle cores need 3 ms for a node and 0.1 ms for a link.
	ReadyTimeout time.Duration
	// Progress, unless nil, is called with the number of ready nodes each time it grows.
	Progress func(ready, total int)
}

const defaultHost = "127.0.0.1"

func (o StartOptions) complete() (StartOptions, error) {
	if err := ValidName(o.Network); err != nil {
		return o, err
	}
	if o.Graph == nil || o.Graph.Len() == 0 {
		return o, problem.Usagef("a network needs at least one node")
	}
	last := o.Graph.ID(o.Graph.Len() - 1)
	if last > gossip.MaxNodeID {
		return o, problem.Usagef("node id %d is above the largest one, %d", last, gossip.MaxNodeID)
	}
	if err := checkZones(o.Spec.Kind, o.Links); err != nil {
		return o, err
	}
	if o.Host == "" {
		o.Host = defaultHost
	}
	o.ReadyTimeout = cmp.Or(o.ReadyTimeout, readyTimeout(o.Graph.Len(), o.Graph.EdgeCount()))
	return o, checkPorts(o.PortsOrigin, last)
}

func readyTimeout(nodes, links int) time.Duration {
	return 10*time.Second + time.Duration(nodes)*20*time.Millisecond + time.Duration(links)*time.Millisecond
}

// Start starts a whole network, or nothing. Without an error, every node replies and has its links. If it
// fails or this process is killed meanwhile, no process is left and no port is taken.
func (d StateDir) Start(ctx context.Context, o StartOptions) (*Network, error) {
	o, err := o.complete()
	if err != nil {
		return nil, err
	}
	if err := costOf(o.Graph).Check(); err != nil {
		return nil, err
	}
	protocol, err := gossip.NewProtocolOver(o.Membership, o.Protocol, o.Params)
	if err == nil { // else the nodes say what is wrong
		if err := checkCores(o.Graph.Len(), protocol.Period(), runtime.NumCPU()); err != nil {
			return nil, err
		}
	}
	lock, err := d.lock(ctx, o.Network, lockWait)
	if err != nil {
		return nil, err
	}
	defer lock.Close()
	if err := d.checkNameFree(ctx, o.Network); err != nil {
		return nil, err
	}
	ids := slices.Collect(o.Graph.IDs())
	bound, origin, err := bindPorts(ctx, o.Host, o.PortsOrigin, ids,
		State{Membership: o.Membership}.HasMembership())
	if err != nil {
		d.removeUnused(o.Network)
		return nil, err
	}
	defer bound.close()
	o.PortsOrigin = origin
	n := &Network{dir: d, lock: lock, state: newState(o, bound), endWithParent: o.EndWithParent}
	if err := n.replaceEarlier(func() error { return n.launchAll(ctx, o, bound) }); err != nil {
		return nil, err
	}
	return n, nil
}

// replaceEarlier calls start, and removes what an earlier network of that name has left. A durable one can be
// resumed until start has recorded the new one.
func (n *Network) replaceEarlier(start func() error) error {
	d, name := n.dir, n.state.Network
	var kept []string
	if earlier, err := d.readState(name); err == nil && earlier.Durable {
		kept = []string{earlier.journalsName(), stateFile}
	}
	if err := d.emptyDir(name, kept...); err != nil {
		return err
	}
	if err := start(); err != nil {
		defer d.removeUnused(name)
		return errors.Join(err, d.emptyDir(name, kept...))
	}
	if kept != nil {
		_ = os.RemoveAll(filepath.Join(d.networkDir(name), kept[0])) // or the next start does
	}
	return nil
}

// checkNameFree fails if a network of that name is running, or has died with messages on the disk.
func (d StateDir) checkNameFree(ctx context.Context, network string) error {
	s, err := d.readState(network)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if s.Durable && s.summary().Condition == Died {
		return &problem.Error{Kind: problem.Busy,
			Text: fmt.Sprintf("durable network %q has died, and a new one would delete its messages",
				network),
			Hint: resumeHint(network) + "\ngossip stop-network -N " + network + " allows a new one"}
	}
	return d.ensureEnded(ctx, s)
}

// ensureEnded fails if the network runs. It first finishes a stop that was interrupted.
func (d StateDir) ensureEnded(ctx context.Context, s *State) error {
	if s.Stopping && !s.ended() {
		return d.endNodes(ctx, s)
	}
	network := s.Network
	if living := s.countAlive(); living > 0 {
		return &problem.Error{Kind: problem.Busy,
			Text: fmt.Sprintf("network %q is already running, with %s", network, human.Count(living, "node")),
			Hint: fmt.Sprintf("gossip stop-network -N %s, "+
				"or start another one beside it with -N NAME", network)}
	}
	return nil
}

// removeUnused removes the directory of a network if it was only created for the lock.
func (d StateDir) removeUnused(network string) {
	if _, err := d.readState(network); errors.Is(err, fs.ErrNotExist) {
		_ = d.removeDir(network)
	}
}

func newState(o StartOptions, bound ports) State {
	last := o.Graph.ID(o.Graph.Len() - 1)
	state := State{
		Format: stateFormat, Network: o.Network, Durable: o.Durable,
		CreatedNS: time.Now().UnixNano(), Host: o.Host, PortsOrigin: o.PortsOrigin,
		Protocol: o.Protocol, Membership: o.Membership, Params: maps.Clone(o.Params), NodeArgs: o.NodeArgs,
		NextID: last + 1, MaxNodes: maxNodes(last), StartNodes: o.Graph.Len(),
	}
	for i, p := range bound {
		state.Nodes = append(state.Nodes, NodeState{ID: o.Graph.ID(i), Addr: p.addr, Group: NoGroup})
	}
	state.setGraph(o.Spec, o.Graph, state.ids())
	state.replaceFaults(nil, o.Links)
	return state
}

// launchAll spawns all nodes, waits until they are ready, and records them.
func (n *Network) launchAll(ctx context.Context, o StartOptions, bound ports) error {
	state := &n.state
	state.StartID, state.BootID = rand.Text(), bootID()
	if state.Durable {
		if err := os.MkdirAll(n.journalDir(), 0o700); err != nil {
			return stateFailed(err, "create the directory of the journals")
		}
	}
	if state.HasMembership() {
		if err := n.writeNewKey(); err != nil {
			return err
		}
	}
	return n.launch(state, func(l *launch) error {
		for i := range state.Nodes {
			if ctx.Err() != nil {
				return problem.Wrap(context.Cause(ctx), "spawn the nodes")
			}
			node := &state.Nodes[i]
			if err := l.spawn(node, bound[i], state.Peers(node.ID)); err != nil {
				return err
			}
			// A command line has the peers, but no faults; a list of contacts has both.
			node.NotInformed = len(state.Faults) > 0 && !state.HasMembership()
		}
		if err := l.waitReady(ctx, o.ReadyTimeout, o.Progress); err != nil {
			return err
		}
		if _, err := n.inform(ctx, n.notInformed()); err != nil {
			return err
		}
		if state.HasMembership() {
			if err := state.awaitJoined(ctx, state.ids()...); err != nil {
				return err
			}
		}
		return n.dir.writeState(state)
	})
}

// maxNodes returns the largest id that a node can ever get. The nodes derive their message times from it,
// so it cannot grow later. Three times as many nodes can be added as there are at the start.
func maxNodes(lastID int) int {
	return min(max(gossip.DefaultMaxNodes, 4*lastID), gossip.MaxNodeID)
}
