package sim

import (
	"context"
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// This file has what the guard and the trial runs do for a protocol that sends parts of messages.

// allowForPart raises the guard's limit on work when a part has an index that no earlier part had. Each part may cause
// as many packets as a whole message.
func (g *guard) allowForPart(p *gossip.Packet) {
	index, _ := p.Part()
	if !g.hasSeenPart[index] {
		g.hasSeenPart[index] = true
		g.maxWork += g.workOfMessages
	}
}

// tryParts makes a trial run, and returns an error if some node receives enough parts, but none delivers a message.
func tryParts(cfg Config) error {
	if !cfg.Protocol.Info().SendsParts() {
		return nil
	}

	watch := &partWatch{received: map[partsAtNode]map[int]bool{}}
	cfg.Observer = watch
	if _, err := runWithoutTrials(cfg); err != nil {
		return err
	}

	if watch.hasDelivery || watch.enough == nil {
		return nil
	}
	return &problem.Error{
		Text: fmt.Sprintf("protocol %s rebuilds no message, although node %d has received enough parts (%d)",
			cfg.Protocol.Info().Name, watch.enough.node, watch.enough.needed),
		Hint: "keep the parts of each message, and pass all of them to Env.Deliver, which remembers none",
	}
}

func runWithoutTrials(cfg Config) (r Result, _ error) {
	s := new(simulation)
	ctx := context.Background()
	err := s.runGuarded(ctx, cfg, func() (err error) {
		r, err = s.run(ctx, cfg)
		return err
	})
	return r, err
}

// partWatch is the observer of tryParts.
type partWatch struct {
	received    map[partsAtNode]map[int]bool // the indexes of the parts that have arrived
	enough      *partsAtNode                 // the first parts that could have rebuilt a message; nil if there are none
	hasDelivery bool                         // a node has delivered a message of another node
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
