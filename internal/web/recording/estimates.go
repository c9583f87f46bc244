package recording

import (
	"math"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// estimates holds what the nodes of an aggregation estimate, as a list of changes. At first, no node has an estimate.
type estimates struct {
	Node  []int      `json:"node"`
	At    []int64    `json:"at"`
	Value []*float64 `json:"value"` // nil if the node has no estimate any more
}

// estimateInspector asks a node for its estimate after each of its events. The limit of the packets in a recording
// also limits the changes, because an estimate changes only when its node sends or receives a packet.
type estimateInspector struct {
	estimates
	round time.Duration // 0 if the run has no rounds

	worker  *sim.Worker // nil before the first record
	unread  unreadEvent
	current []float64 // the estimate of each node; NaN if it has none
}

// newEstimateInspector returns nil for a protocol that does not aggregate.
func newEstimateInspector(setup *scenario.Setup) inspector {
	if !setup.Protocol.Info().Aggregates() {
		return nil
	}
	return &estimateInspector{
		round:   roundOf(setup),
		current: slices.Repeat([]float64{math.NaN()}, setup.Topology.N),
	}
}

func (e *estimateInspector) inspect(record trace.Record, worker *sim.Worker) {
	if e.worker == nil { // at the first record, read the initial estimates of all nodes
		e.worker = worker
		for i := range e.current {
			e.read(trace.Record{Node: gossip.NodeID(i + 1)}) // as if the node had handled an event at time 0
		}
	}

	e.unread.advance(record, e.read)
	if record.Kind == trace.Crashed || record.Kind == trace.Absent {
		e.set(record, math.NaN())
	}
}

// read sets the estimate of a node after the node has handled an event.
func (e *estimateInspector) read(event trace.Record) {
	value, hasEstimate := e.worker.Node(event.Node).Estimate()
	if !hasEstimate || math.IsInf(value, 0) {
		value = math.NaN()
	}
	e.set(event, value)
}

// set adds a change if the estimate of the event's node differs from its previous estimate.
func (e *estimateInspector) set(event trace.Record, value float64) {
	node := int(event.Node) - 1
	previous := e.current[node]
	if value == previous || (math.IsNaN(value) && math.IsNaN(previous)) {
		return
	}

	e.current[node] = value
	e.Node = append(e.Node, node)
	e.At = append(e.At, recordingTime(event.At, e.round))
	e.Value = append(e.Value, finiteOrNil(value))
}

func (e *estimateInspector) addTo(r *Recording) {
	e.unread.flush(e.read)

	shown, _ := slices.BinarySearch(e.At, r.End+1) // the number of changes until the end of the recording
	r.Estimates = &estimates{Node: e.Node[:shown], At: e.At[:shown], Value: e.Value[:shown]}
}

// finiteOrNil returns nil for the values that JSON lacks.
func finiteOrNil(value float64) *float64 {
	if math.IsNaN(value) || math.IsInf(value, 0) {
		return nil
	}
	return &value
}
