package recording

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// audience says which nodes of a Recording count as the receivers of its messages. The statistics of the page leave
// out the Byzantine nodes, which misbehave, and the nodes that do not subscribe to the messages.
type audience struct {
	Conducts    []ConductChange `json:"conducts,omitempty"`
	Texts       []TextChange    `json:"texts,omitempty"`
	Byzantine   []int           `json:"byzantine,omitempty"`  // the nodes that misbehave at any time
	Subscribers []int           `json:"subscribers,omitzero"` // nil if all nodes subscribe
	Topic       string          `json:"topic,omitempty"`      // the messages' topic; set only for a running network
}

// ConductChange says that a node starts or stops misbehaving.
type ConductChange struct {
	Node    int            `json:"node"`
	At      int64          `json:"at"`
	Conduct gossip.Conduct `json:"conduct"`
}

// TextChange says that a node gets an altered text of a message. If Changed is false, it says instead that the node
// replaces an altered text by the original.
type TextChange struct {
	Node    int   `json:"node"`
	Message int   `json:"message"`
	At      int64 `json:"at"`
	Changed bool  `json:"changed"`
}

// SetAudience sets the Byzantine nodes and the subscribers. It takes node IDs and stores indexes, so the nodes of the
// run must have the IDs 1 to n.
func (a *audience) SetAudience(byzantine, subscribers []int) {
	for _, id := range byzantine {
		a.Byzantine = append(a.Byzantine, id-1)
	}
	for _, id := range subscribers {
		a.Subscribers = append(a.Subscribers, id-1)
	}
}

// addRecord adds a record of a trace that is about a conduct or an altered text. It ignores other records.
func (a *audience) addRecord(record *trace.ParsedRecord, at int64, message int) {
	node := int(record.Node) - 1
	deliversAlteredText := record.Kind == trace.Delivered && record.IsChanged
	switch {
	case record.Kind == trace.ConductChanged:
		a.Conducts = append(a.Conducts, ConductChange{Node: node, At: at, Conduct: record.Conduct})
	case record.Kind == trace.Replaced || deliversAlteredText:
		a.Texts = append(a.Texts, TextChange{Node: node, Message: message, At: at, Changed: record.IsChanged})
	}
}

// AddConducts adds the changes of conduct in a timeline for n nodes. start is the time in the timeline at which the
// recording begins.
func (a *audience) AddConducts(line fault.Timeline, n int, start time.Duration) {
	for i, c := range line {
		if !c.IsByzantine() && c.Kind != fault.ConductEnd {
			continue
		}

		conducts := line[:i+1].Conducts(n) // the conduct of each node after this change
		at := max(c.At-start, 0).Microseconds()
		for _, id := range c.Nodes {
			a.Conducts = append(a.Conducts, ConductChange{Node: id - 1, At: at, Conduct: conducts[id-1]})
		}
	}
}
