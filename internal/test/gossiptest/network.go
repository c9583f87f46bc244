package gossiptest

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// startTime is the time at which the first node of a test starts.
const startTime = 1000 * time.Second

// Network runs many nodes on one goroutine, in virtual time. It holds their timers and the packets in flight.
// Nothing happens unless the test calls Elapse, Settle or Stall.
//
// It fails the test if a node delivers a message twice, sends a kind that its row does not list, or sends a
// packet that the receiver refuses. For aggregation, the value of each node is its ID.
type Network struct {
	Now    time.Duration // since the Unix epoch; each event takes 1 ns
	Faults PacketFaults

	// Sent counts the packets that were put on links, and Notices the notices in them. Tests may clear both.
	Sent, Notices map[*gossip.PacketKind]int

	t        testing.TB
	random   *rand.Rand
	protocol *gossip.Protocol
	limits   gossip.Limits // the limits for nodes that start from now on

	// linkWidth is how many packets a link delivers per millisecond. It also multiplies maxInFlight.
	linkWidth int

	nodes  map[gossip.NodeID]*process
	links  map[route]*link
	busy   []*link        // the links that have packets in flight and are not held, in a deterministic order
	timers []pendingTimer // ascending by time

	failedDials int // the number of nested calls of failDial

	mass       massBalance
	transcript *strings.Builder // nil unless a transcript is recorded
	codec      *codec           // nil if packets are handed over directly
}

// PacketFaults gives the percentages of packets that are lost, duplicated and reordered on links that are up. Nodes are
// not told of these faults. With a membership, they apply only to datagrams.
type PacketFaults struct{ Loss, Duplication, Reordering int }

// process is a node together with what the driver knows about it.
type process struct {
	node      *gossip.Node
	neighbors gossip.PeerList     // the node's neighbors in the graph
	delivered map[gossip.Key]bool // the messages that the node has delivered since it started
	isCrashed bool
}

// NewNetwork starts the nodes of a graph, and brings all links up. params has the form "mode=pull k=2".
func NewNetwork(t testing.TB, row gossip.ProtocolInfo, params string, seed uint64, edges []Edge) *Network {
	t.Helper()
	n := emptyNetwork(t, NewProtocol(t, row, params), seed)
	n.startGraph(edges)
	return n
}

// NewNetworkOf is like NewNetwork, for a protocol that may have a membership. With a membership, the graph gives the
// contacts of each node.
func NewNetworkOf(t testing.TB, protocol *gossip.Protocol, seed uint64, edges []Edge) *Network {
	t.Helper()
	n := emptyNetwork(t, protocol, seed)
	if protocol.HasMembership() {
		n.startMembers(edges)
	} else {
		n.startGraph(edges)
	}
	return n
}

func emptyNetwork(t testing.TB, protocol *gossip.Protocol, seed uint64) *Network {
	return &Network{
		Now:      startTime,
		Sent:     map[*gossip.PacketKind]int{},
		Notices:  map[*gossip.PacketKind]int{},
		t:        t,
		random:   rand.New(rand.NewPCG(seed, 1)),
		protocol: protocol,
		nodes:    map[gossip.NodeID]*process{},
		links:    map[route]*link{},

		linkWidth: 1,
	}
}

// startGraph starts the nodes of a graph with fixed peers, and brings all links up.
func (n *Network) startGraph(edges []Edge) {
	for _, e := range edges {
		n.ensureNode(e[0])
		n.ensureNode(e[1])
	}
	for _, e := range edges {
		n.Connect(e[0], e[1])
	}
	n.Settle(n.packetLimit(100 * len(edges))) // the nodes reconcile their empty stores
	clear(n.Sent)
}

// packetLimit adapts a limit for Settle to the protocol. A user's protocol may be wasteful, or do all its work in
// replies to the packets of Start.
func (n *Network) packetLimit(forBuiltIn int) int {
	if n.protocol.Info().IsAdded {
		return 1000 * forBuiltIn
	}
	return forBuiltIn
}

// Protocol returns the protocol of the nodes.
func (n *Network) Protocol() *gossip.Protocol { return n.protocol }

// Node returns a node. Restart replaces it with a new one.
func (n *Network) Node(id gossip.NodeID) *gossip.Node { return n.nodes[id].node }

// IDs returns the live nodes in ascending order.
func (n *Network) IDs() []gossip.NodeID { return slices.DeleteFunc(n.allIDs(), n.isDown) }

func (n *Network) crashedIDs() []gossip.NodeID {
	return slices.DeleteFunc(n.allIDs(), func(id gossip.NodeID) bool { return !n.isDown(id) })
}

func (n *Network) allIDs() []gossip.NodeID { return slices.Sorted(maps.Keys(n.nodes)) }

// isDown reports whether a node has crashed, or has never existed.
func (n *Network) isDown(id gossip.NodeID) bool { return n.nodes[id] == nil || n.nodes[id].isCrashed }

// HasDelivered reports whether a node has delivered a message since it started.
func (n *Network) HasDelivered(id gossip.NodeID, key gossip.Key) bool {
	return n.nodes[id].delivered[key]
}

// Deliveries returns how many messages a node has delivered since it started.
func (n *Network) Deliveries(id gossip.NodeID) int { return len(n.nodes[id].delivered) }

// Arrivals returns the arrivals of a message that a node has stored, or nil if it lacks the message.
func (n *Network) Arrivals(id gossip.NodeID, key gossip.Key) []gossip.Arrival {
	store := n.Node(id).Store()
	if i, isKnown := store.Find(key); isKnown {
		return store.At(i).Arrivals
	}
	return nil
}

// Texts returns the texts of the messages that a node stores, in the order of their delivery.
func (n *Network) Texts(id gossip.NodeID) (texts []string) {
	for _, r := range n.Node(id).Store().From(0) {
		texts = append(texts, r.Message.Text)
	}
	return texts
}

// Publish publishes a message with a relay limit at a node.
func (n *Network) Publish(id gossip.NodeID, text string, relays uint8) gossip.Key {
	return n.publish(id, gossip.Event{Kind: gossip.Publish, Text: text, Relays: relays})
}

// PublishTo publishes a message with a topic at a node.
func (n *Network) PublishTo(topic string, id gossip.NodeID, text string) gossip.Key {
	return n.publish(id, gossip.Event{Kind: gossip.Publish, Text: text, Topic: topic, Relays: 1})
}

func (n *Network) publish(id gossip.NodeID, ev gossip.Event) gossip.Key {
	n.Step(id, ev)
	store := n.Node(id).Store()
	return store.At(store.End() - 1).Message.Key
}

// Subscribe subscribes nodes to a topic. They still subscribe after a Restart.
func (n *Network) Subscribe(topic string, ids ...gossip.NodeID) {
	for _, id := range ids {
		n.Step(id, gossip.Event{Kind: gossip.Subscribe, Topic: topic})
	}
}

// Unsubscribe ends the subscriptions of nodes to a topic.
func (n *Network) Unsubscribe(topic string, ids ...gossip.NodeID) {
	for _, id := range ids {
		n.Step(id, gossip.Event{Kind: gossip.Unsubscribe, Topic: topic})
	}
}

// Connect makes two nodes peers, and brings their link up. It starts a node that does not exist yet. The
// network must have no membership.
func (n *Network) Connect(a, b gossip.NodeID) {
	n.ensureNode(a)
	n.ensureNode(b)
	n.addEdge(a, b)
	n.SetLink(a, b, true)
}

func (n *Network) addEdge(a, b gossip.NodeID) {
	n.nodes[a].neighbors = append(n.nodes[a].neighbors, b)
	n.nodes[b].neighbors = append(n.nodes[b].neighbors, a)
}

// Crash ends a node without a Leave. Its links go down.
func (n *Network) Crash(id gossip.NodeID) {
	p := n.nodes[id]
	p.isCrashed = true
	n.mass.remove(p.node.SumWeight())
	if n.protocol.HasMembership() {
		n.breakLinksOf(id)
		return
	}
	for _, peer := range p.neighbors {
		if n.IsLinkUp(id, peer) {
			n.SetLink(id, peer, false)
		}
	}
}

// Restart starts a crashed node again, without messages. Its links to live nodes come up.
func (n *Network) Restart(id gossip.NodeID) {
	if n.protocol.HasMembership() {
		others := slices.DeleteFunc(n.allIDs(), func(other gossip.NodeID) bool { return other == id })
		n.JoinLate(id, others...)
		return
	}

	n.start(id)
	for _, peer := range n.nodes[id].neighbors {
		if !n.isDown(peer) {
			n.SetLink(id, peer, true)
		}
	}
}

// RestartWithLimits replaces live nodes with new ones that have limits, and settles the network. Nodes that
// start later have these limits too.
func (n *Network) RestartWithLimits(limits gossip.Limits, ids ...gossip.NodeID) {
	n.limits = limits
	for _, id := range ids {
		n.Crash(id)
		n.Restart(id)
	}
	n.Settle(1000)
}

func (n *Network) ensureNode(id gossip.NodeID) {
	if n.nodes[id] == nil {
		n.nodes[id] = new(process)
		n.start(id)
	}
}

// start starts a node whose peers are its neighbors in the graph.
func (n *Network) start(id gossip.NodeID) {
	n.create(id, &n.nodes[id].neighbors)
	n.Step(id, gossip.Event{Kind: gossip.Start})
	for _, peer := range n.nodes[id].neighbors {
		if !n.IsLinkUp(id, peer) {
			n.Step(id, gossip.Event{Kind: gossip.LinkDown, Peer: peer})
		}
	}
}

// create gives a process a new node, which has had no event yet.
func (n *Network) create(id gossip.NodeID, peers gossip.Peers) {
	p := n.nodes[id]
	var topics []string // a restarted node keeps its subscriptions
	if p.node != nil {
		topics = p.node.Topics()
	}

	random := rand.New(rand.NewPCG(uint64(id), n.random.Uint64()))
	node, err := gossip.New(gossip.Config{
		ID:       id,
		Peers:    peers,
		Protocol: n.protocol,
		Value:    float64(id),
		Topics:   topics,
		Limits:   n.limits,
		Rand:     random,
		Examples: examplesOf(id),
	})
	require.NoError(n.t, err)

	p.node = node
	p.delivered = map[gossip.Key]bool{}
	p.isCrashed = false
	n.mass.add(node.SumWeight())
}

// RequireTruePaths checks that each stored path leads from the origin to the node that stores it. Without a
// membership, the path must also follow the edges of the graph.
func (n *Network) RequireTruePaths(t require.TestingT) {
	var path []gossip.NodeID
	for _, id := range n.IDs() {
		for _, r := range n.Node(id).Store().From(0) {
			for _, a := range r.Arrivals {
				path = a.Path.AppendIDs(path[:0])
				hasTrueEnds := path[0] == r.Message.Origin && path[len(path)-1] == id
				if !hasTrueEnds || !n.followsEdges(path) {
					require.FailNow(t, "false path", "node %d stores the path %v for a message of node %d",
						id, path, r.Message.Origin)
				}
			}
		}
	}
}

// followsEdges reports whether each hop of a path is an edge of the graph. With a membership, any hop is allowed.
func (n *Network) followsEdges(path []gossip.NodeID) bool {
	if n.protocol.HasMembership() {
		return true
	}
	for k := 1; k < len(path); k++ {
		if p := n.nodes[path[k]]; p == nil || !slices.Contains(p.neighbors, path[k-1]) {
			return false
		}
	}
	return true
}
