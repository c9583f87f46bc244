package overlays

import (
	"slices"

	"gossip/protocol"
)

// Mutual is a small relative of HyParView. A node has an active view of mutual peers, and a passive view from which it
// replaces the peers that it loses.
var Mutual = protocol.Protocol{
	Name: "mutual",
	Params: append(cycles.Params(),
		protocol.Param{Name: "peers", Default: 4, Min: 1, Max: 20, Doc: "peers to seek; twice as many fit"},
		protocol.Param{Name: "passive", Default: 12, Min: 1, Max: 100, Doc: "nodes in the passive view"}),
	Kinds:   []*protocol.Kind{ask, accept, refuse, sample},
	Metrics: []protocol.Metric{{Name: "spares", Unit: "nodes", Doc: "size of the passive view"}},
	Prepare: func(v protocol.Values) (protocol.Setup, error) {
		fresh := linker{wanted: v.Int("peers"), maxPassive: v.Int("passive"), cycle: cycles.New(v)}
		return protocol.Setup{New: func() protocol.Behavior { return new(fresh) }}, nil
	},
}

var (
	ask    = &protocol.Kind{Name: "ask"}
	accept = &protocol.Kind{Name: "accept"}
	refuse = &protocol.Kind{Name: "refuse", Body: []protocol.NodeID{}} // lists the peers of the sender
	sample = &protocol.Kind{Name: "sample", Body: []protocol.NodeID{}} // goes only to peers
)

// linker is Mutual at one node.
type linker struct {
	protocol.Base
	wanted, maxPassive int
	cycle              protocol.Cycle
	active, passive    []protocol.NodeID
}

func (n *linker) View() []protocol.NodeID { return n.active }

func (n *linker) Measure(protocol.Oracle, string) float64 { return float64(len(n.passive)) }

func (n *linker) Start(e protocol.Env) {
	n.remember(e, e.Contacts(n.maxPassive))
	n.seekPeers(e)
	n.cycle.Start(e)
}

func (n *linker) TimerFired(e protocol.Env, t protocol.Timer) {
	if !n.cycle.Due(e, t) {
		return
	}
	n.cycle.Next(e, false)
	n.seekPeers(e)

	known := slices.Concat(n.active, n.passive)
	for _, peer := range draw(e, n.active, 1) {
		e.Send(peer, protocol.Packet{Kind: sample, Body: draw(e, known, n.wanted)})
	}
}

func (n *linker) seekPeers(e protocol.Env) {
	missing := max(n.wanted-len(n.active), 0)
	for _, id := range draw(e, n.passive, missing) {
		e.Send(id, protocol.Packet{Kind: ask})
	}
}

func (n *linker) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	isPeer := slices.Contains(n.active, from)
	hasRoom := len(n.active) < 2*n.wanted
	switch {
	case p.Kind == refuse:
		n.demote(e, from)
	case !isPeer && (p.Kind == sample || !hasRoom):
		e.Send(from, protocol.Packet{Kind: refuse, Body: slices.Clone(n.active)})
	case !isPeer:
		n.active = append(n.active, from)
		n.passive = without(n.passive, from)
	}

	if p.Kind == ask && slices.Contains(n.active, from) {
		e.Send(from, protocol.Packet{Kind: accept})
	}
	if listed, hasList := p.Body.([]protocol.NodeID); hasList {
		n.remember(e, listed)
	}
}

func (n *linker) LinkChanged(e protocol.Env, id protocol.NodeID, _ protocol.LinkChange) {
	n.demote(e, id)
}

// demote moves a node to the passive view.
func (n *linker) demote(e protocol.Env, id protocol.NodeID) {
	n.active = without(n.active, id)
	n.remember(e, []protocol.NodeID{id})
}

// remember adds nodes to the passive view. If that view is full, it forgets its oldest entries.
func (n *linker) remember(e protocol.Env, ids []protocol.NodeID) {
	for _, id := range ids {
		isKnown := slices.Contains(n.active, id) || slices.Contains(n.passive, id)
		if id != 0 && id != e.ID() && !isKnown {
			n.passive = append(n.passive, id)
		}
	}
	n.passive = n.passive[max(len(n.passive)-n.maxPassive, 0):]
}

func without(ids []protocol.NodeID, id protocol.NodeID) []protocol.NodeID {
	return slices.DeleteFunc(ids, func(other protocol.NodeID) bool { return other == id })
}
