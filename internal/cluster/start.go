package cluster

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"time"

	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/internal/proc"
	"gossip/topology"
)

// StartOptions describe a network to be started.
type StartOptions struct {
	Network string          // see ValidName
	Graph   *topology.Graph // its ids become the ids of the nodes, its weights those of the links
	Spec    topology.Spec   // of the graph, for the record

	Host        string // address to listen on; empty means 127.0.0.1
	PortsOrigin int    // node i listens on this + i; 0 finds a free block
	TLS         bool   // with a new key. On other hosts it is always used
	Open        bool   // the nodes serve all callers; not with TLS
	Placement

	Protocol   string            // of every node, also of those added later; empty means the default
	Membership string            // likewise
	Params     map[string]string // of both
	NodeArgs   []string          // further arguments of every node; absolute paths only
	OwnArgs    map[int][]string  // those of single nodes, by id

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
		return o, problem.Usagef("node ID %d exceeds the maximum, %d", last, gossip.MaxNodeID)
	}
	if err := checkZones(o.Spec.Kind, o.Links); err != nil {
		return o, err
	}
	if err := o.checkPlacement(); err != nil {
		return o, err
	}
	if o.Host = cmp.Or(o.Host, defaultHost); o.Hosts() > 0 {
		o.Host, o.TLS = "", true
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
	n := &Network{dir: d, state: newState(o)}
	if o.TLS {
		n.state.Format, n.state.KeyFile = tlsFormat, cmp.Or(o.KeyFile, n.keyPath())
	}
	if o.Hosts() == 0 {
		if err := n.state.checkShare(n.state.ids()); err != nil {
			return nil, err
		}
	}
	if n.lock, err = d.lock(ctx, o.Network, lockWait); err != nil {
		return nil, err
	}
	defer n.lock.Close()
	if err := d.checkNameFree(ctx, o.Network); err != nil {
		return nil, err
	}
	err = n.startOrUndo(ctx, o, func(l *launch, job *nomadProcess) error {
		return n.replaceEarlier(l, func() error { return n.launchAll(ctx, o, l, job) })
	})
	if err != nil {
		return nil, err
	}
	return n, nil
}

// startOrUndo finds the hosts, binds the ports of all nodes, and calls rest, which has to close the launch.
// After a failure it releases the hosts.
func (n *Network) startOrUndo(ctx context.Context, o StartOptions,
	rest func(*launch, *nomadProcess) error) (err error) {
	s := &n.state
	var job *nomadProcess
	defer func() {
		if job.close(); err == nil {
			return
		}
		n.lifeline.close()
		if left := n.dir.release(context.WithoutCancel(ctx), s.Network); left != nil {
			err = withLeftovers(err, left)
		}
		n.dir.removeUnused(s.Network)
	}()
	if o.EndWithParent {
		if n.lifeline, err = newLifeline(); err != nil {
			return err
		}
	}
	if s.StartID = rand.Text(); len(s.Hosts)+o.Hosts() == 0 {
		s.BootID, s.Machine = proc.BootID(), currentMachine()
	}
	if err := s.checkCallers(); err != nil {
		return err
	}
	if err := n.makeKey(); err != nil {
		return err
	}
	if o.Hosts() > 0 {
		if job, err = n.place(ctx, o); err != nil {
			return err
		}
	}
	l, err := n.bind(ctx, s, s.ids())
	if err != nil {
		return err
	}
	return rest(l, job)
}

// replaceEarlier calls launchAll and closes the launch. It removes what an earlier network of that name has
// left; a durable one can be resumed until the new one is recorded.
func (n *Network) replaceEarlier(l *launch, launchAll func() error) error {
	d, name := n.dir, n.state.Network
	kept := []string{keyName, hostsFile}
	earlier, err := d.readState(name)
	if err == nil && earlier.Durable {
		kept = append(kept, earlier.journalsName(), stateFile, backupFile)
	}
	if err := d.emptyDir(name, kept...); err != nil {
		return l.close(err)
	}
	if err := l.close(launchAll()); err != nil {
		n.state.removeRemoteJournals()
		return errors.Join(err, d.emptyDir(name, kept...))
	}
	d.removeOtherJournals(&n.state)
	if earlier != nil {
		earlier.removeRemoteJournals()
	}
	return nil
}

// checkNameFree fails if a network of that name is running, or has died with messages on the disk.
func (d StateDir) checkNameFree(ctx context.Context, network string) error {
	s, err := d.readState(network)
	if errors.Is(err, fs.ErrNotExist) {
		return d.release(ctx, network)
	}
	if err != nil {
		return nameTaken(err)
	}
	if s.fromBackup && !s.anyAlive() {
		return &problem.Error{Kind: problem.Busy,
			Text: fmt.Sprintf("the state file of durable network %q is damaged, and starting a new one would "+
				"delete its journals", network),
			Hint: resumeHint(network) + " from the backup of that file"}
	}
	if s.Durable && s.summary().Condition == Died {
		return &problem.Error{Kind: problem.Busy,
			Text: fmt.Sprintf("durable network %q has died, and starting a new one would delete its messages",
				network),
			Hint: resumeHint(network) + "\ngossip stop-network -N " + network + " lets you start a new one"}
	}
	return d.ensureEnded(ctx, s)
}

// ensureEnded fails if the network runs. It finishes a stop that was interrupted.
func (d StateDir) ensureEnded(ctx context.Context, s *State) error {
	if s.Stopping && !s.ended() {
		return d.endNodes(ctx, s)
	}
	network := s.Network
	if living := s.countAlive(); living > 0 {
		err := &problem.Error{Kind: problem.Busy,
			Text: fmt.Sprintf("network %q is already running, with %s", network, human.Count(living, "node")),
			Hint: fmt.Sprintf(
				"stop it with gossip stop-network -N %s, or start a second network with "+
					"-N NAME --ports-origin 0", network)}
		if s.Durable {
			err.Hint += "\nit is durable: a new network of that name deletes its journals"
		}
		return err
	}
	return d.release(ctx, network)
}

// removeUnused removes the directory of a network if it was only created for the lock.
func (d StateDir) removeUnused(network string) {
	if _, err := d.readState(network); errors.Is(err, fs.ErrNotExist) && !d.holdsHosts(network) {
		_ = d.removeDir(network)
	}
}

func newState(o StartOptions) State {
	last := o.Graph.ID(o.Graph.Len() - 1)
	state := State{
		Format: stateFormat, Network: o.Network, Durable: o.Durable,
		CreatedNS: time.Now().UnixNano(), Host: o.Host, PortsOrigin: o.PortsOrigin,
		Protocol: o.Protocol, Membership: o.Membership, Params: maps.Clone(o.Params), NodeArgs: o.NodeArgs,
		NextID: last + 1, MaxNodes: maxNodes(last), StartNodes: o.Graph.Len(), OwnArgs: o.OwnArgs,
	}
	for id := range o.Graph.IDs() {
		state.Nodes = append(state.Nodes, NodeState{ID: id, Group: NoGroup})
	}
	if o.Open {
		state.setOpen(true)
	}
	state.setGraph(o.Spec, o.Graph, state.ids())
	state.replaceFaults(nil, o.Links)
	return state
}

// launchAll spawns all nodes, waits until they are ready, and records them.
func (n *Network) launchAll(ctx context.Context, o StartOptions, l *launch, job *nomadProcess) error {
	state := &n.state
	if err := state.checkAddresses(); err != nil {
		return err
	}
	for i := range state.Nodes {
		state.Nodes[i].NotInformed = false // each gets its peers at its start
	}
	if err := l.spawn(ctx, spawnOptions{Timeout: o.ReadyTimeout, WithPeers: true}, o.Progress); err != nil {
		return err
	}
	if state.HasMembership() {
		if err := state.awaitJoined(ctx, state.ids()...); err != nil {
			return err
		}
	}
	if len(state.Hosts) > 0 {
		if err := n.dir.recordHosts(state); err != nil {
			return err
		}
	}
	job.keep()
	if err := l.commit(ctx); err != nil {
		return err
	}
	return n.dir.writeState(state)
}

// maxNodes returns the largest id that a node can ever get. The nodes derive their message times from it,
// so it cannot grow later. Three times as many nodes can be added as there are at the start.
func maxNodes(lastID int) int {
	return min(max(gossip.DefaultMaxNodes, 4*lastID), gossip.MaxNodeID)
}
