package recording

import (
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
	"gossip/protocol"
)

// The limits of the states in a recording: about 6 MB of JSON for the changes, and at most 4 MB for their texts.
const (
	maxStateChanges = 300_000
	maxStates       = 20_000
	maxStateText    = 200 // characters
)

// states holds the states that a protocol.Describer has reported for the nodes, as a list of changes. At first, each
// node has the state Known[0].
type states struct {
	Node  []int       `json:"node"`
	At    []int64     `json:"at"`
	State []int       `json:"state"` // an index in Known
	Known []nodeState `json:"known"` // the distinct states; the first is the zero value
}

type nodeState struct {
	Text        string `json:"text"`
	IsSpreading bool   `json:"is_spreading,omitempty"`
}

// stateInspector asks a node for its state after each of its events.
type stateInspector struct {
	states
	round time.Duration // 0 if the run has no rounds

	worker  *sim.Worker // nil before the first record
	unread  unreadEvent
	current []int                  // the index in Known of each node's current state
	indexes map[protocol.State]int // the index in Known of each state
}

// newStateInspector returns nil for a protocol that does not describe its nodes.
func newStateInspector(setup *scenario.Setup) inspector {
	if !setup.Protocol.DescribesNodes() {
		return nil
	}
	return &stateInspector{
		states:  states{Known: []nodeState{{}}}, // the zero state has the index 0
		round:   roundOf(setup),
		current: make([]int, setup.Topology.N),
		indexes: map[protocol.State]int{{}: 0},
	}
}

func (s *stateInspector) inspect(record trace.Record, worker *sim.Worker) {
	if s.worker == nil { // at the first record, read the initial states of all nodes
		s.worker = worker
		for i := range s.current {
			s.read(trace.Record{Node: gossip.NodeID(i + 1)}) // as if the node had handled an event at time 0
		}
	}

	s.unread.advance(record, s.read)
	if record.Kind == trace.Crashed || record.Kind == trace.Absent {
		s.set(record, protocol.State{})
	}
}

// read sets the state of a node after the node has handled an event.
func (s *stateInspector) read(event trace.Record) {
	state := s.worker.Node(event.Node).Describe()
	s.set(event, state)
}

// set adds a change if the state of the event's node differs from its previous state.
func (s *stateInspector) set(event trace.Record, state protocol.State) {
	if s.isFull() {
		return
	}

	state.Text = text.Excerpt(state.Text, maxStateText)
	index, isKnown := s.indexes[state]
	if !isKnown {
		index = len(s.Known)
		s.indexes[state] = index
		s.Known = append(s.Known, nodeState{Text: state.Text, IsSpreading: state.IsSpreading})
	}

	if node := int(event.Node) - 1; s.current[node] != index {
		s.current[node] = index
		s.Node = append(s.Node, node)
		s.State = append(s.State, index)
		s.At = append(s.At, recordingTime(event.At, s.round))
	}
}

func (s *stateInspector) isFull() bool {
	return len(s.At) > maxStateChanges || len(s.Known) > maxStates
}

func (s *stateInspector) addTo(r *Recording) {
	s.unread.flush(s.read)

	shown, _ := slices.BinarySearch(s.At, r.End+1) // the number of changes until the end of the recording
	switch {
	case s.isFull() && shown == len(s.At): // a limit was reached before the end of the recording
		r.AddNotes("the states of the nodes are not shown, because they change too often")
	case shown > 0:
		r.States = &states{Node: s.Node[:shown], At: s.At[:shown], State: s.State[:shown], Known: s.Known}
	}
}
