package judge

import (
	"errors"
	"io"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/history"
	"gossip/internal/judge/tracefile"
)

// Explanation says how the values of a run spread, and why some were lost.
type Explanation struct {
	Arrivals ArrivalCounts `json:"arrivals"`

	// LostValues lists the lost values and then the excused values, up to the limits maxExplainedValues and
	// maxReasons.
	LostValues []LostValue `json:"lost_values"`

	Shown ShownValue `json:"shown_value"`

	explainer  *explain.Explainer
	firstValue int64
	spread     explain.Spread // the spread of the shown value
	choice     string         // why that value is shown, such as "The slowest value"
}

// ArrivalCounts counts the arrivals: the times that a node got a value other than from a client.
type ArrivalCounts struct {
	Total     int `json:"total"`
	Explained int `json:"explained"` // the arrivals whose sender is known
}

// LostValue is a value that a final read lacks. ShownValue also uses this type for a value that was not lost, whose
// Missing is empty.
type LostValue struct {
	Value     int64   `json:"value"`
	Origin    int     `json:"origin"`
	AtMS      float64 `json:"at_ms"`
	IsExcused bool    `json:"excused"` // the origin crashed before the value left it
	Missing   []Lack  `json:"missing"`
}

// Lack says why a node lacks a value. It is the JSON form of an explain.Reason.
type Lack struct {
	Node   int                `json:"node"`
	Name   string             `json:"name"`
	Reason explain.ReasonKind `json:"reason"`
	Text   string             `json:"text"`
	From   int                `json:"from,omitempty"`
	AtMS   float64            `json:"at_ms,omitempty"`
	Fault  string             `json:"fault,omitempty"`
}

// ShownValue is the value that the report and the trace follow.
type ShownValue struct {
	LostValue
	Arrivals []Arrival `json:"arrivals"`
}

// Arrival says how a value reached a node. It is the JSON form of an explain.Arrival.
type Arrival struct {
	Node    int     `json:"node"`
	AtMS    float64 `json:"at_ms"`
	AfterMS float64 `json:"after_ms,omitempty"`
	From    int     `json:"from,omitempty"`
	Hop     int     `json:"hop,omitempty"`
	Service string  `json:"service,omitempty"`
}

// explain sets r.Explanation.
func (r *Result) explain(h *history.History) {
	explainer := explain.New(h)
	r.Explanation = &Explanation{
		Arrivals:   ArrivalCounts{Total: explainer.Share.Arrivals, Explained: explainer.Share.Explained},
		LostValues: []LostValue{},
		explainer:  explainer,
		firstValue: h.FirstValue,
	}

	r.describeLostValues(h)
	r.describeShownValue(h)
}

// describeLostValues sets r.LostValues.
func (r *Result) describeLostValues(h *history.History) {
	limit := min(maxExplainedValues, maxReasons/h.Nodes)
	var indexes []int32
	for _, values := range []history.Set{r.Lost, r.Excused} {
		for index := range values.All() {
			if len(indexes) < limit {
				indexes = append(indexes, int32(index))
			}
		}
	}

	// NewSet sorts its argument, so it gets a copy. In indexes, the lost values must stay ahead of the excused ones.
	reasons := r.explainer.Reasons(history.NewSet(slices.Clone(indexes)...))
	for _, index := range indexes {
		r.LostValues = append(r.LostValues, r.describeValue(h, int(index), reasons[int(index)]))
	}
}

// describeShownValue chooses the value to show, and sets r.spread and r.Shown.
func (r *Result) describeShownValue(h *history.History) {
	index := r.chooseValue(h)
	r.spread = r.explainer.Spread(index)
	r.Shown = ShownValue{LostValue: r.describeValue(h, index, r.spread.Missing), Arrivals: []Arrival{}}
	for _, a := range r.spread.Arrivals {
		r.Shown.Arrivals = append(r.Shown.Arrivals, Arrival{
			Node:    a.Node,
			AtMS:    text.Milliseconds(a.At),
			AfterMS: text.Milliseconds(a.After),
			From:    a.From,
			Hop:     a.Hop,
			Service: a.Service,
		})
	}
}

// Two of the reasons why a value is shown.
const (
	chosenValue    = "The chosen value"
	firstLostValue = "The first lost value"
)

// chooseValue returns the index of the value to show, and stores the reason in r.choice.
func (r *Result) chooseValue(h *history.History) int {
	if value := r.cfg.Value; value != nil {
		if index := int(*value - h.FirstValue); index < len(h.Adds) {
			r.choice = chosenValue
			return index
		}
		r.Warn("value %d was never submitted, because the rate fell short", *value)
	}

	duplicate, hasDuplicate := explain.FirstDuplicate(h)
	switch {
	case len(r.Lost) > 0:
		r.choice = firstLostValue
		return int(r.Lost[0].From)
	case hasDuplicate:
		r.choice = "The first duplicated value"
		return duplicate
	case len(r.Excused) > 0:
		r.choice = "The first excused value"
		return int(r.Excused[0].From)
	case r.Latency != nil:
		r.choice = "The slowest value"
		return r.Slowest
	default: // no latency was measured
		r.choice = "The first value"
		return 0
	}
}

func (r *Result) isShownValueLost() bool { return r.Lost.Has(int(r.spread.Value - r.firstValue)) }

// describeValue returns the JSON form of a value, with the reasons why nodes lack it.
func (r *Result) describeValue(h *history.History, index int, reasons []explain.Reason) LostValue {
	add := h.Adds[index]
	v := LostValue{
		Value:     h.Value(index),
		Origin:    add.Node,
		AtMS:      text.Milliseconds(add.BeganAt),
		IsExcused: r.Excused.Has(index),
		Missing:   []Lack{},
	}

	for _, reason := range reasons {
		v.Missing = append(v.Missing, Lack{
			Node:   reason.Node,
			Name:   h.Names.Name(reason.Node),
			Reason: reason.Kind,
			Text:   reason.Text,
			From:   reason.From,
			AtMS:   text.Milliseconds(reason.At),
			Fault:  reason.Fault,
		})
	}
	return v
}

// WriteTrace writes the spread of the shown value as a trace.
func (r *Result) WriteTrace(out io.Writer) error {
	if r.Explanation == nil {
		return errors.New("no value was submitted")
	}
	return r.writeTrace(out, r.spread)
}

// TracedValues returns the values that WriteTraceOf accepts: first the shown value, and then the other lost or
// excused values in ascending order. The result must have an Explanation.
func (r *Result) TracedValues() []int64 {
	values := []int64{r.spread.Value}
	for index := range r.Lost.Union(r.Excused).All() {
		if value := r.firstValue + int64(index); value != r.spread.Value {
			values = append(values, value)
		}
	}
	return values
}

// WriteTraceOf writes the spread of one of the TracedValues as a trace. Calls must not overlap.
func (r *Result) WriteTraceOf(value int64, out io.Writer) error {
	index := int(value - r.firstValue)
	return r.writeTrace(out, r.explainer.Spread(index))
}

func (r *Result) writeTrace(out io.Writer, spread explain.Spread) error {
	run := tracefile.Run{
		Program: text.ShellLine(r.cfg.Program...),
		Spec:    r.cfg.Spec,
		Graph:   r.cfg.Graph,
		Names:   r.cfg.Names,
		Network: r.cfg.Network,
		Faults:  r.timeline,
		End:     r.end,
		Verdict: r.Summary(),
	}
	return tracefile.Write(out, run, spread)
}
