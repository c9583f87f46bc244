package sim

import (
	"strconv"
	"time"

	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/spread"
)

// This file measures how the messages have spread.

// setCoverage sets coverage and residue for a sample. Unless Config.Among is set, it does not have to visit the
// deliveries, and is therefore much faster than setSpreadMetrics.
func (s *simulation) setCoverage(r *measure.Result) {
	if s.cfg.Among != nil {
		s.setSpreadMetrics(r)
		return
	}

	var held, wanted float64
	for _, m := range s.tally.messages[min(s.cfg.Warmup, len(s.tally.messages)):] {
		if m.original != nil {
			held += float64(m.holders)
			wanted += float64(s.audience.live)
		}
	}
	r.Set("coverage", held/wanted)
	r.Set("residue", (wanted-held)/wanted)
}

// setSpreadMetrics sets the metrics of the messages that were accepted after the warm-up.
func (s *simulation) setSpreadMetrics(r *measure.Result) {
	if len(s.tally.messages) == 0 {
		return
	}

	numbers, accepted := s.numberMeasuredMessages()
	r.Set("accepted", float64(accepted))
	size, live := s.measuredAudience()
	if accepted == 0 || live == 0 {
		return
	}

	measured := spread.NewTally(accepted, live)
	s.addArrivals(measured, numbers)
	for name, value := range measured.Metrics(s.timeUnit()) {
		r.Set(name, value)
	}
	r.Set("traffic", spread.Traffic(s.tally.sentCopies, accepted, size))

	if s.tally.countsChanged {
		s.setChangedMetrics(r, numbers)
	}
	if s.cfg.HasUrgent() {
		s.setPriorityMetrics(r, numbers)
	}

	r.Hops = measured.Hops()
	r.Repairs = s.tally.repairs
	s.setSpreadDetails(r, numbers, accepted)
}

// setDelayCurve adds the curve DelayCurve to the result, if the request asks for it.
func (s *simulation) setDelayCurve(r *measure.Result) {
	if _, hasCoverage := r.Value("coverage"); !hasCoverage || !s.cfg.Request.Delays {
		return
	}

	numbers, accepted := s.numberMeasuredMessages()
	var delays []time.Duration
	for k, d := range s.tally.deliveries {
		if s.isMeasured(k, numbers) && s.tally.stillHeld(k, d) {
			delays = append(delays, s.tally.delayOf(k))
		}
	}

	_, live := s.measuredAudience()
	r.SetCurve(measure.DelayCurve, measure.NewDelayCurve(delays, accepted*live, s.timeUnit()))
}

// notMeasured takes the place of a message's number if it is a warm-up message, or if no node accepted it.
const notMeasured = -1

// numberMeasuredMessages gives the messages that count for the metrics consecutive numbers from 0, as spread.Tally
// needs them. numbers[i] is the number of Config.Messages[i], or notMeasured.
func (s *simulation) numberMeasuredMessages() (numbers []int, count int) {
	numbers = make([]int, len(s.tally.messages))
	for i, m := range s.tally.messages {
		numbers[i] = notMeasured
		if m.original != nil && i >= s.cfg.Warmup {
			numbers[i] = count
			count++
		}
	}
	return numbers, count
}

// addArrivals adds the deliveries and copies of the run to measured. numbers is the result of numberMeasuredMessages.
func (s *simulation) addArrivals(measured *spread.Tally, numbers []int) {
	t := &s.tally
	crashedDeliveries := 0

	for k, d := range t.deliveries {
		switch {
		case !s.isMeasured(k, numbers):
		case t.stillHeld(k, d):
			measured.AddDelivery(numbers[t.messageOf(k)], int(d.hop), t.delayOf(k))
		case d.hop > 0: // a delivery from a peer, at a node that has crashed since
			crashedDeliveries++
		}
	}

	measured.AddCopies(t.arrived - t.arrivedAtDead)
	measured.AddCrashed(t.arrivedAtDead, crashedDeliveries)
}

// isMeasured reports whether the metrics count the message and the node of the k-th delivery.
func (s *simulation) isMeasured(k int, numbers []int) bool {
	return numbers[s.tally.messageOf(k)] != notMeasured && s.audience.measures(s.tally.deliveries[k].node)
}

// delayOf returns the time from the publication of a message to the k-th delivery.
func (t *tally) delayOf(k int) time.Duration {
	return time.Duration(t.deliveries[k].at - t.messages[t.messageOf(k)].at)
}

// messageOf returns the index of the message of the k-th delivery.
func (t *tally) messageOf(k int) int {
	if len(t.deliveryMessages) == 0 { // the run has only one message
		return 0
	}
	return int(t.deliveryMessages[k])
}

// setChangedMetrics sets the metrics of changed texts.
func (s *simulation) setChangedMetrics(r *measure.Result, numbers []int) {
	t := &s.tally
	var counts measure.ChangedTexts
	for k, d := range t.deliveries {
		if !t.deliveryIsChanged[k] || numbers[t.messageOf(k)] == notMeasured {
			continue
		}
		if s.audience.measures(d.node) && t.stillHeld(k, d) {
			counts.Delivered++
		}
	}

	for i := range uint32(s.n) {
		if s.faults.down(i) || !s.audience.measures(i) {
			continue
		}
		for _, held := range s.nodes[i].Store().From(0) {
			if numbers[t.indexOf(held.Message)] == notMeasured {
				continue
			}
			counts.Deliveries++
			if t.isChanged(held.Message) {
				counts.Held++
			}
		}
	}
	counts.SetMetrics(r)
}

// textOf returns the text of the message with the given index in Config.Messages; see Message.Text.
func textOf(m *runspec.Message, index int) string {
	if m.Text != "" {
		return m.Text
	}
	return "m" + strconv.Itoa(index+1)
}
