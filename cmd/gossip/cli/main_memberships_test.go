package cli

import (
	"os"
	"slices"
	"strings"
	"time"

	"gossip/protocol"
)

var (
	nearKind   = &protocol.Kind{Name: "graft", Body: []protocol.NodeID{}} // plumtree has a kind of this name too
	nearCycles = protocol.Cycles{Interval: time.Second}
)

// near is a membership whose nodes tell their first contacts of each other, and so get the neighbors of their neighbors
// as further peers.
type near struct {
	protocol.Base
	cycle protocol.Cycle
	size  int
	view  []protocol.NodeID
}

func (n *near) View() []protocol.NodeID                 { return n.view }
func (n *near) Measure(protocol.Oracle, string) float64 { return float64(n.size) }

func (n *near) Start(e protocol.Env) {
	n.view = slices.Clone(e.Contacts(e.Peers().Len()))
	n.cycle.Start(e)
}

func (n *near) TimerFired(e protocol.Env, _ protocol.Timer) {
	n.cycle.Next(e, false)
	contacts := slices.Clone(e.Contacts(e.Peers().Len()))
	for _, id := range contacts {
		e.Send(id, protocol.Packet{Kind: nearKind, Body: contacts})
	}
}

func (n *near) Receive(e protocol.Env, _ protocol.NodeID, p protocol.Packet) {
	for _, id := range p.Body.([]protocol.NodeID) {
		if id != e.ID() && !slices.Contains(n.view, id) {
			n.view = append(n.view, id)
		}
	}
}

// labMemberships returns a membership near for each name in the variable LAB_MEMBERSHIPS.
func labMemberships() (all []protocol.Protocol) {
	for name := range strings.FieldsSeq(os.Getenv("LAB_MEMBERSHIPS")) {
		all = append(all, protocol.Protocol{
			Name:    name,
			Params:  append(nearCycles.Params(), protocol.Param{Name: "size", Default: 7}),
			Kinds:   []*protocol.Kind{nearKind},
			Metrics: []protocol.Metric{{Name: "load"}},
			Prepare: func(v protocol.Values) (protocol.Setup, error) {
				create := func() protocol.Behavior { return &near{cycle: nearCycles.New(v), size: v.Int("size")} }
				return protocol.Setup{New: create}, nil
			},
		})
	}
	return all
}
