package realrun

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/live/observe"
	"gossip/internal/model/measure"
)

// This file computes from the traces how the messages have spread to single nodes, one by one, and over time.

// setSpreadDetails sets what the request needs of the values, the rows and the curves that concern messages.
func (p *processes) setSpreadDetails(o *outcome) {
	if _, hasCoverage := o.Value("coverage"); !hasCoverage {
		return
	}

	deliveries := deliveriesOf(o.messages...)
	o.SetDeliveries(p.Request, deliveries)
	o.SetNodeValue(p.Request, "duplicates", duplicatesOf(o.messages, deliveries.Nodes).All)

	switch p.Request.Per {
	case measure.PerMessage:
		p.addMessageRows(o)
	case measure.PerTime:
		p.setCoverageCurves(o)
	}
}

// deliveriesOf returns the deliveries of messages that were traced at the same live nodes.
func deliveriesOf(messages ...observe.Traced) measure.Deliveries {
	all := measure.Deliveries{Messages: make([][]measure.Delivery, len(messages)), Unit: time.Second}
	for i, m := range messages {
		all.Nodes = append(all.Nodes, m.Missing...)
		for _, d := range m.Deliveries {
			all.Nodes = append(all.Nodes, d.Node)
			all.Messages[i] = append(all.Messages[i], measure.Delivery{Node: d.Node, Hop: d.Hop, Delay: d.At()})
		}
	}

	slices.Sort(all.Nodes)
	all.Nodes = slices.Compact(all.Nodes)
	return all
}

// duplicatesOf returns the duplicates per message at each of the nodes.
func duplicatesOf(messages []observe.Traced, nodes []int) (duplicates measure.Column) {
	counts := make(map[int]float64)
	for _, m := range messages {
		for _, node := range m.Live {
			counts[node.ID] += node.UnusedParts
			if len(node.Arrivals) > 0 {
				counts[node.ID] += float64(len(node.Arrivals) - 1 + node.WithoutPath)
			}
		}
	}

	for _, id := range nodes {
		duplicates = append(duplicates, measure.Cell{ID: id, Value: counts[id] / float64(len(messages))})
	}
	return duplicates
}

// addMessageRows adds a row for each message that its origin has accepted.
func (p *processes) addMessageRows(o *outcome) {
	for _, m := range o.messages {
		alone := outcome{messages: []observe.Traced{m}}
		alone.setSpread()
		alone.SetDeliveries(p.Request, deliveriesOf(m))
		o.AddMessageRow(p.Request, p.indexOf[m.ID]+1, &alone.Result)
	}
}

// setCoverageCurves sets the curves of coverage and residue, if the request has them. The live nodes must be the same
// during the whole run. The curves begin when the first message is accepted.
func (p *processes) setCoverageCurves(o *outcome) {
	// A publication increases the number of deliveries that full coverage takes.
	type change struct {
		at           time.Duration
		held, wanted int
	}
	var changes []change
	for _, m := range o.messages {
		published := max(time.Unix(0, m.AcceptedNS).Sub(p.start), 0)
		changes = append(changes, change{at: published, wanted: m.Nodes})
		for _, d := range m.Deliveries {
			changes = append(changes, change{at: published + d.At(), held: 1})
		}
	}
	slices.SortStableFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })

	// As in the simulator, the curves last until the last fault. They leave out the wait for a quiet network.
	if n := len(p.Faults); n > 0 && p.Faults[n-1].At > changes[len(changes)-1].at {
		changes = append(changes, change{at: p.Faults[n-1].At})
	}

	var coverage, residue measure.Curve
	var held, wanted float64
	for _, c := range changes {
		held += float64(c.held)
		wanted += float64(c.wanted)
		coverage.Finish(inSeconds(c.at), held/wanted)
		residue.Finish(inSeconds(c.at), (wanted-held)/wanted)
	}

	if p.Request.Has("coverage") {
		o.SetCurve("coverage", coverage)
	}
	if p.Request.Has("residue") {
		o.SetCurve("residue", residue)
	}
}

// inSeconds converts a time as the simulator and the reports do. Duration.Seconds can differ in the last digit, and a
// row would then miss the sample of its own time.
func inSeconds(at time.Duration) float64 { return float64(at) / float64(time.Second) }
