package gossip

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"time"

	"gossip/internal/core/dataset"
	"gossip/internal/core/slab"
	"gossip/protocol"
)

// Arena is what the nodes on one goroutine have in common: their protocol, their source of randomness, the
// current Step, and the memory blocks of their paths and arrivals. A block stays in memory as long as any part
// of it is in use. A real node has an Arena of its own.
type Arena struct {
	hasByzantine bool // some node had a SetConduct event
	forger       forger

	cfg           ArenaConfig
	newBehavior   func() protocol.Behavior
	newMembership func(contacts Peers) Membership // nil if the peers are fixed
	modulus       int64                           // of message times, see messageClock
	paths         PathAllocator
	arrivals      slab.Allocator[Arrival]
	admission     admission // only a node with an Arena of its own has limits
	lastLookup    lastLookup
	lastNotices   [2]*singleNotice // with the value 0, and with another one
	lastList      *Control         // see contentOfList
	contacts      []NodeID         // the result of Env.Contacts
	maxActions    int              // of a Step, see maxAddedActions
	driverEncodes bool             // see Config.EncodesPackets
	hasUrgent     bool             // a node has stored an urgent message, or has heard of one

	now      time.Duration // of the current Step
	actions  []Action      // that this Step returns
	received *Packet       // see InnerEnv.Received
}

// ArenaConfig describes what the nodes have in common.
type ArenaConfig struct {
	MaxNodes int       // no node of the network has a larger ID; 0 means DefaultMaxNodes
	Protocol *Protocol // see package catalog
	Founders int       // nodes 1 to this started the network, so they are known to exist; 0: all
	Graph    Graph     // optional, see Arena.PeersOf

	Grace  time.Duration // how long deletions in the shared state are remembered; 0 means DefaultGrace
	Budget int           // bytes of a Delta; 0 means DefaultBudget
	// Dense says that each node is a peer of a large fraction of all nodes. Offers to a few random peers then
	// reach all nodes.
	Dense bool

	// Signer makes the nodes sign their messages, and reject all copies that are not authentic. With nil they
	// neither make nor check signatures.
	Signer Signer

	// Rand is the only source of randomness.
	Rand *rand.Rand

	// PathsKept is the number of paths that a node keeps for each message. 0 means 64 or, with more peers,
	// one for each peer. It does not apply to InnerEnv.AcceptCopy, which keeps all paths.
	PathsKept int

	// AcceptsContact reports whether a peer accepts that a node contacts it; nil means that every peer
	// does. If a peer refuses, the node tries up to HuntLimit others (Demers et al. 1987, section 1.4:
	// connection limit and hunting).
	AcceptsContact func(peer NodeID) bool
	HuntLimit      int

	// IsByzantine reports whether a node misbehaves because of a fault; nil means that none does. It is only
	// for metrics, see InnerEnv.IsByzantine.
	IsByzantine func(NodeID) bool
	// IsLiar is the same for the nodes that lie, see InnerEnv.IsLiar.
	IsLiar func(NodeID) bool
	// Liars are the nodes that lie now, see InnerEnv.Liars; nil means none. The driver may change the list between two
	// Steps.
	Liars *PeerList
}

// NodeConfig describes one node.
type NodeConfig struct {
	ID    NodeID  // 1 to ArenaConfig.MaxNodes
	Peers Peers   // may implement Weights; with a membership they are the contacts, ascending
	Value float64 // the node's value for aggregation; other protocols ignore it

	Topics   []string       // to which the node subscribes from its start
	Examples *dataset.Share // for a protocol that learns; nil means none
}

// maxAddedActions stops an endless loop in a user's protocol before its packets fill the memory.
const maxAddedActions = 1 << 21

// NewArena returns an Arena that no node uses yet.
func NewArena(cfg ArenaConfig) (*Arena, error) {
	if cfg.MaxNodes < 0 || cfg.MaxNodes > MaxNodeID {
		return nil, fmt.Errorf("the largest node ID must be between 1 and %d, not %d",
			MaxNodeID, cfg.MaxNodes)
	}
	if cfg.Rand == nil {
		return nil, fmt.Errorf("no random number generator is configured")
	}
	if cfg.Protocol == nil {
		return nil, fmt.Errorf("no protocol is configured")
	}
	if cfg.MaxNodes == 0 {
		cfg.MaxNodes = DefaultMaxNodes
	}
	p := cfg.Protocol
	setup, err := p.info.Prepare(p.values)
	if err != nil {
		return nil, err
	}
	membership, err := p.membership.prepare(p.membershipValues)
	if err != nil {
		return nil, err
	}
	a := &Arena{
		cfg: cfg, modulus: 1, newBehavior: setup.New, newMembership: membership.New, maxActions: math.MaxInt,
	}
	if p.info.IsAdded {
		a.maxActions = cfg.MaxNodes + maxAddedActions
	}
	for a.modulus < int64(cfg.MaxNodes) {
		a.modulus *= 2
	}
	return a, nil
}

// Init makes *n a node without messages, whatever it was before. The node assumes that the links to all
// its peers are up.
func (a *Arena) Init(n *Node, cfg NodeConfig) error {
	if cfg.ID < 1 || int(cfg.ID) > a.cfg.MaxNodes {
		return fmt.Errorf("node ID %d is not between 1 and %d, the largest ID of this network",
			cfg.ID, a.cfg.MaxNodes)
	}
	if cfg.Peers == nil {
		return fmt.Errorf("node %d has no list of peers", cfg.ID)
	}
	if err := checkValue(cfg.Value); err != nil {
		return fmt.Errorf("node %d: %w", cfg.ID, err)
	}
	a.lastLookup = lastLookup{} // it may be about the old store of *n
	p := a.cfg.Protocol
	*n = Node{
		id: cfg.ID, peers: cfg.Peers, arena: a, store: Store{arena: a}, behavior: a.newBehavior(),
	}
	if a.newMembership != nil {
		n.peers, n.hasMembership = a.newMembership(cfg.Peers), true
	}
	if p.linger > 0 {
		n.ensureExtras().linger, n.lingers = &lingering{linger: p.linger}, true
	}
	if err := n.setFirstTopics(cfg.Topics); err != nil {
		return fmt.Errorf("node %d: %w", cfg.ID, err)
	}
	if aggregator, ok := n.behavior.(Aggregator); ok {
		aggregator.SetValue(cfg.ID, cfg.Value)
	}
	if learner, ok := n.behavior.(Learner); ok {
		learner.SetExamples(cmp.Or(cfg.Examples, new(dataset.Share)))
	}
	return nil
}
