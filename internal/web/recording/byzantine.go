package recording

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// audience says which nodes of a Recording misbehave, and which ones its figures leave out.
type audience struct {
	Conducts    []ConductChange `json:"conducts,omitempty"`
	Texts       []TextChange    `json:"texts,omitempty"`
	Byzantine   []int           `json:"byzantine,omitempty"`  // at any time
	Subscribers []int           `json:"subscribers,omitzero"` // nil if all nodes subscribe
	Topic       string          `json:"topic,omitempty"`      // of the messages; only for a running network
}

// ConductChange says that a node begins or ceases to misbehave.
type ConductChange struct {
	Node    int            `json:"node"`
	At      int64          `json:"at"`
	Conduct gossip.Conduct `json:"conduct"`
}

// TextChange says that a node gets a changed text of a message, or the original one in its place.
type TextChange struct {
	Node    int   `json:"node"`
	Message int   `json:"message"`
	At      int64 `json:"at"`
	Changed bool  `json:"changed"`
}

// SetAudience takes the IDs of a run, whose nodes are 1 to n.
func (a *audience) SetAudience(byzantine, subscribers []int) {
	for _, id := range byzantine {
		a.Byzantine = append(a.Byzantine, id-1)
	}
	for _, id := range subscribers {
		a.Subscribers = append(a.Subscribers, id-1)
	}
}

// addRecord takes a record of a trace if it is about a conduct or a changed text.
func (a *audience) addRecord(record *trace.ParsedRecord, at int64, message int) {
	switch node := int(record.Node) - 1; {
	case record.Kind == trace.ConductChanged:
		a.Conducts = append(a.Conducts, ConductChange{node, at, record.Conduct})
	case record.Kind == trace.Replaced, record.Kind == trace.Delivered && record.IsChanged:
		a.Texts = append(a.Texts, TextChange{node, message, at, record.IsChanged})
	}
}

// AddConducts adds the conducts that a timeline gives n nodes. The recording begins at start.
func (a *audience) AddConducts(line fault.Timeline, n int, start time.Duration) {
	for i, c := range line {
		if !c.IsByzantine() && c.Kind != fault.ConductEnd {
			continue
		}
		conducts, at := line[:i+1].Conducts(n), max(c.At-start, 0).Microseconds()
		for _, id := range c.Nodes {
			a.Conducts = append(a.Conducts, ConductChange{id - 1, at, conducts[id-1]})
		}
	}
}
