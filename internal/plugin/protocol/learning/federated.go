package learning

import (
	"time"

	"gossip/protocol"
)

// federated is a node of federated learning. The node with the first share of the data is also the server. In each
// cycle it replaces the global model with the mean of the results that have arrived, and sends it to its peers.
// Each node trains the global model, and returns the result. The model of a node is the last global one.
//
// If the server is not a peer of all nodes, these flood the global model, and pass each result to the peer from
// which they first got it. So every connected node takes part, in any topology. A result that misses its cycle
// counts in the next one.
type federated struct {
	learner
	version time.Duration   // when the server sent the global model; a restarted server continues with a larger one
	parent  protocol.NodeID // the next node on the way to the server; 0: none yet

	results    average // only at the server, like the next
	reachesAll bool    // all nodes have been its peers, so none has to forward the model
}

func (f *federated) isServer() bool { return f.share.Number == 1 }

func (f *federated) Start(e protocol.Env) {
	if f.isServer() {
		f.cycleTimer.Start(e)
		f.sendGlobal(e)
	}
}

func (f *federated) TimerFired(e protocol.Env, timer protocol.Timer) {
	if f.startsCycle(e, timer) {
		if f.results.count > 0 {
			f.model, f.results = f.results.model(), average{}
		}
		f.sendGlobal(e)
	}
}

func (f *federated) sendGlobal(e protocol.Env) {
	f.reachesAll = f.reachesAll || e.Peers().Len() >= f.share.Count-1
	global := body{model: f.model, version: e.Now()}
	if !f.reachesAll {
		global.hops = min(2*f.share.Count, maxHops) // nodes may have been added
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
	switch received := p.Body.(body); {
	case !f.accepts(received.model):
	case p.Kind == resultKind && f.isServer():
		f.results.add(received.model)
	case p.Kind == resultKind && f.parent != 0 && received.hops > 0:
		received.hops-- // after a restart, the parents can form a cycle
		e.Send(f.parent, protocol.Packet{Kind: resultKind, Body: received})
	case p.Kind == globalKind && !f.isServer() && (received.version > f.version || f.parent == 0):
		f.takeGlobal(e, from, received)
	}
}

func (f *federated) takeGlobal(e protocol.Env, from protocol.NodeID, global body) {
	f.model, f.version, f.parent = global.model, global.version, from
	if global.hops > 0 {
		floodGlobal(e, global, from)
	}
	if f.share.Train.Len() > 0 {
		result := body{model: f.trained(f.model), version: f.version, hops: global.hops}
		e.Send(from, protocol.Packet{Kind: resultKind, Body: result})
	}
}

func floodGlobal(e protocol.Env, global body, except protocol.NodeID) {
	p := protocol.Packet{Kind: globalKind, Body: global}
	peers := e.Peers()
	for k := range peers.Len() {
		if peer := peers.At(k); peer != except {
			e.Send(peer, p)
		}
	}
}
