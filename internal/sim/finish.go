package sim

import (
	"slices"
	"strconv"
	"time"
)

// setMetrics fills in the result.
func (s *simulation) setMetrics(r *Result) {
	t := &s.tally
	r.Seed, r.Living = s.cfg.Seed, s.faults.living
	r.Time = s.inUnits(float64(s.now))
	r.Set("end_time", r.Time)
	r.Set("events", float64(t.events))
	r.Set("messages", float64(t.payload.packets+t.control.packets))
	r.Set("payload_messages", float64(t.payload.packets))
	r.Set("control_messages", float64(t.control.packets))
	r.Set("payload_bytes", float64(t.payload.bytes))
	if !t.skipBytes || !s.estimates.aggregates {
		r.Set("control_bytes", float64(t.control.bytes))
	}
	if s.cfg.Zones != nil {
		r.Set("between_messages", float64(t.between.packets))
		if _, counted := r.Value("control_bytes"); counted {
			r.Set("between_bytes", float64(t.between.bytes))
		}
	}
	r.Set("lost", float64(t.lost))
	busiest := uint32(0)
	for _, load := range t.load {
		busiest = max(busiest, load)
	}
	r.Set("max_load", float64(busiest))
	s.estimates.setMetrics(s, r)
	if s.members.on {
		s.setMemberMetrics(r)
	}
	if len(s.cfg.Writes) > 0 {
		s.setStateMetrics(r)
	}
	if len(t.messages) > 0 {
		r.Set("batches", float64(t.payload.packets+t.control.packets-t.joinedBatch))
		s.setSpreadMetrics(r)
	}
}

// inUnits converts ns to rounds or seconds.
func (s *simulation) inUnits(ns float64) float64 {
	if s.cfg.Rounds.Synchronous {
		return ns / float64(s.rounds.length)
	}
	return ns / float64(time.Second)
}

// messageSpread is how one message spread among the nodes that live at the end.
type messageSpread struct {
	nodes     int
	byPeer    int // nodes that got it from a peer, not from a client
	sum, last int64
	at        [len(milestones)]int64 // when each was reached
}

// milestones are percentages of the living nodes. The metrics t_50 and so on have their times.
var milestones = [...]int{50, 90, 99, 100}

// setSpreadMetrics sets the metrics of spreading. With several messages they are means.
func (s *simulation) setSpreadMetrics(r *Result) {
	t := &s.tally
	accepted := t.accepted
	for i := range s.cfg.Warmup {
		if t.messages[i].accepted {
			t.messages[i].accepted = false
			accepted--
		}
	}
	r.Set("accepted", float64(accepted))
	if accepted == 0 || r.Living == 0 {
		return
	}
	reached, hops := s.followDeliveries(r, accepted)
	mean := func(metric string, of func(x *messageSpread) (float64, bool)) {
		sum, all := 0.0, true
		for i := range reached {
			if t.messages[i].accepted {
				value, ok := of(&reached[i])
				sum += value
				all = all && ok
			}
		}
		if all {
			r.Set(metric, sum/float64(accepted))
		}
	}
	living := float64(r.Living)
	mean("coverage", func(x *messageSpread) (float64, bool) { return float64(x.nodes) / living, true })
	mean("residue", func(x *messageSpread) (float64, bool) {
		return float64(r.Living-x.nodes) / living, true
	})
	mean("t_last", func(x *messageSpread) (float64, bool) { return s.inUnits(float64(x.last)), x.nodes > 0 })
	mean("t_avg", func(x *messageSpread) (float64, bool) {
		return s.inUnits(float64(x.sum) / float64(x.byPeer)), x.byPeer > 0
	})
	for k, percent := range milestones {
		mean("t_"+strconv.Itoa(percent), func(x *messageSpread) (float64, bool) {
			return s.inUnits(float64(x.at[k])), x.nodes >= nodesFor(r.Living, percent)
		})
	}
	perNode := float64(accepted) * float64(s.n)
	r.Set("traffic", float64(t.payload.packets)/perNode)
	if hops.count > 0 {
		r.Set("ldh", float64(len(r.Hops)-1))
		r.Set("mean_hop", float64(hops.sum)/float64(hops.count))
	}
	r.Set("duplicates", float64(t.arrived-t.arrivedAtDead-hops.byPeer)/float64(accepted)/living)
	if hops.relayed > 0 {
		r.Set("rmr", float64(t.arrived)/float64(hops.relayed)-1)
	}
}

// nodesFor returns a percentage of the living nodes, rounded up.
func nodesFor(living, percent int) int { return (living*percent + 99) / 100 }

type hopCount struct {
	count, sum int64 // at living nodes
	byPeer     int64 // deliveries by a peer, not by a client
	relayed    int64 // same, including those at nodes that ended since
}

// followDeliveries evaluates the deliveries in order of time. It sets r.Hops and r.Curve.
func (s *simulation) followDeliveries(r *Result, accepted int) ([]messageSpread, hopCount) {
	t := &s.tally
	reached := make([]messageSpread, len(t.messages))
	var h hopCount
	var thresholds [len(milestones)]int
	for i, percent := range milestones {
		thresholds[i] = nodesFor(r.Living, percent)
	}
	var times []int64 // for the curve
	for k, d := range t.log {
		index := 0
		if len(t.logMessages) > 0 {
			index = int(t.logMessages[k])
		}
		if !t.messages[index].accepted {
			continue // of the warmup
		}
		if d.hop > 0 {
			h.relayed++
		}
		if !t.stillHeld(k, d) {
			continue
		}
		x, since := &reached[index], d.at-t.messages[index].at
		if d.hop > 0 {
			x.byPeer++
			h.byPeer++
		}
		for len(r.Hops) <= int(d.hop) {
			r.Hops = append(r.Hops, 0)
		}
		r.Hops[d.hop]++
		h.count++
		h.sum += int64(d.hop)
		x.nodes++
		x.sum += since
		x.last = since
		for i, need := range thresholds {
			if x.nodes == need {
				x.at[i] = since
			}
		}
		if s.cfg.Curve {
			times = append(times, since)
		}
	}
	if s.cfg.Curve {
		r.Curve = s.curve(times, accepted*r.Living)
	}
	return reached, h
}

func textOf(m *Message, index int) string {
	if m.Text != "" {
		return m.Text
	}
	return "m" + strconv.Itoa(index+1)
}

// minCurvePoints is how many points a long curve has in continuous time, or up to twice as many.
const minCurvePoints = 512

// curve returns the mean coverage over the time since publishing. It gets the times of all deliveries, and
// how many full coverage needs. There is a point for each round. In continuous time the coverage grows by
// at most a few thousandths between two points.
func (s *simulation) curve(times []int64, all int) []Point {
	if len(times) == 0 {
		return []Point{{}} // the coverage stays 0
	}
	slices.Sort(times) // with several messages they are not in order
	stride := 1
	if !s.cfg.Rounds.Synchronous {
		stride = max(1, len(times)/minCurvePoints)
	}
	var points []Point
	for i, at := range times {
		last := i+1 == len(times)
		lastOfItsTime := last || times[i+1] != at
		if lastOfItsTime && (last || s.cfg.Rounds.Synchronous || i%stride == 0 || i < 8) {
			points = append(points, Point{s.inUnits(float64(at)), float64(i+1) / float64(all)})
		}
	}
	return points
}
