package gossip

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"gossip/internal/base/private"
	"gossip/internal/core/dataset"
	"gossip/protocol"
)

// Config describes a node that has an Arena to itself, as a real node does. See New.
type Config struct {
	ID       NodeID    // 1 to MaxNodes
	Peers    Peers     // see NodeConfig.Peers
	MaxNodes int       // no node of the network has a larger ID; 0 means DefaultMaxNodes
	Protocol *Protocol // see package catalog
	Value    float64   // see NodeConfig.Value
	Topics   []string  // see NodeConfig.Topics
	Limits   Limits
	Signer   Signer // optional, see ArenaConfig.Signer

	Examples *dataset.Share // see NodeConfig.Examples

	// IsByzantine, IsLiar and Liars are optional, see ArenaConfig.
	IsByzantine, IsLiar func(NodeID) bool
	Liars               *PeerList

	// EncodesPackets says that the driver is done with the Control of each returned packet before it calls Step again.
	// The core may then reuse the memory of a Control.
	EncodesPackets bool

	// Rand is the only source of randomness. Nodes on one goroutine may share it.
	Rand *rand.Rand
}

// DefaultMaxNodes is the largest node ID, unless a network sets another limit. It is also the spacing in ns of the
// message times of one node, see messageClock. With 1,024 ns, a node can accept 976,000 messages a second before its
// message times run ahead of its clock.
const DefaultMaxNodes = 1024

// Default limits of a real node, in bytes.
const (
	DefaultTextLimit  = 1 << 20   // the limit for one text
	DefaultStoreLimit = 512 << 20 // the limit for all messages that a node stores
)

// Node is one node of a gossip network. It is kept to 128 bytes, two cache lines, because a simulator has millions.
// State that only some nodes need belongs in extras.
type Node struct {
	private.Seal // lets Env implement the sealed interface protocol.Env

	peers    Peers
	behavior protocol.Behavior
	arena    *Arena
	extras   *extras // nil until the node needs one of its fields

	id            NodeID
	hasMembership bool // the field peers holds a Membership
	hasQuit       bool // the node has had a Quit or ShutDown event
	lingers       bool // the node batches its packets, so extras.linger is set

	// DriverCount is a counter for the driver's own use. A driver can update it cheaply at each event, because it is
	// in the cache line that every Step reads. Init sets it to 0, and the core does not use it.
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
	topics   *topicState // nil until the node subscribes to a topic or declines a message

	announcedUrgent map[Key]bool // see noteUrgent
}

// New returns a node without messages. The node assumes that the links to all its peers are up.
func New(cfg Config) (*Node, error) {
	arena, err := NewArena(ArenaConfig{
		MaxNodes:    cfg.MaxNodes,
		Protocol:    cfg.Protocol,
		Founders:    cfg.Limits.Nodes,
		Grace:       cfg.Limits.Grace,
		Signer:      cfg.Signer,
		Rand:        cfg.Rand,
		IsByzantine: cfg.IsByzantine,
		IsLiar:      cfg.IsLiar,
		Liars:       cfg.Liars,
	})
	if err != nil {
		return nil, fmt.Errorf("node %d: %w", cfg.ID, err)
	}

	arena.paths.enableCache()
	arena.admission.Limits = cfg.Limits
	arena.driverEncodes = cfg.EncodesPackets

	n := new(Node)
	err = arena.Init(n, NodeConfig{
		ID:       cfg.ID,
		Peers:    cfg.Peers,
		Value:    cfg.Value,
		Topics:   cfg.Topics,
		Examples: cfg.Examples,
	})
	return n, err
}

// ID returns the ID of the node.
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

// Leaving reports whether the node is still handing its messages and its shared state to its peers after a Leave.
//
// The node is done with its messages when every peer with a link has all messages of the topics that it subscribes to.
// There must be at least one such peer. The node is done with its shared state when one peer has that state. A driver
// that cannot wait that long may stop the node, but messages that only this node has are then lost.
func (n *Node) Leaving() bool {
	if !n.leaveRequested() {
		return false
	}
	return n.extras.sessions.leaving(n) || (n.peers.Len() > 0 && !n.stateHandedOn())
}

func (n *Node) leaveRequested() bool { return n.extras != nil && n.extras.sessions.leaveRequested }

// HandedOn reports whether the node has found out since the Leave that each of its messages, and its shared state,
// is held by some peer.
func (n *Node) HandedOn() bool {
	messagesHandedOn := n.store.Len() == 0 || (n.extras != nil && n.extras.sessions.handedOn)
	return messagesHandedOn && n.stateHandedOn()
}

// CountNotHandedOn returns the number of messages for which HandedOn has not found a peer.
func (n *Node) CountNotHandedOn() int {
	switch {
	case n.extras == nil || n.extras.sessions.takers == nil:
		return n.store.Len()
	case n.extras.sessions.handedOn:
		return 0
	}
	return n.store.countNotTakenBy(*n.extras.sessions.takers)
}

// IsCatchingUp reports whether the node is fetching missed messages or the shared state from a peer, or plans to.
func (n *Node) IsCatchingUp() bool {
	if n.extras == nil {
		return false
	}

	s := &n.extras.sessions
	isCatchUp := func(a session) bool { return a.isCatchUp }
	return len(s.pullQueue) > 0 || slices.ContainsFunc(s.active, isCatchUp) || n.PulledBytes() > 0
}

// Active reports whether the node will still send something that may be new to another node, even if nothing
// arrives. The network is quiet when no node is active, no packet is in flight and no timer is set.
func (n *Node) Active() bool {
	if n.holdsMessages() {
		return true
	}
	if !n.behavior.Active(n.env()) {
		return false
	}

	repairsForever := n.isReliable() && n.Protocol().Endless() // its run ends even if Byzantine nodes stay active
	return repairsForever || n.mayStillSpread()
}

// HasUnfinishedMessages reports whether the node will still send or offer a message, even if all nodes have it. It is
// false unless Protocol.FinishesMessages is true.
func (n *Node) HasUnfinishedMessages() bool {
	p := n.Protocol()
	if !p.inner.StopsRetransmitting {
		return p.info.SpreadsMessages() && p.FinishesMessages() && n.Active()
	}
	return n.holdsMessages() || (n.behavior.(Retransmitter).Retransmits(n.env()) && n.mayStillSpread())
}

// Pushes reports whether the node sends messages without being asked. Such messages arrive even if the opposite
// direction of the link is cut.
func (n *Node) Pushes() bool {
	if p, ok := n.behavior.(Pusher); ok && p.Pushes(n.env()) {
		return true
	}
	return n.holdsMessages() || (n.Protocol().setup.Pushes && n.behavior.Active(n.env()))
}

func (n *Node) isReliable() bool { return n.Protocol().info.Reliable }

func (n *Node) ensureExtras() *extras {
	if n.extras == nil {
		n.extras = new(extras)
	}
	return n.extras
}

func (n *Node) ensureSessions() *sessions { return &n.ensureExtras().sessions }

// Restore stores a message that an earlier process of this node had, and the message's first arrival. If the key was
// restored before, the node keeps the text that wins the conflict. Restore must be called before Start. It does not
// check the limits, because the message was within them when it first arrived.
func (n *Node) Restore(m *Message, relays uint8, first Arrival) {
	i, known := n.store.Find(m.Key)
	if !known {
		position := n.store.add(m, relays)
		n.store.addArrivalHere(n, position, first.Path, first.At)
	} else if m.beats(n.store.record(i).Message) {
		n.store.replace(i, m)
	}
}
