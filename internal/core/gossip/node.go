package gossip

import (
	"fmt"
	"math/rand/v2"

	"gossip/internal/base/private"
	"gossip/internal/core/dataset"
	"gossip/protocol"
)

// Config describes one node.
type Config struct {
	ID       NodeID    // 1 to MaxNodes
	Peers    Peers     // see NodeConfig.Peers
	MaxNodes int       // no node of the network has a larger id; 0 means DefaultMaxNodes
	Protocol *Protocol // see package catalog
	Value    float64   // see NodeConfig.Value
	Topics   []string  // see NodeConfig.Topics
	Limits   Limits
	Signer   Signer // optional, see ArenaConfig.Signer

	Examples *dataset.Share // see NodeConfig.Examples

	// These are optional, see ArenaConfig.
	IsByzantine, IsLiar func(NodeID) bool
	Liars               *PeerList

	// EncodesPackets says that the driver keeps no Control of a Step's actions until the next Step, so the core may
	// reuse it.
	EncodesPackets bool

	// Rand is the only source of randomness. Nodes on one goroutine may share it.
	Rand *rand.Rand
}

// DefaultMaxNodes is the largest node id if a network does not set another one. It is also the distance
// in ns between two message times of one node: with 1,024 ns, a node can accept 976,000 messages a
// second before its message times run ahead of its clock.
const DefaultMaxNodes = 1024

// Default limits of a real node, in bytes.
const (
	DefaultTextLimit  = 1 << 20   // of one text
	DefaultStoreLimit = 512 << 20 // of all messages that a node stores
)

// Node is one node of a gossip network. It has 128 bytes, two cache lines, because a simulator has millions.
// What only some nodes need belongs into extras.
type Node struct {
	private.Seal // for Env

	peers         Peers
	behavior      protocol.Behavior
	arena         *Arena
	extras        *extras // nil until the node needs one of them
	id            NodeID
	hasMembership bool // peers is a Membership
	hasQuit       bool
	lingers       bool // extras.linger is set

	// DriverCount is for a driver that counts something at each event: it is in the cache line that every Step
	// reads. Init sets it to 0, and the core does not use it.
	DriverCount uint8

	store Store
}

// extras is the state that most nodes of a large simulation never need.
type extras struct {
	clock    messageClock
	sessions sessions
	state    *sharedState // nil without shared state
	linger   *lingering   // nil if packets are sent at once
	conduct  Conduct
	rotation *Rotation   // nil unless peers=roundrobin
	topics   *topicState // nil until the node has to do with a topic

	announcedUrgent map[Key]bool // see noteUrgent
}

// New returns a node without messages. The node assumes that the links to all its peers are up.
func New(cfg Config) (*Node, error) {
	arena, err := NewArena(ArenaConfig{MaxNodes: cfg.MaxNodes, Protocol: cfg.Protocol, Rand: cfg.Rand,
		Founders: cfg.Limits.Nodes, Grace: cfg.Limits.Grace, IsByzantine: cfg.IsByzantine, Signer: cfg.Signer,
		IsLiar: cfg.IsLiar, Liars: cfg.Liars})
	if err != nil {
		return nil, fmt.Errorf("node %d: %w", cfg.ID, err)
	}
	arena.paths.enableCache()
	arena.admission.Limits, arena.driverEncodes = cfg.Limits, cfg.EncodesPackets
	n := new(Node)
	return n, arena.Init(n, NodeConfig{ID: cfg.ID, Peers: cfg.Peers, Value: cfg.Value, Topics: cfg.Topics,
		Examples: cfg.Examples})
}

// ID returns the id of the node.
func (n *Node) ID() NodeID { return n.id }

// Store returns the messages of the node. They may be read between two Steps.
func (n *Node) Store() *Store { return &n.store }

// Paths returns the allocator for the paths of packets that the node will receive.
func (n *Node) Paths() *PathAllocator { return &n.arena.paths }

// Protocol returns the protocol and the membership of the node.
func (n *Node) Protocol() *Protocol { return n.arena.cfg.Protocol }

// Rand returns the random number generator of the node. A driver may use it between two Steps.
func (n *Node) Rand() *rand.Rand { return n.arena.cfg.Rand }

// Peers returns the nodes to which the protocol sends. They may be read between two Steps.
func (n *Node) Peers() Peers { return n.peers }

// Behavior returns the protocol's state at this node. Drivers must not change it.
func (n *Node) Behavior() protocol.Behavior { return n.behavior }

// Leaving reports whether the node still hands its messages to its peers because of a Leave. It ends
// when at least one peer, and every peer with a link, has all of them, except those of other topics. A driver
// that cannot wait so long may stop the node; messages that only this node has are then lost.
// The same goes for the shared state, of which one peer is enough.
func (n *Node) Leaving() bool {
	return n.leaveRequested() && (n.extras.sessions.leaving(n) || n.peers.Len() > 0 && !n.stateHandedOn())
}

func (n *Node) leaveRequested() bool { return n.extras != nil && n.extras.sessions.leaveRequested }

// HandedOn reports whether each message of the node is at a peer, and its shared state too, as found out since
// the Leave.
func (n *Node) HandedOn() bool {
	return (n.store.Len() == 0 || n.extras != nil && n.extras.sessions.handedOn) && n.stateHandedOn()
}

// Active reports whether the node will still send something that may be new to another node, even if nothing
// arrives. The network is quiet when no node is active, no packet is in flight and no timer is set.
func (n *Node) Active() bool {
	return n.holdsMessages() || n.behavior.Active(n.env()) && n.mayStillSpread()
}

// Pushes reports whether the node sends messages without being asked. These arrive even if the way back is
// cut.
func (n *Node) Pushes() bool {
	if p, ok := n.behavior.(Pusher); ok && p.Pushes(n.env()) {
		return true
	}
	return n.holdsMessages() || n.Protocol().setup.Pushes && n.behavior.Active(n.env())
}

func (n *Node) isReliable() bool { return n.Protocol().info.Reliable }

func (n *Node) ensureExtras() *extras {
	if n.extras == nil {
		n.extras = new(extras)
	}
	return n.extras
}

func (n *Node) ensureSessions() *sessions { return &n.ensureExtras().sessions }

// Restore stores a message that an earlier process of this node had, with its first arrival. It is for the
// time before Start. The message was within the limits then, so they do not apply.
func (n *Node) Restore(m *Message, relays uint8, first Arrival) {
	i, known := n.store.Find(m.Key)
	if !known {
		n.store.addArrivalHere(n, n.store.add(m, relays), first.Path, first.At)
	} else if m.beats(n.store.record(i).Message) {
		n.store.replace(i, m)
	}
}
