package sim

import (
	"iter"
	"slices"

	"gossip/internal/model/measure"
	"gossip/internal/model/spread"
)

// This file measures how the messages have spread to single nodes, and how single messages have spread.

// setSpreadDetails sets what the request needs of the values that concern messages. numbers and accepted are the
// results of numberMeasuredMessages.
func (s *simulation) setSpreadDetails(r *measure.Result, numbers []int, accepted int) {
	q := s.cfg.Request
	if !q.NeedsDeliveries() && s.tally.details == nil {
		return
	}

	held, crashed := s.listDeliveries(numbers, accepted)
	r.SetDeliveries(q, held)
	if s.tally.details == nil {
		return
	}

	s.setCopiesOfNodes(r, held)
	if q.Per != measure.PerMessage {
		return
	}
	for index, number := range numbers {
		if number == notMeasured {
			continue
		}

		one := held
		one.Messages = held.Messages[number : number+1]
		r.AddMessageRow(q, index+1, s.measureMessage(index, one, crashed[number]))
	}
}

// listDeliveries returns the deliveries at the live nodes. It also returns, for each message, the number of deliveries
// from peers at nodes that have crashed since.
func (s *simulation) listDeliveries(numbers []int, accepted int) (held measure.Deliveries, crashed []int) {
	held = measure.Deliveries{Messages: make([][]measure.Delivery, accepted), Unit: s.timeUnit()}
	for i := range uint32(s.n) {
		if s.audience.measures(i) && !s.faults.down(i) {
			held.Nodes = append(held.Nodes, int(i+1))
		}
	}

	t := &s.tally
	crashed = make([]int, accepted)
	for k, d := range t.deliveries {
		number := numbers[t.messageOf(k)]
		switch {
		case !s.isMeasured(k, numbers):
		case t.stillHeld(k, d):
			delivery := measure.Delivery{Node: int(d.node + 1), Hop: int(d.hop), Delay: t.delayOf(k)}
			held.Messages[number] = append(held.Messages[number], delivery)
		case d.hop > 0:
			crashed[number]++
		}
	}
	return held, crashed
}

// setCopiesOfNodes sets what the request needs of the values traffic and duplicates.
func (s *simulation) setCopiesOfNodes(r *measure.Result, held measure.Deliveries) {
	perMessage := func(count func(i int) float64) iter.Seq2[int, float64] {
		return func(yield func(int, float64) bool) {
			for _, id := range held.Nodes {
				if !yield(id, count(id-1)/float64(len(held.Messages))) {
					return
				}
			}
		}
	}

	fromPeers := make([]int, s.n) // the deliveries from peers at each node
	for _, d := range slices.Concat(held.Messages...) {
		if d.Hop > 0 {
			fromPeers[d.Node-1]++
		}
	}

	q, details := s.cfg.Request, s.tally.details
	sent := func(i int) float64 { return details.sentCopies[i] }
	duplicates := func(i int) float64 { return spread.Duplicates(details.arrivedAt(i), fromPeers[i]) }
	r.SetNodeValue(q, "traffic", perMessage(sent))
	r.SetNodeValue(q, "duplicates", perMessage(duplicates))
}

// measureMessage returns the metrics of Config.Messages[index] alone. held has only its deliveries, and crashed is the
// number of its deliveries from peers at nodes that have crashed since.
func (s *simulation) measureMessage(index int, held measure.Deliveries, crashed int) *measure.Result {
	copies := &s.tally.details.messages[index]
	measured := spread.NewTally(1, len(held.Nodes))
	for _, d := range held.Messages[0] {
		measured.AddDelivery(0, d.Hop, d.Delay)
	}
	measured.AddCopies(copies.arrivedAtLive())
	measured.AddCrashed(copies.arrivedAtDead, crashed)

	r := new(measure.Result)
	for name, value := range measured.Metrics(s.timeUnit()) {
		r.Set(name, value)
	}
	size, _ := s.measuredAudience()
	r.Set("traffic", spread.Traffic(copies.sentCopies, 1, size))
	r.Set("payload_messages", float64(copies.sentPackets))
	r.SetDeliveries(s.cfg.Request, held)
	return r
}
