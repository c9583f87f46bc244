package cluster

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"

	"golang.org/x/sys/unix"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
	"gossip/topology"
)

// AddOptions describe a node that joins a running network.
type AddOptions struct {
	Peers  []int  // the peers of the new node; if empty, Degree peers are picked at random
	Degree int    // the number of peers to pick; 0 means the mean degree of the network, rounded
	Seed   uint64 // the seed for picking the peers
	Port   *int   // the port to listen on; nil means StartOptions.PortsOrigin + ID, and 0 any free port

	Topics []string // the topics that the new node subscribes to
	Tags   []string // the tags of the new node, as NAME=VALUE
}

// AddReport says what AddNode did.
type AddReport struct {
	Node  record.Node
	Peers []int // ascending
}

// AddNode starts a node with a new ID, makes it a peer of others and waits for the links and the data. If
// the links fail, nothing is changed.
func (n *Network) AddNode(ctx context.Context, o AddOptions) (AddReport, error) {
	var report AddReport
	err := n.update(ctx, func() error {
		peers, err := n.choosePeers(ctx, o)
		if err != nil {
			return err
		}
		if _, _, err = n.checkReplies(ctx, peers, refuseDead); err != nil {
			return err
		}

		report.Peers = peers
		if report.Node, err = n.add(ctx, peers, o); err != nil {
			return err
		}

		if n.record.InFault(fault.Pause, report.Node.ID) { // a fault such as "pause all" includes new nodes
			return n.signal([]int{report.Node.ID}, unix.SIGSTOP)
		}
		n.awaitSharedState(ctx, report.Node)
		return nil
	})

	if err == nil {
		n.awaitCatchUp(ctx, report.Node.ID)
	}
	return report, err
}

// choosePeers returns the peers of the new node in ascending order: the requested peers, or else random ones.
func (n *Network) choosePeers(ctx context.Context, o AddOptions) ([]int, error) {
	if n.record.NextID > n.record.MaxNodes {
		return nil, problem.Usagef("no node IDs are left: the maximum ID in this network is %d",
			n.record.MaxNodes).WithHint("start a new network")
	}

	if len(o.Peers) > 0 {
		peers := slices.Sorted(slices.Values(o.Peers))
		for i, id := range peers {
			if i > 0 && peers[i-1] == id {
				return nil, problem.Usagef("peer %d is listed twice", id).WithHint("name each peer once")
			}
		}
		return peers, nil
	}

	nodes, err := n.snapshots(ctx, n.record.IDs())
	if err != nil {
		return nil, nothingChanged(ctx, err)
	}

	// Only a node that replies can get a new peer.
	replying := slices.DeleteFunc(nodes, func(node NodeInfo) bool { return node.State != NodeRunning })
	if len(replying) == 0 {
		return nil, problem.Newf(problem.TimedOut, "no node of network %q answers; nothing was changed",
			n.record.Network).WithCommand(text.ListNodes())
	}

	random := rand.New(rand.NewPCG(o.Seed, uint64(n.record.NextID)))
	hasDialTopology := n.record.Topology.Outbound() > 0
	if hasDialTopology && !n.record.HasMembership() {
		return n.drawReachable(replying, o.Degree, random)
	}
	return n.drawPeers(replying, o.Degree, random)
}

// drawPeers draws the peers of a new node from the given nodes, with topology.PickPeers. A degree of 0 means the mean
// degree of these nodes.
func (n *Network) drawPeers(nodes []NodeInfo, degree int, random *rand.Rand) ([]int, error) {
	g, err := graphOf(nodes)
	if err != nil {
		return nil, err
	}

	if degree == 0 {
		mean := 2 * float64(g.EdgeCount()) / float64(g.Len())
		rounded := int(math.Round(mean))
		degree = max(1, min(rounded, g.Len()))
	}
	if degree < 0 || degree > g.Len() {
		return nil, problem.Usagef("a new node cannot have %s: the number of responding nodes is %d",
			text.Count(degree, "peer"), g.Len()).
			WithHint(fmt.Sprintf("use a degree of 1 to %d", g.Len()))
	}

	peers, err := topology.PickPeers(g, degree, random)
	if err != nil {
		return nil, problem.Wrap(err, "pick peers for node %d", n.record.NextID)
	}
	return peers, nil
}

// drawReachable draws the peers of a new node in the "dial" topology, from those of the given nodes that accept links.
// The result is ascending. A degree of 0 means as many peers as the other nodes dial.
func (n *Network) drawReachable(nodes []NodeInfo, degree int, random *rand.Rand) ([]int, error) {
	var ids []int // the nodes that accept links, in random order
	for _, i := range random.Perm(len(nodes)) {
		if n.record.AcceptsLinks(nodes[i].ID) {
			ids = append(ids, nodes[i].ID)
		}
	}

	if degree == 0 {
		degree = max(1, min(n.record.Topology.Outbound(), len(ids)))
	}
	if degree < 0 || degree > len(ids) {
		return nil, problem.Usagef("a new node cannot dial %s: the number of responding nodes that accept links is %d",
			text.Count(degree, "peer"), len(ids)).WithHint("use a lower degree, or name the peers with --peers")
	}
	return slices.Sorted(slices.Values(ids[:degree])), nil
}

// add starts the next node and connects it to its peers. The node is recorded only when it runs.
func (n *Network) add(ctx context.Context, peers []int, o AddOptions) (record.Node, error) {
	next := n.record.Clone()
	id := next.NextID
	l, err := n.bindNew(ctx, &next, o)
	if err != nil {
		return record.Node{}, err
	}

	for _, peer := range peers {
		next.Dial(id, peer)
	}
	next.PendingOf(id).Peers = record.Everything
	concerned := append([]int{id}, peers...)
	if next.HasMembership() && len(next.Faults) > 0 {
		// Any node may become a peer of the new one, so all nodes need the conditions of their links to it.
		concerned = next.IDs()
		n.informInAdvance(ctx, &next)
	}

	err = l.run(ctx, func() error {
		return n.changeOrRevert(ctx, func() error {
			_, err := n.changePeers(ctx, next, concerned)
			return err
		})
	})

	if n.CheckNode(id) != nil { // the node was not recorded, or the change was reverted
		n.removeFiles(&next, id)
	}
	if err != nil {
		return record.Node{}, err
	}
	return n.record.Node(id)
}

// informInAdvance sends the existing nodes their link conditions from next, before the new node starts. With a
// membership, the new node contacts others as soon as it starts. A node that lacked the conditions would answer it even
// across a cut.
//
// The existing nodes keep their conditions pending, because next may never be saved. What they were sent would then
// differ from the record.
func (n *Network) informInAdvance(ctx context.Context, next *record.Network) {
	for i := range n.record.Nodes {
		n.record.Nodes[i].Pending.Conditions = true
		next.Nodes[i].Pending.Conditions = true
	}

	isPaused := func(node record.Node) bool { return n.record.InFault(fault.Pause, node.ID) }
	notPaused := slices.DeleteFunc(slices.Clone(n.record.Nodes), isPaused)
	parallel.Each(notPaused, func(node record.Node) error {
		_, err := n.informNode(ctx, next, node)
		return err // ignored: the node is informed again after the start
	})
}

// bindNew adds a node to next, and binds its port.
func (n *Network) bindNew(ctx context.Context, next *record.Network, o AddOptions) (*launch, error) {
	id := next.NextID
	port := next.PortsOrigin + id
	if o.Port != nil {
		port = *o.Port
	} else if next.PortsOrigin == 0 { // each host has found its own block of ports, so there is no common origin
		port = 0 // any free port
	}

	const hint = "use --port 0 to pick any free port"
	if port < 0 || port > host.LastPort {
		return nil, problem.Usagef(
			"node %d cannot listen on port %d: the highest port is %d", id, port, host.LastPort).
			WithHint(hint)
	}

	next.NextID++
	next.Nodes = append(next.Nodes,
		record.Node{ID: id, Addr: ":" + strconv.Itoa(port), Group: record.NoGroup})
	if err := applyRules(next, id, o); err != nil {
		return nil, err
	}

	n.placeNew(ctx, next, id)
	l, err := n.bind(ctx, next, []int{id})
	if errors.Is(err, problem.Busy) && o.Port == nil && next.AnyPorts {
		// The user has left the choice of ports to gossip. At the start, gossip looked for free ports only for the
		// original nodes, so the port after that block may be taken. Use any free port instead.
		next.Nodes[len(next.Nodes)-1].Addr = ":0"
		l, err = n.bind(ctx, next, []int{id})
	}
	if errors.Is(err, problem.Busy) {
		err = problem.WithHint(err, hint)
	}
	return l, err
}
