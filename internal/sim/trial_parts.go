package sim

import (
	"context"
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
)

// tryParts makes a trial run, and returns an error if some node receives enough parts, but none delivers a message.
func tryParts(cfg runspec.Config) error {
	if !cfg.Protocol.Info().SendsParts() {
		return nil
	}

	watch := &partWatch{protocolName: cfg.Protocol.Info().Name, received: map[partsAtNode]map[int]bool{}}
	cfg.Observer = watch
	_, err := new(simulation).runAndCheck(context.Background(), cfg, watch.check)
	return err
}

// partWatch is the observer of tryParts.
type partWatch struct {
	protocolName string
	received     map[partsAtNode]map[int]bool // the indexes of the parts that have arrived
	enough       *partsAtNode                 // the first parts that could have rebuilt a message, or nil
	hasDelivery  bool                         // a node has delivered a message of another node
}

// partsAtNode identifies the parts that rebuild one message at one node.
type partsAtNode struct {
	node   gossip.NodeID
	key    gossip.Key
	needed int
}

// Observe implements trace.Observer.
func (w *partWatch) Observe(r trace.Record) {
	switch {
	case r.Kind == trace.Delivered && r.Peer != 0:
		w.hasDelivery = true
	case r.Kind == trace.Received && r.Packet.Kind.CarriesPart() && r.Node != r.Packet.Message.Origin:
		w.addPart(r.Node, &r.Packet)
	}
}

func (w *partWatch) addPart(node gossip.NodeID, p *gossip.Packet) {
	if w.enough != nil {
		return
	}

	index, needed := p.Part()
	parts := partsAtNode{node: node, key: p.Message.Key, needed: needed}
	if w.received[parts] == nil {
		w.received[parts] = map[int]bool{}
	}
	w.received[parts][index] = true

	if len(w.received[parts]) == needed {
		w.enough = &parts
	}
}

// check returns the error of tryParts at the end of the run.
func (w *partWatch) check(measure.Result) error {
	if w.hasDelivery || w.enough == nil {
		return nil
	}
	return &problem.Error{
		Text: fmt.Sprintf("protocol %s rebuilds no message, although node %d has received enough parts (%d)",
			w.protocolName, w.enough.node, w.enough.needed),
		Hint: "keep the parts of each message, and pass all of them to Env.Deliver, which remembers none",
	}
}
