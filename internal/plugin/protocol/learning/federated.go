package learning

import (
	"time"

	"gossip/internal/core/gossip"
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
	version time.Duration // when the server sent the global model; a restarted server continues with a larger one
	parent  gossip.NodeID // the next node on the way to the server; 0: none yet

	results    average // only at the server, like the next
	reachesAll bool    // all nodes have been its peers, so none has to forward the model
}

func (f *federated) isServer() bool { return f.share.Number == 1 }

func (f *federated) Start(e *gossip.Env) {
	if f.isServer() {
		f.cycleTimer.SetFirst(e, &f.cfg.timing)
		f.sendGlobal(e)
	}
}

func (f *federated) TimerFired(e *gossip.Env, timer gossip.Timer) {
	if f.startsCycle(e, timer) {
		if f.results.count > 0 {
			f.model, f.results = f.results.model(), average{}
		}
		f.sendGlobal(e)
	}
}

func (f *federated) sendGlobal(e *gossip.Env) {
	f.reachesAll = f.reachesAll || e.Peers().Len() >= f.share.Count-1
	global := body{model: f.model, version: e.Now()}
	if !f.reachesAll {
		global.hops = min(2*f.share.Count, maxHops) // nodes may have been added
	}
	e.SendToPeers(global.packet(globalKind), 0)
	if f.share.Train.Len() > 0 {
		f.results.add(f.trained(f.model))
	}
}

func (f *federated) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	if p.Kind != globalKind && p.Kind != resultKind {
		return
	}
	switch received := p.Control.Body.(body); {
	case !f.accepts(received.model):
	case p.Kind == resultKind && f.isServer():
		f.results.add(received.model)
	case p.Kind == resultKind && f.parent != 0 && received.hops > 0:
		received.hops-- // after a restart, the parents can form a cycle
		e.Send(f.parent, received.packet(resultKind))
	case p.Kind == globalKind && !f.isServer() && (received.version > f.version || f.parent == 0):
		f.takeGlobal(e, from, received)
	}
}

func (f *federated) takeGlobal(e *gossip.Env, from gossip.NodeID, global body) {
	f.model, f.version, f.parent = global.model, global.version, from
	if global.hops > 0 {
		e.SendToPeers(global.packet(globalKind), from)
	}
	if f.share.Train.Len() > 0 {
		e.SendBody(from, resultKind, body{model: f.trained(f.model), version: f.version, hops: global.hops})
	}
}
