package sim

import (
	"time"

	"gossip/internal/model/measure"
)

// setPriorityMetrics sets t_urgent and t_ordinary. They cover the same deliveries as t_avg, separated by urgency.
// numbers[i] is notMeasured if the metrics leave out Config.Messages[i].
func (s *simulation) setPriorityMetrics(r *measure.Result, numbers []int) {
	t := &s.tally
	var times measure.ClassTimes
	for k, d := range t.deliveries {
		index := t.messageOf(k)
		isFromPeer := d.hop > 0
		if !isFromPeer || numbers[index] == notMeasured {
			continue
		}
		if s.audience.measures(d.node) && t.stillHeld(k, d) {
			delay := time.Duration(d.at - t.messages[index].at)
			times.Add(s.cfg.Messages[index].IsUrgent, delay)
		}
	}
	times.SetMetrics(r, s.timeUnit())
}
