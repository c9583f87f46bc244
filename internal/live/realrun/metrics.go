package realrun

import (
	"time"

	"gossip/internal/live/observe"
	"gossip/internal/model/measure"
)

// This file computes the metrics of messages from their traces.

// setSpread computes the metrics of the simulator from what the nodes report about the messages.
func (o *outcome) setSpread() {
	summaries := make([]observe.Summary, len(o.messages))
	var delays []time.Duration
	live := 0
	for i, m := range o.messages {
		summaries[i] = m.Summary
		live = max(live, m.Nodes)
		for _, d := range m.Deliveries {
			delays = append(delays, d.At())
		}
	}
	if live > 0 {
		o.SetCurve(measure.DelayCurve, measure.NewDelayCurve(delays, live*len(o.messages), time.Second))
	}

	tally := observe.Tally(summaries...)
	for name, value := range tally.Metrics(time.Second) {
		o.Set(name, value)
	}
	o.Set("accepted", float64(len(o.messages)))
	o.Hops = tally.Hops()
}

// setClassTimes sets the delivery times of urgent and of ordinary messages.
func (p *processes) setClassTimes(o *outcome) {
	var times measure.ClassTimes
	for _, m := range o.messages {
		// The trace cannot tell, because with NoPriority the nodes get urgent messages as ordinary messages.
		isUrgent := p.Messages[p.indexOf[m.ID]].IsUrgent
		for _, d := range m.Deliveries {
			if d.Hop > 0 { // leaves out the origin
				times.Add(isUrgent, d.At())
			}
		}
	}
	times.SetMetrics(&o.Result, time.Second)
}

// setChangedTexts sets the metrics of the texts that Byzantine nodes have changed.
func (o *outcome) setChangedTexts() {
	var counts measure.ChangedTexts
	for _, m := range o.messages {
		counts.Deliveries += m.Reached
		counts.Held += len(m.Changed)
		for _, node := range m.Live {
			if node.GotChanged && !node.IsByzantine {
				counts.Delivered++
			}
		}
	}
	counts.SetMetrics(&o.Result)
}
