package recording

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// maxOverlayChanges is about 6 MB of JSON.
const maxOverlayChanges = 300_000

// overlay says to which peers each node pushes whole messages, as a list of changes. At first no peer is eager.
// A peer that is not eager is lazy.
type overlay struct {
	Name string `json:"name"` // of what the eager links form, see gossip.Protocol.Overlay

	Node  []int   `json:"node,omitempty"`
	Peer  []int   `json:"peer,omitempty"`
	At    []int64 `json:"at,omitempty"`
	Eager []bool  `json:"eager,omitempty"` // false: the peer has become lazy, or is no peer any more
}

func (o *overlay) add(node, peer gossip.NodeID, at int64, isEager bool) {
	o.Node, o.Peer = append(o.Node, int(node)-1), append(o.Peer, int(peer)-1)
	o.At, o.Eager = append(o.At, at), append(o.Eager, isEager)
}

// overlayInspector reads the eager peers of a node after each of its events.
type overlayInspector struct {
	overlay
	topic  string
	n      int
	round  time.Duration // 0 if the run has no rounds
	worker *sim.Worker   // nil before the first record
	unread unreadEvent
	nodes  []peerSplit // by index, as last read
	marked []bool      // by node ID; all false between two calls of without
}

// peerSplit is the state of one node.
type peerSplit struct {
	listed []gossip.NodeID // see protocol.Splitter
	eager  []gossip.NodeID
}

func newOverlayInspector(setup *scenario.Setup) inspector {
	name := setup.Protocol.Overlay()
	if name == "" {
		return nil
	}
	return &overlayInspector{overlay: overlay{Name: name}, topic: setup.Load.Topic, n: setup.Topology.N,
		round: roundOf(setup)}
}

func (o *overlayInspector) inspect(record trace.Record, worker *sim.Worker) {
	if o.worker == nil {
		o.worker, o.nodes, o.marked = worker, make([]peerSplit, o.n), make([]bool, o.n+1)
		for i := range o.n {
			o.read(gossip.NodeID(i+1), 0, true)
		}
	}
	o.unread.advance(record, o.readAfter)
	if record.Kind == trace.Crashed {
		o.setEager(record.Node, record.At, nil)
	}
}

func (o *overlayInspector) readAfter(event trace.Record) {
	o.read(event.Node, event.At, event.Kind == trace.ViewChanged || event.Kind == trace.Restarted)
}

// read adds the changes of a node.
func (o *overlayInspector) read(id gossip.NodeID, at time.Duration, hasNewPeers bool) {
	if o.isFull() {
		return
	}
	node, known := o.worker.Node(id), &o.nodes[id-1]
	listed, areEager := node.SplitPeers(o.topic)
	if !hasNewPeers && slices.Equal(listed, known.listed) {
		return
	}
	known.listed = slices.Clone(listed)
	if areEager {
		o.setEager(id, at, known.listed)
		return
	}
	peers := make([]gossip.NodeID, node.Peers().Len())
	for k := range peers {
		peers[k] = node.Peers().At(k)
	}
	o.setEager(id, at, o.without(peers, listed))
}

func (o *overlayInspector) setEager(id gossip.NodeID, at time.Duration, eager []gossip.NodeID) {
	known, when := &o.nodes[id-1], recordingTime(at, o.round)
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
	shown, _ := slices.BinarySearch(o.At, r.End+1)
	if o.isFull() && shown > maxOverlayChanges || len(r.Edges) == 0 && r.Members == nil && o.n > 1 {
		r.AddNotes("the " + o.Name + " is not shown, because the run has too many links")
		return
	}
	r.Overlay = &overlay{o.Name, o.Node[:shown], o.Peer[:shown], o.At[:shown], o.Eager[:shown]}
}
