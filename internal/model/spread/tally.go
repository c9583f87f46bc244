package spread

import (
	"iter"
	"strconv"
	"time"
)

// milestonePercents are the coverages, in percent of the live nodes, at which a Tally records the delay of a message.
var milestonePercents = [...]int{50, 90, 99, 100}

// A Tally sums up the deliveries and copies of some messages. Its size does not depend on the number of
// nodes.
type Tally struct {
	live           int                         // the number of live nodes
	milestoneNodes [len(milestonePercents)]int // the number of nodes that each milestone needs
	messages       []progress
	hops           []int // hops[h] is the number of deliveries at hop h

	copies            float64 // the copies that arrived at live nodes
	crashedCopies     float64 // the copies that arrived at nodes that have crashed since
	crashedDeliveries int     // the deliveries among crashedCopies
}

// progress is how far one message has spread among the live nodes.
type progress struct {
	reached     int                                   // the number of deliveries, including the delivery at the origin
	fromPeers   int                                   // the number of deliveries after at least one hop
	delaySum    time.Duration                         // the sum of the delays of the deliveries from peers
	lastDelay   time.Duration                         // the delay of the latest delivery
	milestoneAt [len(milestonePercents)]time.Duration // the delay at which each milestone was reached
}

// Milestone is the moment at which a percentage of the live nodes had a message.
type Milestone struct {
	Percent int
	Nodes   int // the number of nodes that this percentage needs
	Delay   time.Duration
}

// NewTally returns an empty tally for messages that are numbered from 0.
func NewTally(messages, liveNodes int) *Tally {
	t := &Tally{live: liveNodes, messages: make([]progress, messages)}
	for i, percent := range milestonePercents {
		t.milestoneNodes[i] = Rank(percent, liveNodes)
	}
	return t
}

// AddDelivery adds the delivery of a message at a live node. The deliveries of each message must be added in
// the order of their delays.
func (t *Tally) AddDelivery(message, hop int, delay time.Duration) {
	for len(t.hops) <= hop {
		t.hops = append(t.hops, 0)
	}
	t.hops[hop]++

	m := &t.messages[message]
	m.reached++
	m.lastDelay = delay
	if hop > 0 {
		m.fromPeers++
		m.delaySum += delay
	}

	for i, nodes := range t.milestoneNodes {
		if m.reached == nodes {
			m.milestoneAt[i] = delay
		}
	}
}

// AddCopies adds copies that arrived at live nodes: both the deliveries from peers and the duplicates.
func (t *Tally) AddCopies(copies float64) { t.copies += copies }

// AddCrashed adds the copies that nodes received before they crashed, and how many of these were deliveries.
// They count only for the redundancy.
func (t *Tally) AddCrashed(copies float64, deliveries int) {
	t.crashedCopies += copies
	t.crashedDeliveries += deliveries
}

// Hops returns the number of deliveries at hop 0, 1 and so on, over all messages.
func (t *Tally) Hops() []int { return t.hops }

// LastHop returns the highest hop of any delivery, or 0 if there is none.
func (t *Tally) LastHop() int { return max(len(t.hops)-1, 0) }

// MeanHop returns the mean hop of all deliveries, including those at the origins.
func (t *Tally) MeanHop() (mean float64, defined bool) {
	deliveries, sum := 0, 0
	for hop, count := range t.hops {
		deliveries += count
		sum += hop * count
	}
	return float64(sum) / float64(max(deliveries, 1)), deliveries > 0
}

// Redundancy returns the redundancy of all messages together; see the function Redundancy.
func (t *Tally) Redundancy() (rmr float64, defined bool) {
	return Redundancy(t.copies+t.crashedCopies, t.deliveriesFromPeers()+t.crashedDeliveries)
}

// Milestones returns the milestones that a message has reached, out of 50, 90, 99 and 100 % of the live nodes.
func (t *Tally) Milestones(message int) (reached []Milestone) {
	m := &t.messages[message]
	for i, nodes := range t.milestoneNodes {
		if nodes > 0 && m.reached >= nodes {
			reached = append(reached, Milestone{Percent: milestonePercents[i], Nodes: nodes, Delay: m.milestoneAt[i]})
		}
	}
	return reached
}

// Metrics iterates over the metrics that are defined, by their names in results. Times are multiples of unit.
//
// Coverage, residue and the times are means over the messages. The time of a milestone is defined only if every message
// has reached it, whereas t_avg and t_last skip the messages that never left their origins. Duplicates, the hops and
// rmr pool the deliveries of all messages. Without a delivery from a peer, t_avg, t_last and the hops are not defined,
// because a value of 0 would win every comparison.
func (t *Tally) Metrics(unit time.Duration) iter.Seq2[string, float64] {
	return func(yield func(string, float64) bool) {
		if len(t.messages) == 0 || t.live == 0 {
			return
		}

		metrics := append(t.meanMetrics(float64(unit)), t.pooledMetrics()...)
		for _, m := range metrics {
			if m.defined && !yield(m.name, m.value) {
				return
			}
		}
	}
}

type metric struct {
	name    string
	value   float64
	defined bool
}

// meanMetrics returns the metrics that are means over the messages.
func (t *Tally) meanMetrics(unit float64) []metric {
	metrics := []metric{
		t.mean("coverage", func(m *progress) (float64, bool) { return Coverage(m.reached, t.live), true }),
		t.mean("residue", func(m *progress) (float64, bool) {
			return float64(t.live-m.reached) / float64(t.live), true
		}),
		t.meanOfSpread("t_last", func(m *progress) float64 { return float64(m.lastDelay) / unit }),
		t.meanOfSpread("t_avg", func(m *progress) float64 {
			return float64(m.delaySum) / float64(m.fromPeers) / unit
		}),
	}

	for i, percent := range milestonePercents {
		milestoneTime := func(m *progress) (float64, bool) {
			return float64(m.milestoneAt[i]) / unit, m.reached >= t.milestoneNodes[i]
		}
		metrics = append(metrics, t.mean("t_"+strconv.Itoa(percent), milestoneTime))
	}
	return metrics
}

// mean averages a value over the messages. The mean is defined if the value is defined for each message.
func (t *Tally) mean(name string, valueOf func(*progress) (value float64, defined bool)) metric {
	sum := 0.0
	for i := range t.messages {
		value, defined := valueOf(&t.messages[i])
		if !defined {
			return metric{name: name}
		}
		sum += value
	}
	return metric{name: name, value: sum / float64(len(t.messages)), defined: true}
}

// meanOfSpread averages a value over the messages that have left their origins. It ignores the other messages, just as
// the delays of one message ignore the nodes that the message did not reach.
func (t *Tally) meanOfSpread(name string, valueOf func(*progress) float64) metric {
	sum, count := 0.0, 0
	for i := range t.messages {
		if m := &t.messages[i]; m.fromPeers > 0 {
			sum += valueOf(m)
			count++
		}
	}
	return metric{name: name, value: sum / float64(count), defined: count > 0}
}

// pooledMetrics returns the metrics that take the deliveries of all messages together.
func (t *Tally) pooledMetrics() []metric {
	duplicates := Duplicates(t.copies, t.deliveriesFromPeers())
	duplicatesPerMessageAndNode := duplicates / float64(len(t.messages)) / float64(t.live)
	meanHop, _ := t.MeanHop()
	hasSpread := t.deliveriesFromPeers() > 0
	rmr, hasRedundancy := t.Redundancy()

	return []metric{
		{"duplicates", duplicatesPerMessageAndNode, true},
		{"ldh", float64(t.LastHop()), hasSpread}, // the last delivery hop
		{"mean_hop", meanHop, hasSpread},
		{"rmr", rmr, hasRedundancy},
	}
}

func (t *Tally) deliveriesFromPeers() (sum int) {
	for i := range t.messages {
		sum += t.messages[i].fromPeers
	}
	return sum
}
