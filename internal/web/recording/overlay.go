package recording

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// maxOverlayChanges limits the overlay of a recording to about 6 MB of JSON.
const maxOverlayChanges = 300_000

// overlay says which peers of each node are eager, that is, get whole messages from the node. All other peers are
// lazy. The overlay is a list of changes, and at first no peer is eager.
type overlay struct {
	Name string `json:"name"` // the name of the graph that the eager links form; see gossip.Protocol.Overlay

	Node  []int   `json:"node,omitempty"`
	Peer  []int   `json:"peer,omitempty"`
	At    []int64 `json:"at,omitempty"`
	Eager []bool  `json:"eager,omitempty"` // false if the peer has become lazy, or has ceased to be a peer
}

func (o *overlay) add(node, peer gossip.NodeID, at int64, isEager bool) {
	o.Node = append(o.Node, int(node)-1)
	o.Peer = append(o.Peer, int(peer)-1)
	o.At = append(o.At, at)
	o.Eager = append(o.Eager, isEager)
}

// overlayInspector reads the eager peers of a node after each of its events.
type overlayInspector struct {
	overlay
	topic string
	n     int           // the number of nodes
	round time.Duration // 0 if the run has no rounds

	worker *sim.Worker // nil before the first record
	unread unreadEvent
	nodes  []peerSplit // the peers of each node when it was last read, by index
	marked []bool      // scratch space for the method without, by node ID; all false between calls
}

// peerSplit says how one node splits its peers into eager and lazy ones.
type peerSplit struct {
	listed []gossip.NodeID // the result of SplitPeers: either the eager or the lazy peers; see protocol.Splitter
	eager  []gossip.NodeID
}

// newOverlayInspector returns nil for a protocol that has no overlay.
func newOverlayInspector(setup *scenario.Setup) inspector {
	name := setup.Protocol.Overlay()
	if name == "" {
		return nil
	}
	return &overlayInspector{
		overlay: overlay{Name: name},
		topic:   setup.Load.Topic,
		n:       setup.Topology.N,
		round:   roundOf(setup),
	}
}

func (o *overlayInspector) inspect(record trace.Record, worker *sim.Worker) {
	if o.worker == nil { // at the first record, read the initial peers of all nodes
		o.worker = worker
		o.nodes = make([]peerSplit, o.n)
		o.marked = make([]bool, o.n+1)
		const hasNewPeers = true
		for i := range o.n {
			o.read(gossip.NodeID(i+1), 0, hasNewPeers)
		}
	}

	o.unread.advance(record, o.readAfter)
	if record.Kind == trace.Crashed || record.Kind == trace.Absent {
		o.setEager(record.Node, record.At, nil)
	}
}

// readAfter reads the eager peers of a node that has handled an event.
func (o *overlayInspector) readAfter(event trace.Record) {
	hasNewPeers := event.Kind == trace.ViewChanged || event.Kind == trace.Restarted || event.Kind == trace.Joined
	o.read(event.Node, event.At, hasNewPeers)
}

// read reads the eager peers of a node, and adds their changes. hasNewPeers says that the node's peers may have
// changed, in which case the eager peers can differ even if the node lists the same lazy peers as before.
func (o *overlayInspector) read(id gossip.NodeID, at time.Duration, hasNewPeers bool) {
	if o.isFull() {
		return
	}

	known := &o.nodes[id-1]
	node := o.worker.Node(id)
	listed, areEager := node.SplitPeers(o.topic)
	if !hasNewPeers && slices.Equal(listed, known.listed) {
		return
	}
	known.listed = slices.Clone(listed)

	if areEager {
		o.setEager(id, at, known.listed)
		return
	}

	// The node has listed its lazy peers, so all other peers are eager.
	peers := make([]gossip.NodeID, node.Peers().Len())
	for k := range peers {
		peers[k] = node.Peers().At(k)
	}
	o.setEager(id, at, o.without(peers, listed))
}

// setEager sets the eager peers of a node, and adds a change for each peer that has become lazy or eager.
func (o *overlayInspector) setEager(id gossip.NodeID, at time.Duration, eager []gossip.NodeID) {
	known := &o.nodes[id-1]
	when := recordingTime(at, o.round)
	for _, peer := range o.without(known.eager, eager) {
		o.add(id, peer, when, false)
	}
	for _, peer := range o.without(eager, known.eager) {
		o.add(id, peer, when, true)
	}
	known.eager = eager
}

// without returns the nodes of a list that are not among the others, in linear time.
func (o *overlayInspector) without(list, others []gossip.NodeID) (rest []gossip.NodeID) {
	for _, id := range others {
		o.marked[id] = true
	}
	for _, id := range list {
		if !o.marked[id] {
			rest = append(rest, id)
		}
	}
	for _, id := range others {
		o.marked[id] = false
	}
	return rest
}

func (o *overlayInspector) isFull() bool { return len(o.At) > maxOverlayChanges }

func (o *overlayInspector) addTo(r *Recording) {
	o.unread.flush(o.readAfter)

	shown, _ := slices.BinarySearch(o.At, r.End+1) // the number of changes until the end of the recording

	lacksChanges := o.isFull() && shown > maxOverlayChanges        // the limit was reached before that end
	lacksEdges := len(r.Edges) == 0 && r.Members == nil && o.n > 1 // the graph has more than maxEdges
	if lacksChanges || lacksEdges {
		r.AddNotes("the " + o.Name + " is not shown, because the run has too many links")
		return
	}

	r.Overlay = &overlay{
		Name:  o.Name,
		Node:  o.Node[:shown],
		Peer:  o.Peer[:shown],
		At:    o.At[:shown],
		Eager: o.Eager[:shown],
	}
}
