package sim

import (
	"math/bits"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
)

// links carries out the link model: it draws latencies and losses, and keeps the order of packets.
type links struct {
	link.Model
	random   *rand.Rand
	seed     uint64
	protocol *gossip.Protocol

	// These fields describe the packet that is being sent; see setPacket.
	size         int             // the size of the packet in bytes
	isFromUplink bool            // the packet comes from an uplink, which has already applied the bandwidth
	datagram     bool            // the packet is a datagram of a membership; Model.Datagrams is about all packets
	stream       stream          // what TCP does to the packet
	priority     gossip.Priority // the priority of the packet; set only if it goes into an uplink

	// These fields give each direction of a link its index in linkTimes; see directionIndex. There are three cases:
	//
	//   - Normally, the index is the position of the link in the graph's adjacency list, which is first and adj.
	//   - A complete graph has no adjacency list. The index is then a cell of a matrix.
	//   - With a membership, or if the matrix would be too large, the index is a key in a hash table.
	first      []int
	adj        []int32
	matrixSize int // the number of nodes; 0 if there is no matrix

	retransmits bool // TCP repeats lost membership packets, which needs the asynchronous model
	keepOrder   bool // packets must not overtake each other

	lastArrival linkTimes // when the last packet arrives; only if keepOrder
	busyUntil   linkTimes // when all packets so far will have been sent; only with a bandwidth
	lastBatch   linkTimes // when packets last left, plus 1 ns, or 0 if none has left; only if lingers
	lingers     bool      // the protocol holds packets back to send them in batches
}

// linkTimes has a time in ns for each direction of a link. A time that has passed may read as 0.
type linkTimes struct {
	list  []int64
	table *linkTable // if not nil, it is used instead of list
}

// tooManyDirections is a special argument of linkTimes.prepare, which selects a hash table instead of a list.
const tooManyDirections = -1

func (t *linkTimes) prepare(directions int) {
	t.table = nil
	if directions == tooManyDirections {
		t.table = newLinkTable()
		return
	}
	t.list = resized(t.list, directions)
	clear(t.list)
}

func (t *linkTimes) get(direction int64) int64 {
	if t.table != nil {
		return t.table.find(direction).at
	}
	return t.list[direction]
}

func (t *linkTimes) set(direction, ns, now int64) {
	if t.table != nil {
		t.table.set(direction, ns, now)
	} else {
		t.list[direction] = ns
	}
}

// setBack subtracts a number of ns from all times.
func (t *linkTimes) setBack(by int64) {
	if t.table != nil {
		for i := range t.table.slots {
			t.table.slots[i].at -= by
		}
	}
	for direction := range t.list {
		t.list[direction] -= by
	}
}

func (l *links) prepare(s *simulation) {
	cfg := s.cfg
	first, adj := cfg.Graph.Adjacency()
	if s.members.on { // any two nodes can have a link
		first, adj = nil, nil
	}

	*l = links{
		Model:       link.NewModel(cfg.Network, cfg.Zones),
		random:      s.networkRandom,
		seed:        cfg.Seed,
		protocol:    cfg.Protocol,
		first:       first,
		adj:         adj,
		retransmits: s.members.on && !cfg.Rounds.Synchronous,
		lastArrival: l.lastArrival,
		busyUntil:   l.busyUntil,
		lastBatch:   l.lastBatch,
		lingers:     cfg.Protocol.Linger() > 0,
	}
	if !l.Datagrams && !cfg.Rounds.Synchronous {
		// Track the order only if the packets of one link can have different delays.
		l.keepOrder = l.CanReorder() || len(cfg.Faults) > 0 || (l.retransmits && l.LosesPackets())
	}

	var directions int
	switch {
	case first != nil:
		directions = len(adj)
	case s.n < onDemandFrom && !s.members.on:
		l.matrixSize = s.n
		directions = s.n * s.n
	default:
		directions = tooManyDirections
	}

	if l.keepOrder {
		l.lastArrival.prepare(directions)
	}
	if l.Bandwidth > 0 {
		l.busyUntil.prepare(directions)
	}
	if l.lingers {
		l.lastBatch.prepare(directions)
	}
}

// Latencies returns a function that draws the latency of a packet between two node indexes, as a run does. For
// zoneOf, see Config.Zones.
func Latencies(n link.Settings, zoneOf []int, seed uint64) func(from, to int) time.Duration {
	l := &links{Model: link.NewModel(n, zoneOf), random: rand.New(rand.NewPCG(seed, 0)), seed: seed}
	return func(from, to int) time.Duration { return time.Duration(l.latency(uint32(from), uint32(to))) }
}

// joinsBatch notes that a packet leaves now, and reports whether another packet has left on the same link at the same
// instant.
func (l *links) joinsBatch(from, to uint32, now int64) bool {
	direction := l.directionIndex(from, to)
	stamp := now + 1 // see lastBatch
	joins := l.lastBatch.get(direction) == stamp
	l.lastBatch.set(direction, stamp, now)
	return joins
}

// draw returns true with the given probability. If the probability is 0, it consumes no random number. It compares 63
// random bits, not 64, so that the bound for a probability of 1 fits a uint64.
func (l *links) draw(probability float64) bool {
	return probability > 0 && (l.random.Uint64()>>1) < uint64(probability*(1<<63))
}

// setPacket describes the packet that is about to be sent. Its delay and its loss depend on these properties.
func (l *links) setPacket(p *gossip.Packet, size int, hasMembership bool) {
	l.size = size
	l.isFromUplink = false
	l.datagram = hasMembership && p.Datagram()
	l.stream = stream{}
}

// never is a time in ns that is later than the end of any run.
const never = 1 << 62

// arrivalTime returns the arrival time of the current packet, which is sent now.
func (l *links) arrivalTime(from, to uint32, now int64) int64 {
	var direction int64
	if l.keepOrder || l.Bandwidth > 0 {
		direction = l.directionIndex(from, to)
	}
	leaves := now
	if l.Bandwidth > 0 && !l.isFromUplink {
		leaves = l.occupy(direction, now)
	}

	delay := l.latency(from, to)
	if l.HasRules() {
		c := l.Conditions(int(from), int(to))
		delay = slowed(delay, c) + int64(c.Lag)
	}
	delay += l.stream.delay
	if delay > never-leaves { // this tests leaves+delay > never, without a sum that could overflow
		delay = never - leaves
	}

	arrives := leaves + delay
	if l.keepOrder && !l.datagram && !l.stream.isOwn { // the packet must not overtake the previous one
		arrives = max(arrives, l.lastArrival.get(direction))
		l.lastArrival.set(direction, arrives, now)
	}
	return arrives
}

// useBandwidth lets a lost packet occupy the link, as if it were dropped at the far end.
func (l *links) useBandwidth(from, to uint32, now int64) {
	if l.Bandwidth > 0 {
		l.occupy(l.directionIndex(from, to), now)
	}
}

// slowed multiplies a time by c.Factor, which it rounds to thousandths.
func slowed(ns int64, c *link.Conditions) int64 {
	thousandths := int64(float64(c.Factor*1000) + 0.5)
	return timesThousandths(ns, thousandths)
}

// timesThousandths returns ns * thousandths / 1000. If that overflows, it returns a time just before never.
func timesThousandths(ns, thousandths int64) int64 {
	high, low := bits.Mul64(uint64(ns), uint64(thousandths))
	if high >= 500 { // the product is at least 500 * 2^64, so the result would be at least 2^63
		return never - 1
	}
	scaled, _ := bits.Div64(high, low, 1000)
	return int64(scaled)
}

// latency draws the latency of a packet in ns, without the effects of faults.
func (l *links) latency(from, to uint32) int64 {
	measured, sampler := l.Delay(int(from), int(to))
	base := int64(measured)
	switch {
	case sampler.Fixed():
		return base + sampler.Draw(0)
	case l.PerLink:
		return base + sampler.Draw(randomOfLink(l.seed, from, to))
	}
	return base + sampler.Draw(l.random.Uint64())
}

// randomOfLink returns 64 random bits that depend only on a seed and a direction of a link.
func randomOfLink(seed uint64, from, to uint32) uint64 {
	direction := uint64(from)<<32 | uint64(to)
	return gossip.Scramble(seed ^ gossip.Scramble(direction))
}

// directionIndex returns the index of a direction of a link in linkTimes.
func (l *links) directionIndex(from, to uint32) int64 {
	switch {
	case l.matrixSize > 0:
		return int64(from)*int64(l.matrixSize) + int64(to)
	case l.first == nil:
		return int64(from)<<32 | int64(to)
	}

	begin := l.first[from]
	row := l.adj[begin:l.first[from+1]]
	const maxLinearSearch = 16
	if len(row) > maxLinearSearch {
		k, _ := slices.BinarySearch(row, int32(to))
		return int64(begin + k)
	}
	for k, j := range row {
		if uint32(j) == to {
			return int64(begin + k)
		}
	}
	panic("sim: a packet to a node that is no peer")
}

// occupy lets the current packet occupy the bandwidth of a link, and returns when the link will have sent it.
func (l *links) occupy(direction, now int64) int64 {
	// The packet takes size / Bandwidth seconds. In ns, this cannot overflow: a packet has less than 2^33 bytes.
	high, low := bits.Mul64(uint64(l.size), uint64(time.Second))
	takes, _ := bits.Div64(high, low, uint64(l.Bandwidth))

	const maxBusyUntil = never / 2 // keeps a growing backlog from overflowing
	begins := max(l.busyUntil.get(direction), now)
	sent := min(begins+int64(takes), maxBusyUntil)
	l.busyUntil.set(direction, sent, now)
	return sent
}
