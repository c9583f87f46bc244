package verdict

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/judge/history"
)

// Verdict says what is wrong with a run. The run is valid if there are no problems.
type Verdict struct {
	Problems   []Problem  `json:"problems"`
	Warnings   []string   `json:"warnings"`
	Operations Operations `json:"operations"`

	Values     *Values     `json:"values,omitempty"`     // nil unless the workload is a set
	Latency    *Latency    `json:"latency_ms,omitempty"` // nil unless the workload is a set and a value is stable
	Sum        *Sum        `json:"sum,omitempty"`        // nil unless the workload is a counter
	FinalReads []FinalRead `json:"final_reads,omitempty"`

	Lost    history.Set `json:"-"` // the missing values that make the run invalid
	Excused history.Set `json:"-"` // the missing values that never left their node before it crashed
	Slowest int         `json:"-"` // the index of the value with the largest latency

	names nodename.InProgram
}

// Problem is one reason why a run is invalid.
type Problem struct {
	Kind  Kind   `json:"kind"`
	Text  string `json:"text"`
	Nodes []int  `json:"nodes,omitempty"` // ascending

	isOutOfReach bool // a counter has returned a value that no subset of the deltas can add up to
}

// DependsOnTime reports whether a correct program can have the problem if it gets too little time.
func (p Problem) DependsOnTime() bool {
	isWrongContent := p.Kind == Invented || p.Kind == Duplicated || p.Kind == WrongEcho
	return !isWrongContent && !p.isOutOfReach
}

// Kind is a class of problems. Its values are part of the JSON output.
type Kind string

const (
	Missing     Kind = "missing"      // a final read lacks a value
	Invented    Kind = "invented"     // a read has a value that no client had submitted
	Duplicated  Kind = "duplicated"   // a final read has a value twice, or an ID was generated twice
	Silent      Kind = "silent"       // a live node did not answer
	WrongSum    Kind = "wrong-sum"    // a final read of a counter is impossible
	WrongEcho   Kind = "wrong-echo"   // an echo differs from its request
	NoSuccess   Kind = "no-success"   // no request of some type succeeded, or no write shows in the final reads
	LimitMissed Kind = "limit-missed" // a figure is worse than the user allows
)

// Operations counts the requests of the clients by outcome, final reads included.
type Operations struct {
	Total    int `json:"total"`
	OK       int `json:"ok"`
	Errors   int `json:"errors"`
	TimedOut int `json:"timed_out"`
}

// FinalRead describes the last read of a node. A node that is down at the end has none.
type FinalRead struct {
	Node       int    `json:"node"`
	Name       string `json:"name"`
	IsAnswered bool   `json:"answered"`
	Failure    string `json:"failure,omitempty"`

	*SetRead        // nil unless a read of a set was answered
	Value    *int64 `json:"value,omitempty"` // the result of a read of a counter
}

// Reject adds a problem.
func (v *Verdict) Reject(kind Kind, nodes []int, format string, args ...any) {
	v.Problems = append(v.Problems, Problem{Kind: kind, Text: fmt.Sprintf(format, args...), Nodes: nodes})
}

// IsDefinite reports whether the run has a problem that neither more time nor a less busy machine would remove.
func (v *Verdict) IsDefinite() bool {
	return slices.ContainsFunc(v.Problems, func(p Problem) bool { return !p.DependsOnTime() })
}

// KeepDefinite removes the problems that more time might have removed, for a run whose recovery was ended early. The
// values that were still spreading then count as neither stable nor lost.
func (v *Verdict) KeepDefinite() {
	v.Problems = slices.DeleteFunc(v.Problems, Problem.DependsOnTime)
	if v.Values == nil {
		return
	}

	v.Lost = nil
	v.Values.Lost = 0
	for _, read := range v.FinalReads {
		if read.SetRead != nil {
			read.Missing = 0
		}
	}
}

// Warn adds a remark that does not make the run invalid.
func (v *Verdict) Warn(format string, args ...any) {
	v.Warnings = append(v.Warnings, fmt.Sprintf(format, args...))
}

// Shortfall measures how far the final reads are from complete. For a set, it adds up the number of values that each
// read lacks. For a counter, it adds up the distances of the reads from the range of possible sums. An unanswered
// read outweighs any answered one.
func (v *Verdict) Shortfall() (total float64) {
	const unanswered = 1e9
	for _, read := range v.FinalReads {
		switch {
		case read.SetRead != nil:
			total += float64(read.Missing)
		case read.Value != nil:
			value := float64(*read.Value)
			below, above := float64(v.Sum.Min)-value, value-float64(v.Sum.Max)
			total += max(below, above, 0)
		default:
			total += unanswered
		}
	}
	return total
}

// newVerdict counts the operations, and applies the rule of all workloads: each type of request must succeed
// at least once.
func newVerdict(h *history.History) Verdict {
	v := Verdict{Problems: []Problem{}, Warnings: []string{}, names: h.Names}
	var firsts []*history.Operation    // the first operation of each type
	isListed := make(map[string]bool)  // the types in firsts
	succeeded := make(map[string]bool) // the types of which some operation has succeeded

	for _, op := range h.Operations {
		if op.Purpose == history.Probe {
			continue
		}

		v.Operations.add(op.Outcome)
		if !isListed[op.Type] {
			firsts = append(firsts, op)
			isListed[op.Type] = true
		}
		if op.Outcome == history.OK {
			succeeded[op.Type] = true
		}
	}

	for _, op := range firsts {
		if !succeeded[op.Type] {
			v.Reject(NoSuccess, nil, "no %s request succeeded; the first, to %s, got %s",
				op.Type, v.names.List(op.Node), op.Failure)
		}
	}
	if v.Operations.Total == 0 && !h.IsIdle {
		v.Reject(NoSuccess, nil, "no request was made, because no node was up while the workload ran")
	}
	return v
}

func (o *Operations) add(outcome history.Outcome) {
	o.Total++
	switch outcome {
	case history.OK:
		o.OK++
	case history.TimedOut:
		o.TimedOut++
	default:
		o.Errors++
	}
}

// checkFinalReads sets v.FinalReads, sorted by node, and rejects the run if a final read was not answered. It returns
// the operations of the final reads in the same order.
func (v *Verdict) checkFinalReads(h *history.History) (reads []*history.Operation) {
	for _, op := range h.Operations {
		if op.Purpose == history.FinalRead {
			reads = append(reads, op)
		}
	}
	slices.SortFunc(reads, func(a, b *history.Operation) int { return a.Node - b.Node })

	var silent violations
	for _, op := range reads {
		v.FinalReads = append(v.FinalReads, FinalRead{
			Node:       op.Node,
			Name:       v.names.Name(op.Node),
			IsAnswered: op.IsSuccessfulRead(),
			Failure:    op.Failure,
		})
		if !op.IsSuccessfulRead() {
			silent.add(op)
		}
	}

	switch {
	case silent.first != nil:
		v.Reject(Silent, silent.nodes, "%s did not answer the final read (%s: %s)",
			v.names.List(silent.nodes...), v.names.Name(silent.first.Node), silent.first.Failure)
	case len(reads) == 0:
		v.Reject(Silent, nil, "no node was up for a final read")
	}
	return reads
}

// violations summarizes a group of operations, usually those that break one rule.
type violations struct {
	count int
	first *history.Operation
	nodes []int // ascending
}

func (o *violations) add(op *history.Operation) {
	o.count++
	if o.first == nil {
		o.first = op
	}
	if i, has := slices.BinarySearch(o.nodes, op.Node); !has {
		o.nodes = slices.Insert(o.nodes, i, op.Node)
	}
}

// amount formats the number of violations and their nodes, as in "3 reads of n0, n1".
func (v *Verdict) amount(o violations, thing string) string {
	return text.Count(o.count, thing) + " of " + v.names.List(o.nodes...)
}
