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
// of it is in use. A real node has its own Arena.
type Arena struct {
	hasByzantine bool   // a SetConduct event has changed the conduct of some node
	forger       forger // makes the forged messages of the nodes with the conduct Corrupts

	cfg           ArenaConfig
	newBehavior   func() protocol.Behavior
	newMembership func(contacts Peers) Membership // nil if the peers are fixed
	modulus       int64                           // the modulus of message times, see messageClock

	paths     PathAllocator
	arrivals  slab.Allocator[Arrival]
	admission admission // the limits; they are set only if the Arena has a single node, see New

	lastLookup  lastLookup       // the cache of Store.Find
	lastNotices [2]*singleNotice // the caches of contentOf: [0] for a notice with the value 0, [1] for other values
	lastList    *Control         // the cache of contentOfList
	contacts    []NodeID         // the buffer for the result of Env.Contacts

	maxActions    int  // the limit for the actions of one Step, see maxAddedActions
	driverEncodes bool // see Config.EncodesPackets
	hasUrgent     bool // some node has stored an urgent message, or has received an announcement of one

	now      time.Duration // the time of the current Step
	actions  []Action      // the actions that the current Step returns
	received *Packet       // see InnerEnv.Received
}

// ArenaConfig describes what the nodes have in common.
type ArenaConfig struct {
	MaxNodes int       // no node of the network has a larger ID; 0 means DefaultMaxNodes
	Protocol *Protocol // see package catalog
	Founders int       // nodes 1 to Founders started the network, so they are known to exist; 0 means all nodes
	Graph    Graph     // optional, see Arena.PeersOf

	Grace  time.Duration // how long deletions in the shared state are remembered; 0 means DefaultGrace
	Budget int           // the size limit of one Delta packet, in bytes; 0 means DefaultBudget

	// Dense says that each node is a peer of a large fraction of all nodes. A change of the shared state then reaches
	// all nodes even if each node offers it to only a few random peers.
	Dense bool

	// Signer makes the nodes sign their messages, and reject all copies that are not authentic. If it is nil, the
	// nodes neither create nor check signatures.
	Signer Signer

	// Rand is the only source of randomness.
	Rand *rand.Rand

	// PathsKept is the number of paths that a node keeps for each message. 0 means max(64, the node's peers + 1).
	// The limit does not apply to InnerEnv.AcceptCopy, which keeps all paths.
	PathsKept int

	// AcceptsContact reports whether a peer accepts being contacted; nil means that every peer accepts. If a peer
	// refuses, the node tries up to HuntLimit other peers (Demers et al. 1987, section 1.4: connection limit and
	// hunting).
	AcceptsContact func(peer NodeID) bool
	HuntLimit      int

	// IsByzantine reports whether a node misbehaves because of a fault; nil means that none does. It is only
	// for metrics, see InnerEnv.IsByzantine.
	IsByzantine func(NodeID) bool

	// IsLiar reports whether a node lies; nil means that none does. It is only for metrics, see InnerEnv.IsLiar.
	IsLiar func(NodeID) bool

	// Liars lists the nodes that are currently lying, see InnerEnv.Liars; nil means none. The driver may change the
	// list between two Steps.
	Liars *PeerList
}

// NodeConfig describes one node.
type NodeConfig struct {
	ID    NodeID  // 1 to ArenaConfig.MaxNodes
	Peers Peers   // may implement Weights; with a membership, the list holds the contacts in ascending order
	Value float64 // the node's value for aggregation; other protocols ignore it

	Topics   []string       // the topics that the node subscribes to at its start
	Examples *dataset.Share // the node's share of the data, if the protocol learns; nil means no data
}

// maxAddedActions limits the actions of one Step with a user's code (Protocol.HasUsersCode). Such a
// Step may have one action per node of the network, plus maxAddedActions. The limit stops an endless loop before the
// packets fill the memory.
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
		cfg:           cfg,
		modulus:       powerOfTwoAtLeast(cfg.MaxNodes),
		newBehavior:   setup.New,
		newMembership: membership.New,
		maxActions:    math.MaxInt,
	}
	if p.HasUsersCode() {
		a.maxActions = cfg.MaxNodes + maxAddedActions
	}
	return a, nil
}

// powerOfTwoAtLeast returns the smallest power of two that is not below n.
func powerOfTwoAtLeast(n int) int64 {
	power := int64(1)
	for power < int64(n) {
		power *= 2
	}
	return power
}

// Init makes *n a new node without messages, and discards any earlier state of *n. The node assumes that the links
// to all its peers are up.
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

	a.lastLookup = lastLookup{} // the cached lookup may refer to the old store of *n
	*n = Node{
		id:       cfg.ID,
		peers:    cfg.Peers,
		arena:    a,
		store:    Store{arena: a},
		behavior: a.newBehavior(),
	}

	if a.newMembership != nil {
		n.peers = a.newMembership(cfg.Peers)
		n.hasMembership = true
	}
	if linger := a.cfg.Protocol.linger; linger > 0 {
		n.ensureExtras().linger = &lingering{linger: linger}
		n.lingers = true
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
