package sim

import (
	"strconv"
	"time"

	"gossip/internal/model/spread"
)

// setMetrics fills in the result.
func (s *simulation) setMetrics(r *Result) {
	t := &s.tally
	r.Seed = s.cfg.Seed
	r.Live = s.faults.live
	r.Time = s.inUnits(float64(s.now))
	r.Set("end_time", r.Time)
	r.Set("events", float64(t.events))

	r.Set("messages", float64(t.payload.packets+t.control.packets))
	r.Set("payload_messages", float64(t.payload.packets))
	r.Set("control_messages", float64(t.control.packets))
	r.Set("payload_bytes", float64(t.payload.bytes))
	skippedBytes := t.skipBytes && s.estimates.aggregates // large runs do not count the bytes of aggregation packets
	if !skippedBytes {
		r.Set("control_bytes", float64(t.control.bytes))
	}
	if s.cfg.Zones != nil {
		r.Set("between_messages", float64(t.between.packets))
		if !skippedBytes {
			r.Set("between_bytes", float64(t.between.bytes))
		}
	}
	r.Set("lost", float64(t.lost))
	r.Set("max_load", float64(t.maxLoad()))

	s.estimates.setMetrics(s, r)
	s.learning.setMetrics(s, r)
	if s.members.on {
		s.setMemberMetrics(r)
	}
	if s.cfg.MeasuresRows() {
		r.SetMeasurements(s.measurements)
		s.cfg.DropUnmeasured(r)
	}
	if len(s.cfg.Writes) > 0 {
		s.setStateMetrics(r)
	}

	if len(t.messages) > 0 {
		r.Set("batches", float64(t.payload.packets+t.control.packets-t.joinedBatch))
		s.setSpreadMetrics(r)
	}
	if len(t.messages) > 0 && s.cfg.Signed {
		r.Set("rejected", float64(t.rejected))
	}
}

// timeUnit returns the unit of the times in a result: a round or a second.
func (s *simulation) timeUnit() time.Duration {
	if s.cfg.Rounds.Synchronous {
		return time.Duration(s.rounds.length)
	}
	return time.Second
}

// inUnits converts ns to rounds or seconds.
func (s *simulation) inUnits(ns float64) float64 { return ns / float64(s.timeUnit()) }

// setSpreadMetrics sets the metrics of the messages that were accepted after the warm-up.
func (s *simulation) setSpreadMetrics(r *Result) {
	numbers, accepted := s.numberMeasuredMessages()
	r.Set("accepted", float64(accepted))
	size, live := s.measuredAudience()
	if accepted == 0 || live == 0 {
		return
	}

	measured := spread.NewTally(accepted, live)
	delays := s.addArrivals(measured, numbers)
	for name, value := range measured.Metrics(s.timeUnit()) {
		r.Set(name, value)
	}
	r.Set("traffic", spread.Traffic(s.tally.payload.packets-s.tally.sentByOutsiders, accepted, size))

	if s.tally.countsChanged {
		s.setChangedMetrics(r, numbers)
	}
	if s.cfg.HasUrgent() {
		s.setPriorityMetrics(r, numbers)
	}

	r.Hops = measured.Hops()
	r.Repairs = s.tally.repairs
	if s.cfg.Curve {
		r.Curve = CoverageCurve(delays, accepted*live, s.timeUnit())
	}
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
// If the run records a curve, addArrivals returns the delays of the deliveries at live nodes.
func (s *simulation) addArrivals(measured *spread.Tally, numbers []int) (delays []time.Duration) {
	t := &s.tally
	crashedDeliveries := 0

	for k, d := range t.deliveries {
		index := t.messageOf(k)
		if numbers[index] == notMeasured || !s.audience.measures(d.node) {
			continue
		}

		switch {
		case t.stillHeld(k, d):
			delay := time.Duration(d.at - t.messages[index].at)
			measured.AddDelivery(numbers[index], int(d.hop), delay)
			if s.cfg.Curve {
				delays = append(delays, delay)
			}
		case d.hop > 0: // a delivery from a peer, at a node that has crashed since
			crashedDeliveries++
		}
	}

	measured.AddCopies(int(t.arrived - t.arrivedAtDead))
	measured.AddCrashed(int(t.arrivedAtDead), crashedDeliveries)
	return delays
}

// messageOf returns the index of the message of the k-th delivery.
func (t *tally) messageOf(k int) int {
	if len(t.deliveryMessages) == 0 { // the run has only one message
		return 0
	}
	return int(t.deliveryMessages[k])
}

// setChangedMetrics sets the metrics of changed texts.
func (s *simulation) setChangedMetrics(r *Result, numbers []int) {
	t := &s.tally
	var counts ChangedTexts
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

// ChangedTexts counts the deliveries at live, measured nodes, and how many of them have a changed text. A text is
// changed if it differs from the text that the origin published.
type ChangedTexts struct {
	Deliveries int // all deliveries
	Delivered  int // the deliveries that brought a changed text
	Held       int // the deliveries whose node holds a changed text at the end of the run
}

// SetMetrics sets changed_delivered and changed_held. Without a delivery both are NaN, which Result.Set ignores.
func (c ChangedTexts) SetMetrics(r *Result) {
	r.Set("changed_delivered", float64(c.Delivered)/float64(c.Deliveries))
	r.Set("changed_held", float64(c.Held)/float64(c.Deliveries))
}

// textOf returns the text of the message with the given index in Config.Messages; see Message.Text.
func textOf(m *Message, index int) string {
	if m.Text != "" {
		return m.Text
	}
	return "m" + strconv.Itoa(index+1)
}
