package sim

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/protocol"
)

// tally counts the packets and the deliveries of a run.
type tally struct {
	sim            *simulation
	events         int64
	lost           int64
	payload        packetCount // packets sent that carry a message
	control        packetCount
	membership     packetCount // packets of the membership; part of neither payload nor control
	between        packetCount // those of all three kinds that go to another zone
	betweenMembers int64       // the packets of the membership among these
	warmupMembers  int64       // packets of the membership during the warmup messages
	joinedBatch    int64       // payload and control packets that left together with an earlier one
	sentByOthers   int64       // the payload packets of nodes that do not count
	arrived        int64       // copies of messages that arrived at nodes that count
	arrivedAtDead  int64       // those at nodes that ended since
	copiesByNode   []uint32    // by node: copies that arrived since its start; nil if no node ever ends
	rejected       int64       // copies that were not authentic; they do not count as arrived
	copiesInFlight int
	offersInFlight int      // packets that announce messages
	highLoad       []uint32 // by node, see load.go

	messages  []messageState
	indexes   map[gossip.Key]int32
	warmingUp bool  // no message after the warmup was published yet
	published int   // messages from clients, also those that dead nodes did not accept
	accepting int32 // index of the message that its origin is accepting, or -1
	accepted  int
	progress
	countsChanged bool // see Config.MeasuresChangedTexts

	log         []delivery       // ascending by time
	logMessages []int32          // index of the message of each delivery; empty if there is only one message
	logChanged  []bool           // whether each delivery had a changed text; empty unless countsChanged
	logStart    map[uint32]int32 // length of the log when a node ended, by node

	lastControl      sizedPacket
	lastMessage      *gossip.Message  // of the last payload packet
	lastMessageBytes int              // size of a relay of lastMessage, without the path
	longSizes        map[longText]int // the same for all long texts
	skipBytes        bool             // do not compute the size of aggregation packets
	skipSent         bool             // neither the counts nor the sizes of packets have an effect, see settle
	massInFlight     float64
	lostMass         float64 // lost mass, minus what duplicates and restarted nodes added

	awaitsRequests bool // offersInFlight includes requests, because a user's protocol need not be active meanwhile
}

type packetCount struct {
	packets, bytes int64
	systemBytes    int64 // only of the membership, see gossip.Protocol.SystemSize
}

// delivery is the first arrival of a message at a node.
type delivery struct {
	at   int64 // ns since the start
	node uint32
	hop  int32
}

// skipBytesFrom is the number of nodes from which we do not count the bytes of aggregation: formatting the
// numbers would take longer than everything else.
const skipBytesFrom = 10_001

func (t *tally) prepare(s *simulation) {
	*t = tally{
		sim: s, highLoad: t.highLoad, copiesByNode: t.copiesByNode,
		messages: resized(t.messages, len(s.cfg.Messages)), indexes: map[gossip.Key]int32{}, accepting: -1,
		log: t.log[:0], logMessages: t.logMessages[:0], logStart: map[uint32]int32{},
		skipBytes: s.n >= skipBytesFrom, warmingUp: s.cfg.Warmup > 0,
		countsChanged: s.cfg.MeasuresChangedTexts(), longSizes: map[longText]int{},
	}
	t.resetLoads()
	clear(t.messages)
	t.prepareCopiesByNode()
	if len(s.cfg.Messages) == 1 && cap(t.log) < s.n {
		t.log = make([]delivery, 0, s.n)
	}
	t.awaitsRequests = s.cfg.Protocol.Info().IsAdded && !s.cfg.Protocol.Info().Waits
}

// prepareCopiesByNode allocates copiesByNode only if nodes end, to save memory and time.
func (t *tally) prepareCopiesByNode() {
	if !slices.ContainsFunc(t.sim.cfg.Faults, func(c fault.Change) bool { return c.Kind == fault.Down }) {
		t.copiesByNode = nil
		return
	}
	t.copiesByNode = resized(t.copiesByNode, t.sim.n)
	clear(t.copiesByNode)
}

// countSent returns the size of the packet in bytes.
func (t *tally) countSent(from, to uint32, p *gossip.Packet) int {
	if t.skipSent {
		return 0
	}
	if !t.isCounted(from, p) {
		t.addInFlight(p, 1)
		return t.size(p)
	}
	t.addLoad(from)
	c, size := &t.control, 0
	if !t.skipBytes || !p.Kind.Aggregates() {
		size = t.size(p)
	}
	if p.Kind.Payload() {
		c = &t.payload
		if !t.sim.audience.measures(from) {
			t.sentByOthers++
		}
	} else if p.Kind.OfMembership() {
		c = &t.membership
		c.systemBytes += int64(t.lastControl.systemBytes) // size has set it
	}
	t.addInFlight(p, 1)
	c.packets++
	c.bytes += int64(size)
	if t.sim.links.CrossesZones(int(from), int(to)) {
		t.between.packets++
		t.between.bytes += int64(size)
		if c == &t.membership {
			t.betweenMembers++
		}
	}
	return size
}

// size returns the bytes of a packet on the wire. Most packets differ from the one before only in the path.
func (t *tally) size(p *gossip.Packet) int {
	if !p.Kind.Payload() {
		return t.controlSize(p)
	}
	path := p.Path.Digits() + 2*(p.Path.Len()-1)
	if p.Message != t.lastMessage {
		t.lastMessage, t.lastMessageBytes = p.Message, t.relaySize(p, path)
	}
	if p.Kind == gossip.Repair {
		path += len(gossip.Repair.Verb) - len(gossip.Relay.Verb)
	}
	return t.lastMessageBytes + path
}

// sizedPacket is a packet without a message, and its sizes.
type sizedPacket struct {
	packet             gossip.Packet
	bytes, systemBytes int // see packetCount
}

// controlSize is size for the other packets. A node sends many of them to several peers.
func (t *tally) controlSize(p *gossip.Packet) int {
	if p.Control == nil {
		return wire.Size(*p)
	}
	last := &t.lastControl
	if p.Control != last.packet.Control || *p != last.packet {
		last.packet.Set(p)
		if last.bytes = wire.Size(*p); p.Kind.OfMembership() {
			last.systemBytes = t.sim.cfg.Protocol.SystemSize(p, last.bytes, t.sim.n)
		}
	}
	return last.bytes
}

// longText identifies a text that takes long to measure. A changed one has another length.
type longText struct {
	key    gossip.Key
	length int
}

const minLongText = 1 << 10

// relaySize returns the size of a relay with the message of p, without the bytes of its path.
func (t *tally) relaySize(p *gossip.Packet, path int) int {
	relay := gossip.Packet{Kind: gossip.Relay, Relays: p.Relays, Message: p.Message, Path: p.Path}
	text := longText{p.Message.Key, len(p.Message.Text)}
	if text.length < minLongText {
		return wire.Size(relay) - path
	}
	if t.longSizes[text] == 0 {
		t.longSizes[text] = wire.Size(relay) - path
	}
	return t.longSizes[text]
}

// addInFlight counts copies of p that leave (1) or arrive (-1).
func (t *tally) addInFlight(p *gossip.Packet, copies int) {
	if p.Kind.Payload() {
		t.copiesInFlight += copies
	} else if p.Kind.Announces() || t.awaitsRequests && p.Kind.Role == protocol.Request && p.Control != nil {
		t.offersInFlight += copies
	} else if p.Kind.Aggregates() {
		t.massInFlight += float64(copies) * p.Mass().Sum
	}
}

// countDuplicate counts the second copy that the network made of a packet.
func (t *tally) countDuplicate(p *gossip.Packet) {
	t.addInFlight(p, 1)
	t.lostMass -= p.Mass().Sum
}

func (t *tally) countLost(from uint32, p *gossip.Packet) {
	if t.isCounted(from, p) {
		t.lost++
	}
	t.addInFlight(p, -1)
	t.lostMass += p.Mass().Sum
}

func (t *tally) countReceived(to uint32, p *gossip.Packet) {
	t.addInFlight(p, -1)
	if !t.isCounted(to, p) {
		return
	}
	t.addLoad(to)
	if p.Kind.Payload() && t.sim.audience.measures(to) {
		t.arrived++
		if t.copiesByNode != nil {
			t.copiesByNode[to]++
		}
	}
}

// isCounted reports whether the metrics count a packet at its sender or its receiver.
func (t *tally) isCounted(node uint32, p *gossip.Packet) bool {
	return t.sim.audience.isAmong(node) && !t.isOfWarmup(p)
}

// isOfWarmup reports whether a packet is a copy of a message of the warmup. These may still spread beside the measured
// messages, and must not count as their copies.
func (t *tally) isOfWarmup(p *gossip.Packet) bool {
	if t.sim.cfg.Warmup == 0 || !p.Kind.Payload() {
		return false
	}
	index, isKnown := t.indexes[p.Message.Key]
	return isKnown && int(index) < t.sim.cfg.Warmup
}

// resetCounts forgets the packets of the warmup.
func (t *tally) resetCounts() {
	t.payload, t.control, t.lost, t.arrived, t.arrivedAtDead = packetCount{}, packetCount{}, 0, 0, 0
	t.between, t.joinedBatch, t.sentByOthers, t.rejected = packetCount{}, 0, 0, 0
	t.betweenMembers, t.warmupMembers = 0, t.membership.packets
	t.resetLoads()
	clear(t.copiesByNode)
	t.warmingUp = false
}

// nothingInFlight reports whether no packet is under way that brings or announces a message.
func (t *tally) nothingInFlight() bool { return t.copiesInFlight == 0 && t.offersInFlight == 0 }
