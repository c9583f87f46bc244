package cluster

import (
	"cmp"
	"maps"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/layout"
	"gossip/internal/cluster/record"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

// StartOptions describe a network to be started.
type StartOptions struct {
	Network string          // the name of the network; see record.ValidName
	Graph   *topology.Graph // the graph that gives the nodes their IDs, and the links their weights
	Spec    topology.Spec   // the description of Graph that the state file keeps

	Host        string // address to listen on; empty means 127.0.0.1
	PortsOrigin int    // node i listens on port PortsOrigin + i; 0 finds a free block of ports
	Open        bool   // the nodes serve all callers; cannot be combined with TLS
	// TLS makes the nodes serve only callers that prove that they hold the key of the network. Even if TLS is false,
	// the nodes require a key in two cases: they run on other hosts, or the kernel cannot identify callers and Open is
	// false.
	TLS bool
	Placement

	Protocol   string            // the protocol of all nodes, including later ones; empty means the default
	Membership string            // the membership of all nodes; empty means static
	Params     map[string]string // the parameters of the protocol and the membership
	NodeArgs   []string          // further arguments of every node; absolute paths only
	OwnArgs    map[int][]string  // further arguments of individual nodes, by node ID
	Topics     map[int][]string  // the topics that individual nodes subscribe to, by node ID
	Rules      record.Rules      // what nodes get that are added later

	Node    settings.Node
	Links   link.Settings
	Durable bool // the nodes keep journals, and Resume can bring the network back

	StartSettings map[string]string // see record.Network

	Data *dataset.Set // the training data; nil unless the protocol learns

	// Seed determines the random choices, losses and delays of the nodes, and their shares of Data. If it is nil, each
	// process draws its own seed, and Data is divided as for the seed 0.
	Seed *uint64

	// EndWithParent ends the nodes when this process ends, even by SIGKILL. That includes nodes that the
	// returned Network adds or restarts, but not those that another process adds. Keep the Network as long
	// as the nodes have to live.
	EndWithParent bool

	// ReadyTimeout is how long the nodes may take to be ready. 0 means 10 s, plus 20 ms for each node and 1 ms for
	// each link. An otherwise idle machine needs 3 ms for a node and 0.1 ms for a link.
	ReadyTimeout time.Duration
	// Progress, unless nil, is called with the number of ready nodes each time it grows.
	Progress func(ready, total int)

	movesIfTaken bool // a resumed network gets free ports if its saved ports cannot be bound
}

const defaultHost = "127.0.0.1"

// complete validates the options, and returns them with their defaults filled in.
func (o StartOptions) complete() (StartOptions, error) {
	if err := record.ValidName(o.Network); err != nil {
		return o, err
	}
	if o.Graph == nil || o.Graph.Len() == 0 {
		return o, problem.Usagef("a network needs at least one node")
	}

	lastID := o.Graph.ID(o.Graph.Len() - 1)
	if lastID > gossip.MaxNodeID {
		return o, problem.Usagef("node ID %d exceeds the maximum, %d", lastID, gossip.MaxNodeID)
	}
	if o.Node.Signed {
		if err := checkSignedIDs(lastID); err != nil {
			return o, err
		}
	}
	if err := o.checkPlacement(); err != nil {
		return o, err
	}

	o.Host = cmp.Or(o.Host, defaultHost)
	if o.Hosts() > 0 {
		o.Host = "" // each slice chooses the address of its nodes
		o.TLS = true
	}
	o.ReadyTimeout = cmp.Or(o.ReadyTimeout, readyTimeout(o.Graph.Len(), o.Graph.EdgeCount()))
	return o, host.CheckPorts(o.PortsOrigin, lastID)
}

// readyTimeout returns how long the given numbers of nodes and links may take to come up.
func readyTimeout(nodes, links int) time.Duration {
	return 10*time.Second + time.Duration(nodes)*20*time.Millisecond + time.Duration(links)*time.Millisecond
}

// planNetwork returns the network that the options describe, without processes or files. It fails if this machine
// cannot run it.
func (d StateDir) planNetwork(o StartOptions) (*Network, error) {
	n := d.newNetwork(newRecord(o))
	needsKey := o.TLS || host.CheckCallers(&n.record) != nil
	if needsKey {
		n.requireKey(cmp.Or(o.KeyFile, n.dir.KeyPath()))
	}

	for _, id := range n.record.IDs() {
		if err := n.record.SetTopics(id, o.Topics[id]); err != nil {
			return nil, err
		}
	}
	if o.Hosts() == 0 {
		if err := host.CheckCapacity(&n.record, n.record.IDs()); err != nil {
			return nil, err
		}
	}
	return n, nil
}

func newRecord(o StartOptions) record.Network {
	lastID := o.Graph.ID(o.Graph.Len() - 1)
	rec := record.Network{
		Format:      record.PlainFormat,
		Network:     o.Network,
		CreatedNS:   time.Now().UnixNano(),
		Host:        o.Host,
		PortsOrigin: o.PortsOrigin,
		AnyPorts:    o.PortsOrigin == 0,
		Protocol:    o.Protocol,
		Membership:  o.Membership,
		Params:      catalog.WithCurrentDefaults(o.Membership, o.Protocol, maps.Clone(o.Params)),
		Seed:        o.Seed,
		NextID:      lastID + 1,
		MaxNodes:    maxNodes(lastID),
		StartNodes:  o.Graph.Len(),
		Durable:     o.Durable,
		NodeArgs:    append(o.Node.Args(), o.NodeArgs...),
		OwnArgs:     o.OwnArgs,
		Rules:       o.Rules,

		StartSettings: o.StartSettings,
	}
	for id := range o.Graph.IDs() {
		rec.Nodes = append(rec.Nodes, record.Node{ID: id, Group: record.NoGroup})
	}

	if o.Data != nil {
		addDataArgs(&rec, o)
	}
	if o.Open {
		rec.SetOpen(true)
	}

	layout.SetGraph(&rec, o.Spec, o.Graph, rec.IDs())
	rec.ReplaceFaults(nil, record.LinkFaults(o.Links), time.Now()) // the record stores link settings as faults
	return rec
}

// idGrowthFactor leaves room for nodes that join: IDs may grow to this multiple of the highest ID at the start.
const idGrowthFactor = 4

// maxNodes returns the largest ID that a node can ever get, given the highest ID at the start. The nodes derive their
// message times from this limit, so it cannot be raised later.
func maxNodes(lastID int) int {
	wanted := max(gossip.DefaultMaxNodes, idGrowthFactor*lastID)
	return min(wanted, gossip.MaxNodeID)
}
