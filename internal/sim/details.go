package sim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
)

// details counts packets for single nodes and messages. A run has it only if its request needs it, because the counts
// would slow a large run down.
type details struct {
	sentBytes  []int64   // the bytes of all packets that each node has sent
	sentCopies []float64 // the copies of messages that each node has sent
	messages   []messageDetails
}

// messageDetails counts the copies of one message.
type messageDetails struct {
	sentPackets int64   // the payload packets that all nodes have sent
	sentCopies  float64 // the copies that measured nodes have sent

	arrived       []float64 // the copies that arrived at each node since its start; nil before the first one
	arrivedAtDead float64   // the copies that arrived at nodes that have crashed since
}

// newDetails returns nil if the request needs no details.
func newDetails(q measure.Request, nodes, messages int) *details {
	if !q.NeedsDetails() {
		return nil
	}

	return &details{
		sentBytes:  make([]int64, nodes),
		sentCopies: make([]float64, nodes),
		messages:   make([]messageDetails, messages),
	}
}

// countSentInDetail adds a packet that the tally counts to the details.
func (t *tally) countSentInDetail(from uint32, p *gossip.Packet, size int) {
	t.details.sentBytes[from] += int64(size)
	if !p.Kind.Payload() {
		return
	}

	t.details.sentCopies[from] += p.Copies()
	message := &t.details.messages[t.indexOf(p.Message)]
	message.sentPackets++
	if t.sim.audience.measures(from) {
		message.sentCopies += p.Copies()
	}
}

// countArrivedInDetail is countArrived for the details.
func (t *tally) countArrivedInDetail(to uint32, p *gossip.Packet, copies float64) {
	message := &t.details.messages[t.indexOf(p.Message)]
	if message.arrived == nil {
		message.arrived = make([]float64, t.sim.n)
	}
	message.arrived[to] += copies
}

// nodeEnded notes that a node has crashed.
func (d *details) nodeEnded(i uint32) {
	for k := range d.messages {
		if message := &d.messages[k]; message.arrived != nil {
			message.arrivedAtDead += message.arrived[i]
			message.arrived[i] = 0
		}
	}
}

// arrivedAt returns how many copies of all messages have arrived at a node since its start.
func (d *details) arrivedAt(i int) (copies float64) {
	for _, message := range d.messages {
		if message.arrived != nil {
			copies += message.arrived[i]
		}
	}
	return copies
}

// arrivedAtLive returns how many copies have arrived at the live nodes since their starts.
func (m *messageDetails) arrivedAtLive() (copies float64) {
	for _, count := range m.arrived {
		copies += count
	}
	return copies
}
