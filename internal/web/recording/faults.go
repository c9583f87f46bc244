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

// A recording lists so many faults, and so many cut links. More cannot be told apart.
const (
	maxFaults    = 200
	maxCutLinks  = 2000
	maxFaultText = 60 // characters
)

// maxPairedNodes is the size of the largest network with a full membership whose cut links are listed.
const maxPairedNodes = 64

// never is the end of a fault that does not end.
const never = math.MaxInt64

// simulatedFault is a fault other than a crash.
type simulatedFault struct {
	Text  string `json:"text"`
	From  int64  `json:"from"`
	To    *int64 `json:"to,omitempty"`    // nil if it does not end
	Nodes []int  `json:"nodes,omitempty"` // those that it affects; none if it is a fault between nodes
	Cut   []int  `json:"cut,omitempty"`   // pairs of a sender and a receiver between which nothing passes
}

// pause is a time in which nodes are suspended. A crash of a node ends it earlier for that node.
type pause struct {
	Nodes []int  `json:"nodes"`
	From  int64  `json:"from"`
	To    *int64 `json:"to,omitempty"` // nil if it does not end
}

// faultInspector adds the faults of a simulation. Its trace has only what the nodes notice of them.
type faultInspector struct {
	round  time.Duration // 0 if the run has no rounds
	faults fault.Timeline
}

func (f *faultInspector) inspect(_ trace.Record, w *sim.Worker) { f.faults = w.Faults() }

func (f *faultInspector) addTo(r *Recording) {
	timeOf := func(at time.Duration) int64 { return recordingTime(at, f.round) }
	r.addPartitions(f.faults, timeOf)
	spans := slices.DeleteFunc(f.faults.Spans(never), func(s fault.Span) bool { return s.Kind == fault.Down })
	cutLinks := 0
	for _, span := range spans {
		added := simulatedFault{Text: text.Excerpt(span.String(), maxFaultText), From: timeOf(span.At)}
		if span.Until != never {
			added.To = new(timeOf(span.Until))
		}
		if span.Kind != fault.Cut && span.Kind != fault.Lose {
			for _, id := range span.Nodes {
				added.Nodes = append(added.Nodes, id-1)
			}
		}
		if span.Kind == fault.Pause && r.Members != nil {
			r.Members.Pauses = append(r.Members.Pauses, pause{added.Nodes, added.From, added.To})
		}
		if len(r.Faults) == maxFaults {
			continue
		}
		if span.Kind == fault.Cut && cutLinks < maxCutLinks {
			added.Cut = r.linksCutBy(span.Change, maxCutLinks-cutLinks)
			cutLinks += len(added.Cut) / 2
		}
		r.Faults = append(r.Faults, added)
	}
}

// linksCutBy returns pairs of a sender and a receiver, or nil if there are more than limit. With a full membership,
// any two nodes can be such a pair. A partial one gets none, because most of its pairs have no link.
func (r *Recording) linksCutBy(cut fault.Change, limit int) (pairs []int) {
	links := cut.Links()
	add := func(from, to int) {
		if from != to && links.Has(from, to) {
			pairs = append(pairs, from, to)
		}
	}
	if r.Members == nil {
		for end, from := range r.Edges {
			add(from, r.Edges[end^1])
		}
	} else if n := len(r.IDs); r.Members.FullView && n <= maxPairedNodes {
		for pair := range n * n {
			add(pair/n, pair%n)
		}
	}
	if len(pairs) > 2*limit {
		return nil
	}
	return pairs
}
