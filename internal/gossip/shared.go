package gossip

import (
	"fmt"
	"math/rand/v2"
	"time"
)

// Shared is what the nodes on one goroutine share: their protocol, their source of randomness, and the
// memory blocks of their paths, arrivals and counters. A block stays in memory as long as any part of
// it is in use. A single node has a Shared of its own.
type Shared struct {
	cfg          SharedConfig
	prefetch     func(n *Node) int // see Node.Prefetch
	modulus      int64             // of message times, see messageClock
	paths        PathAllocator
	arrivals     slab[Arrival]
	linkCounts   slab[linkCount] // of flooding
	limits       limits          // only a single node has any
	lastLookup   lastLookup
	lastFeedback [2]*Control // about a relay that was not needed, and one that was

	now     time.Duration // of the current Step
	actions []Action      // that this Step returns
}

// SharedConfig describes what the nodes have in common.
type SharedConfig struct {
	MaxNodes int       // no node of the network has a larger id; 0 means DefaultMaxNodes
	Protocol *Protocol // nil means the default protocol with its defaults
	Founders int       // nodes 1 to this started the network, so they are known to exist; 0: all

	Grace  time.Duration // how long deletions in the shared state are remembered; 0 means DefaultGrace
	Budget int           // bytes of a Delta; 0 means DefaultBudget
	// Dense says that each node is a peer of a large fraction of all nodes. Offers to a few random peers then
	// reach all nodes.
	Dense bool

	// Rand is the only source of randomness.
	Rand *rand.Rand

	// PathsKept is the number of paths that a node keeps for each message. A protocol may keep more:
	// flood keeps all. 0 means 64 or, with more peers, one for each peer.
	PathsKept int

	// AcceptsContact reports whether a peer accepts that a node contacts it; nil means that every peer
	// does. If a peer refuses, the node tries up to HuntLimit others (Demers et al. 1987, section 1.4:
	// connection limit and hunting).
	AcceptsContact func(peer NodeID) bool
	HuntLimit      int
}

// NodeConfig describes one node.
type NodeConfig struct {
	ID    NodeID  // 1 to SharedConfig.MaxNodes
	Peers Peers   // may implement Weights; with a membership they are the contacts, ascending
	Value float64 // the node's value for aggregation; other protocols ignore it
}

// NewShared returns a Shared that no node uses yet.
func NewShared(cfg SharedConfig) (*Shared, error) {
	if cfg.MaxNodes < 0 || cfg.MaxNodes > MaxNodeID {
		return nil, fmt.Errorf("the largest node ID must be between 1 and %d, not %d",
			MaxNodeID, cfg.MaxNodes)
	}
	if cfg.Rand == nil {
		return nil, fmt.Errorf("no random number generator is configured")
	}
	if cfg.MaxNodes == 0 {
		cfg.MaxNodes = DefaultMaxNodes
	}
	if cfg.Protocol == nil {
		var err error
		if cfg.Protocol, err = NewProtocol("", nil); err != nil {
			return nil, err
		}
	}
	s := &Shared{cfg: cfg, modulus: 1, prefetch: cfg.Protocol.info.prefetch}
	if s.prefetch == nil || cfg.Protocol.Linger() > 0 { // lingering hides the state of the protocol
		s.prefetch = prefetchStore
	}
	if cfg.Protocol.HasOverlay() {
		s.prefetch = prefetchView
	}
	for s.modulus < int64(cfg.MaxNodes) {
		s.modulus *= 2
	}
	return s, nil
}

// Init makes *n a node without messages, whatever it was before. The node assumes that the links to all
// its peers are up.
func (s *Shared) Init(n *Node, cfg NodeConfig) error {
	if cfg.ID < 1 || int(cfg.ID) > s.cfg.MaxNodes {
		return fmt.Errorf("node ID %d is not between 1 and %d, the largest ID of this network",
			cfg.ID, s.cfg.MaxNodes)
	}
	if cfg.Peers == nil {
		return fmt.Errorf("node %d has no list of peers", cfg.ID)
	}
	if err := checkValue(cfg.Value); err != nil {
		return fmt.Errorf("node %d: %w", cfg.ID, err)
	}
	s.lastLookup = lastLookup{} // it may be about the old store of *n
	*n = Node{
		id: cfg.ID, peers: cfg.Peers, store: Store{shared: s}, protocol: s.cfg.Protocol.create(),
		guaranteesDelivery: s.cfg.Protocol.info.GuaranteesDelivery,
	}
	if create := s.cfg.Protocol.createMembership; create != nil {
		n.peers, n.hasMembership = create(cfg.Peers), true
	}
	if a, ok := n.protocol.(aggregator); ok {
		a.setValue(cfg.ID, cfg.Value)
	}
	return nil
}

// feedback returns the content of a Feedback packet. Successive packets that say the same share it:
// that saves memory, and a Control never changes.
func (s *Shared) feedback(key Key, needed bool) *Control {
	notice := Notice{Key: key}
	if needed {
		notice.Value = 1
	}
	last := &s.lastFeedback[notice.Value]
	if *last == nil || (*last).Notices[0] != notice {
		*last = &Control{Notices: []Notice{notice}}
	}
	return *last
}
