package learning

import (
	"time"

	"gossip/protocol"
)

// federated is a node of federated learning. The node with the first share of the data is also the server. In each
// cycle, the server replaces the global model with the mean of the results that have arrived, and sends the new model
// to its peers. Each node trains the global model, and returns the result. A node's own model is the last global model
// that it has received.
//
// If the server is not a peer of every node, the nodes flood the global model. Each node passes results on to its
// parent: the peer from which it first received the global model. So every connected node takes part, in any topology.
// A result that arrives too late for its cycle counts in the next cycle.
type federated struct {
	learner

	// version identifies the node's global model. It is the time at which the server sent the model, so it keeps
	// increasing if the server restarts.
	version time.Duration
	parent  protocol.NodeID // the next node on the way to the server; 0 if there is none yet

	// Only the server uses the remaining fields.
	results    average // the results that have arrived in the current cycle
	reachesAll bool    // all nodes were peers of the server at some time, so none has to forward the global model
}

func (f *federated) isServer() bool { return f.share.Number == 1 }

func (f *federated) Start(e protocol.Env) {
	if f.isServer() {
		f.cycleTimer.Start(e)
		f.sendGlobal(e)
	}
}

func (f *federated) TimerFired(e protocol.Env, timer protocol.Timer) {
	if !f.startsCycle(e, timer) {
		return
	}

	if f.results.count > 0 {
		f.model = f.results.model()
		f.results = average{}
	}
	f.sendGlobal(e)
}

// sendGlobal sends the global model to the server's peers. The server also trains it, like any other node.
func (f *federated) sendGlobal(e protocol.Env) {
	otherNodes := f.share.Count - 1 // the data was split into one share for each node
	if e.Peers().Len() >= otherNodes {
		f.reachesAll = true
	}

	global := body{model: f.model, version: e.Now()}
	if !f.reachesAll {
		// hops limits how far a result travels back to the server. A path has fewer hops than there are nodes. Allow
		// twice the original number of nodes, because nodes may have been added.
		global.hops = min(2*f.share.Count, maxHops)
	}
	floodGlobal(e, global, 0)

	if f.share.Train.Len() > 0 {
		f.results.add(f.trained(f.model))
	}
}

func (f *federated) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	if p.Kind != globalKind && p.Kind != resultKind {
		return
	}
	received := p.Body.(body)
	if !f.accepts(received.model) {
		return
	}

	if p.Kind == resultKind {
		f.receiveResult(e, received)
		return
	}

	isNew := received.version > f.version || f.parent == 0
	if isNew && !f.isServer() {
		f.takeGlobal(e, from, received)
	}
}

// receiveResult adds a result to the mean if the node is the server. Any other node passes it on toward the server.
func (f *federated) receiveResult(e protocol.Env, result body) {
	switch {
	case f.isServer():
		f.results.add(result.model)
	case f.parent != 0 && result.hops > 0:
		result.hops-- // the hops are limited, because the parents can form a cycle after a restart
		e.Send(f.parent, protocol.Packet{Kind: resultKind, Body: result})
	}
}

// takeGlobal adopts a new global model, floods it if necessary, and replies with the result of training it.
func (f *federated) takeGlobal(e protocol.Env, from protocol.NodeID, global body) {
	f.model = global.model
	f.version = global.version
	f.parent = from

	if global.hops > 0 { // 0 means that the server reaches all nodes itself
		floodGlobal(e, global, from)
	}
	if f.share.Train.Len() > 0 {
		result := body{model: f.trained(f.model), version: f.version, hops: global.hops}
		e.Send(from, protocol.Packet{Kind: resultKind, Body: result})
	}
}

// floodGlobal sends the global model to all peers but except. If except is 0, it sends the model to all peers.
func floodGlobal(e protocol.Env, global body, except protocol.NodeID) {
	p := protocol.Packet{Kind: globalKind, Body: global}
	peers := e.Peers()
	for k := range peers.Len() {
		if peer := peers.At(k); peer != except {
			e.Send(peer, p)
		}
	}
}
