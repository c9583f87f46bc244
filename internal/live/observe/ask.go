package observe

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/files/nodename"
	"gossip/internal/real/client"
)

// Timeout limits how long one node may take to reply to one request. It is long enough to send a full message store.
const Timeout = time.Minute

// retryAfter is the time after which a node that did not reply is asked again.
const retryAfter = 250 * time.Millisecond

// reply holds the reply of a live node, or the error that prevented it.
type reply[T any] struct {
	node  int
	value T
	err   error
}

// askAll asks all nodes concurrently. It returns the replies of the live nodes, and the IDs of the dead nodes.
// Both are in the order of node IDs.
func askAll[T any](network *cluster.Network, ask func(node int) (T, error)) (live []reply[T], dead []int) {
	return askEach(network, network.Record().Nodes, ask)
}

// askEach is like askAll, but asks only the given nodes.
func askEach[T any](network *cluster.Network, nodes []record.Node,
	ask func(node int) (T, error)) (live []reply[T], dead []int) {
	replies := parallel.Each(nodes, func(node record.Node) reply[T] {
		value, err := ask(node.ID)
		return reply[T]{node.ID, value, err}
	})

	for _, r := range replies {
		if r.err != nil && !network.Alive(r.node) {
			dead = append(dead, r.node)
			continue
		}
		live = append(live, r)
	}
	return live, dead
}

// nodeClient holds the ID of a live node and, in the field named value, a client that is connected to the node. The
// client is nil if the node does not reply.
type nodeClient = reply[*client.Client]

// openClients connects to the subscribers of a topic, or to all nodes if the topic is "". It fails only if ctx ends.
func openClients(ctx context.Context, network *cluster.Network, topic string) (
	clients []nodeClient, dead []int, _ error) {
	nodes := slices.DeleteFunc(slices.Clone(network.Record().Nodes),
		func(node record.Node) bool { return !node.Subscribes(topic) })
	clients, dead = askEach(network, nodes, func(id int) (*client.Client, error) { return network.Dial(ctx, id) })
	if ctx.Err() != nil {
		closeClients(clients)
	}
	return clients, dead, ctx.Err()
}

func closeClients(clients []nodeClient) {
	for _, c := range clients {
		if c.value != nil {
			_ = c.value.Close()
		}
	}
}

// Ask connects to a node, and makes one request.
func Ask[T any](ctx context.Context, network *cluster.Network, node int,
	request func(*client.Client, context.Context) (T, error)) (reply T, _ error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()

	c, err := network.Dial(ctx, node)
	if err != nil {
		return reply, err
	}
	defer c.Close()

	if reply, err = request(c, ctx); err != nil {
		return reply, fmt.Errorf("query node %d: %w", node, err)
	}
	return reply, nil
}

// Messages fetches messages from a node. The argument "which" says whether to fetch all messages, the unread ones or
// the read ones. A topic other than "" selects only the messages of that topic. isBehind says that the node had yet to
// fetch messages from its peers.
func Messages(ctx context.Context, network *cluster.Network, node int, which, topic string) (
	messages *client.Reply, isBehind bool, _ error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()

	c, err := network.Dial(ctx, node)
	if err != nil {
		return nil, false, err
	}
	defer c.Close()

	// The status comes first, because a catch-up may end just after the node has listed its messages.
	status, err := c.Status(ctx)
	if err == nil {
		messages, err = c.FetchTopic(ctx, which, topic)
	}
	if err != nil {
		return nil, false, fmt.Errorf("get the messages of node %d: %w", node, err)
	}
	return messages, network.IsBehind(ctx, status), nil
}

// PeerTree is a node with its peers, their peers, and so on.
type PeerTree struct {
	Node  int     `json:"node"`
	Name  string  `json:"node_name,omitempty"` // see nodename.Table.Name
	Peers []*Peer `json:"peers"`

	IDInFile string `json:"id_in_file,omitempty"` // see nodename.Table.IDInFile

	// showsDirections adds the direction of each link to the text output. It is only true in the topology "dial". The
	// other topologies keep the output of the Python program that preceded gossip, because scripts rely on that output.
	showsDirections bool
}

// Peer is a node in the tree.
type Peer struct {
	ID   int    `json:"id"`
	Name string `json:"node_name,omitempty"`
	Addr string `json:"addr"`

	IDInFile string `json:"id_in_file,omitempty"` // see nodename.Table.IDInFile

	// Direction is the direction of the link, as seen by this peer's parent in the tree; "" if unknown.
	Direction wire.Direction `json:"direction,omitempty"`
	// IsDown says that the parent in the tree has no link to this peer now.
	IsDown bool `json:"down,omitempty"`
	// Peers lists this peer's own peers, except for its parent in the tree. It is empty at the greatest depth.
	Peers []*Peer `json:"peers,omitempty"`
	// Shown says that Peers is empty because this node's peers are shown at another place in the tree.
	Shown bool `json:"shown,omitempty"`

	parent int // the ID of the parent in the tree
}

// Peers asks a node for its peers. With a depth above 1 it adds their peers, and so on.
func Peers(ctx context.Context, network *cluster.Network, node, depth int) (PeerTree, error) {
	status, err := Ask(ctx, network, node, (*client.Client).Status)
	if err != nil {
		return PeerTree{}, err
	}

	tree := PeerTree{Node: node, Peers: make([]*Peer, len(status.Peers))}
	tree.showsDirections = network.Record().HasDialTopology()
	for i, peer := range status.Peers {
		tree.Peers[i] = newPeer(peer, node)
	}

	if depth > 1 {
		nodes, err := network.Nodes(ctx)
		if err != nil {
			return PeerTree{}, err
		}
		tree.addLevels(nodes, depth)
	}

	names := network.Record().Names()
	tree.Name = names.Name(node)
	tree.IDInFile = names.IDInFile(node)
	setNames(tree.Peers, names)
	return tree, nil
}

func newPeer(p wire.PeerStatus, parent int) *Peer {
	return &Peer{ID: p.ID, Addr: p.Addr, Direction: p.Direction, IsDown: p.Link != wire.LinkUp, parent: parent}
}

func setNames(peers []*Peer, names nodename.Table) {
	for _, peer := range peers {
		peer.Name = names.Name(peer.ID)
		peer.IDInFile = names.IDInFile(peer.ID)
		setNames(peer.Peers, names)
	}
}

func (t PeerTree) WriteText(p text.Page) error {
	if len(t.Peers) == 0 {
		p.Printf("%s has no peers\n", p.Name(t.Node))
		return nil
	}
	p.Printf("%s has peers:\n", p.Name(t.Node))
	t.writePeers(p, t.Peers, "")
	return nil
}

// writePeers writes a list of peers, each followed by its own peers, indented.
func (t PeerTree) writePeers(p text.Page, peers []*Peer, indent string) {
	for _, peer := range peers {
		p.Printf("%s* %s\n", indent, t.PeerText(p, peer))
		t.writePeers(p, peer.Peers, indent+"  ")
	}
}

// PeerText returns the line of one peer of the tree, such as "Gossip-Node-7 (127.0.0.1:7007)".
func (t PeerTree) PeerText(p text.Page, peer *Peer) string {
	line := fmt.Sprintf("%s (%s)", p.Name(peer.ID), peer.Addr)
	if label := p.NodeLabel(peer.ID); label != "" {
		line += " " + label
	}
	if t.showsDirections && peer.Direction != "" {
		line += " " + text.Printable(string(peer.Direction))
	}
	if peer.IsDown {
		line += " (link down)"
	}
	if peer.Shown {
		line += " …"
	}
	return line
}

// addLevels extends the tree to the given depth. If a node occurs several times, its peers are listed only at the
// occurrence that is nearest to the root.
func (t *PeerTree) addLevels(nodes []cluster.NodeInfo, depth int) {
	known := make(map[int]cluster.NodeInfo, len(nodes))
	for _, node := range nodes {
		known[node.ID] = node
	}

	isExpanded := map[int]bool{t.Node: true} // the nodes whose peers are in the tree
	level := t.Peers
	for levels := 1; levels < depth && len(level) > 0; levels++ {
		var next []*Peer
		for _, peer := range level {
			if isExpanded[peer.ID] {
				peer.Shown = true
				continue
			}

			isExpanded[peer.ID] = true
			peer.addPeers(known)
			next = append(next, peer.Peers...)
		}
		level = next
	}
}

// addPeers fills in p.Peers. known holds the state of all nodes, by ID.
func (p *Peer) addPeers(known map[int]cluster.NodeInfo) {
	for _, peer := range known[p.ID].Status.Peers {
		if peer.ID != p.parent {
			p.Peers = append(p.Peers, newPeer(peer, p.ID))
		}
	}
}
