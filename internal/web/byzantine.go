package web

import (
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/model/fault"
	"gossip/internal/sim"
)

// audience says which nodes of a Recording misbehave, and which ones its figures leave out.
type audience struct {
	Conducts    []conductChange `json:"conducts,omitempty"`
	Texts       []textChange    `json:"texts,omitempty"`
	Byzantine   []int           `json:"byzantine,omitempty"`  // at any time
	Subscribers []int           `json:"subscribers,omitzero"` // nil if all nodes subscribe
	Topic       string          `json:"topic,omitempty"`      // of the messages; only for a running network
}

// conductChange says that a node begins or ceases to misbehave.
type conductChange struct {
	Node    int            `json:"node"`
	At      int64          `json:"at"`
	Conduct gossip.Conduct `json:"conduct"`
}

// textChange says that a node gets a changed text of a message, or the original one in its place.
type textChange struct {
	Node    int   `json:"node"`
	Message int   `json:"message"`
	At      int64 `json:"at"`
	Changed bool  `json:"changed"`
}

// setAudience takes the IDs of a run, whose nodes are 1 to n.
func (a *audience) setAudience(byzantine, subscribers []int) {
	for _, id := range byzantine {
		a.Byzantine = append(a.Byzantine, id-1)
	}
	for _, id := range subscribers {
		a.Subscribers = append(a.Subscribers, id-1)
	}
}

// addRecord takes a record of a trace if it is about a conduct or a changed text.
func (a *audience) addRecord(record *sim.TraceRecord, at int64, message int) {
	switch node := int(record.Node) - 1; {
	case record.Kind == sim.ConductChanged:
		a.Conducts = append(a.Conducts, conductChange{node, at, record.Conduct})
	case record.Kind == sim.Replaced, record.Kind == sim.Delivered && record.IsChanged:
		a.Texts = append(a.Texts, textChange{node, message, at, record.IsChanged})
	}
}

// addConducts adds the conducts that a timeline gives n nodes. The recording begins at start.
func (a *audience) addConducts(line fault.Timeline, n int, start time.Duration) {
	for i, c := range line {
		if !c.IsByzantine() && c.Kind != fault.ConductEnd {
			continue
		}
		conducts, at := line[:i+1].Conducts(n), max(c.At-start, 0).Microseconds()
		for _, id := range c.Nodes {
			a.Conducts = append(a.Conducts, conductChange{id - 1, at, conducts[id-1]})
		}
	}
}

// addChangedTexts adds which real nodes hold a changed text of a message that was accepted at a time. Nodes do
// not say when a text was replaced, so that is shown at the last arrival of the message.
func (r *Recording) addChangedTexts(m observe.Traced, message int, accepted int64) {
	var last time.Duration
	for _, node := range m.Living {
		for _, a := range node.Arrivals {
			last = max(last, a.At)
		}
	}
	for _, node := range m.Living {
		index, at := slices.Index(r.IDs, node.ID), last
		if node.GotChanged {
			at = node.Arrivals[0].At
		}
		if node.HoldsChanged && index >= 0 {
			r.Texts = append(r.Texts, textChange{index, message, max(accepted+max(at.Microseconds(), 0), 0), true})
		}
	}
}
