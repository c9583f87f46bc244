package recording

import (
	"math"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
)

// The limits of the faults in a recording. A viewer could not tell more faults or cut links apart.
const (
	maxFaults    = 200
	maxCutLinks  = 2000
	maxFaultText = 60 // characters
)

// maxPairedNodes is the size of the largest network with a full view for which a recording lists the cut links. With a
// full view, every pair of nodes is a link.
const maxPairedNodes = 64

// never is the end of a fault that does not end.
const never = math.MaxInt64

// simulatedFault is a fault other than a crash or a join.
type simulatedFault struct {
	Text  string `json:"text"`
	From  int64  `json:"from"`
	To    *int64 `json:"to,omitempty"`    // nil if it does not end
	Nodes []int  `json:"nodes,omitempty"` // the indexes of the affected nodes; empty for a fault of links
	Cut   []int  `json:"cut,omitempty"`   // the cut links, as a flat list: sender, receiver, sender, receiver, ...
}

// Pause is a period in which nodes are suspended. If a node crashes, the pause ends early for that node.
type Pause struct {
	Nodes []int  `json:"nodes"`
	From  int64  `json:"from"`
	To    *int64 `json:"to,omitempty"` // nil if it does not end
}

// faultInspector adds the faults of a simulation to its recording. The trace has only the effects that nodes notice.
type faultInspector struct {
	round  time.Duration // 0 if the run has no rounds
	faults fault.Timeline
}

// inspect only fetches the timeline of faults, which is the same at every record.
func (f *faultInspector) inspect(_ trace.Record, w *sim.Worker) { f.faults = w.Faults() }

func (f *faultInspector) addTo(r *Recording) {
	timeOf := func(at time.Duration) int64 { return recordingTime(at, f.round) }
	r.addPartitions(f.faults, timeOf)

	isInChanges := func(s fault.Span) bool { return s.Kind.HasEffect(fault.ChangesLiveNodes) }
	spans := slices.DeleteFunc(f.faults.Spans(never), isInChanges)

	cutLinks := 0
	for _, span := range spans {
		added := simulatedFault{Text: text.Excerpt(span.String(), maxFaultText), From: timeOf(span.At)}
		if span.Until != never {
			added.To = new(timeOf(span.Until))
		}
		isOfLinks := span.Kind.HasEffect(fault.DropsPackets)
		if !isOfLinks {
			for _, id := range span.Nodes {
				added.Nodes = append(added.Nodes, id-1)
			}
		}

		if span.Kind == fault.Pause {
			r.Pauses = append(r.Pauses, Pause{Nodes: added.Nodes, From: added.From, To: added.To})
		}

		if len(r.Faults) == maxFaults { // the loop goes on, because the pauses have no limit
			continue
		}
		if span.Kind == fault.Cut && cutLinks < maxCutLinks {
			added.Cut = r.linksCutBy(span.Change, maxCutLinks-cutLinks)
			cutLinks += len(added.Cut) / 2 // two nodes for each link
		}
		r.Faults = append(r.Faults, added)
	}

	if r.Members != nil {
		r.Members.Pauses = r.Pauses
	}
}

// linksCutBy returns the links that a fault cuts, in the form of simulatedFault.Cut, or nil if there are more than
// limit. In a static network, the links are the edges. If the membership has a full view, any two nodes have a link.
// With a partial view, the result is nil, because most pairs of nodes have no link.
func (r *Recording) linksCutBy(cut fault.Change, limit int) (pairs []int) {
	links := cut.Links()
	add := func(from, to int) {
		if from != to && links.Has(from, to) {
			pairs = append(pairs, from, to)
		}
	}

	n := len(r.IDs)
	switch {
	case r.Members == nil:
		for edge := range slices.Chunk(r.Edges, 2) {
			add(edge[0], edge[1])
			add(edge[1], edge[0])
		}
	case r.Members.FullView && n <= maxPairedNodes:
		for from := range n {
			for to := range n {
				add(from, to)
			}
		}
	}

	if cutLinks := len(pairs) / 2; cutLinks > limit {
		return nil
	}
	return pairs
}
