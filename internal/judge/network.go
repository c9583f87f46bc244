package judge

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/judge/service"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/uplink"
	"gossip/topology"
)

// network is the state of the links between all nodes.
type network struct {
	random     *rand.Rand
	model      link.Model
	direct     link.Sampler // draws the latency to and from a service, and from a node to itself
	services   *service.Services
	faultTexts []string // the printable text of each fault, by fault number
	watch      fault.Watch

	applied int // how many changes of the timeline have been applied

	// backlog is the total cost of the packets that are in flight or wait for their receiver; see maxBacklog. It is
	// atomic, because writeInput lowers it without the host's mutex.
	backlog atomic.Int64

	hasOverflowed   bool           // the backlog has exceeded maxBacklog, which ended the run
	lastID          int            // the id field of the latest message to a node
	unknownRequests toleratedLines // requests of a type that their service does not know
	recorder
}

// links is the state of the links of one node.
type links struct {
	uplink   *uplink.Queue[*packet] // the packets that wait to be uploaded; nil if the upload is unlimited
	drainAt  time.Duration          // when the latest scheduled call of drainUplink is due
	inFlight []*packet              // the packets on their way to the node; only kept for Config.QueuesClients

	resetAt time.Duration // the time of the latest reset, which drops the packets that were sent before it
	resetBy string        // the text of the fault that made this reset

	early []*packet // the packets that arrived before the node's first process started
	sent  int       // the number of packets that the node has sent
}

// packet is a message that nodes and services exchange. A message from or to a client is not a packet.
type packet struct {
	from, to *node  // nil for a service
	src      string // the src field, as the sender wrote it
	body     string
	cost     int64 // the bytes that the packet adds to the backlog

	sentAt       time.Duration
	dueAt        time.Duration
	historyIndex int  // the index in history.Packets; -1 if the packet is not recorded
	isCopy       bool // the packet is a duplicate made by the link, so no figure counts it
}

// crossesLink reports whether losses and the faults of links apply to the packet.
func (p *packet) crossesLink() bool { return p.from != nil && p.to != nil && p.from != p.to }

// conditions returns the conditions of the link that a packet crosses, and tells the watch that they apply to it.
func (n *network) conditions(p *packet) link.Conditions {
	n.watch.Pass(p.from.id-1, p.to.id-1, true) // all messages are datagrams here
	return *n.model.Conditions(p.from.id-1, p.to.id-1)
}

func (h *host) prepareNetwork() {
	net := &h.network
	linkSettings := h.cfg.Network
	net.random = rand.New(rand.NewPCG(h.cfg.Spec.Seed, networkStream))
	net.model = link.NewModel(linkSettings, topology.ZonesOf(h.cfg.Spec, h.cfg.Graph))
	net.direct = linkSettings.Latency.Sampler()
	net.services = service.New(h.cfg.Spec.Seed)
	h.history.Services = service.Names()
	net.types = make(map[string]uint16)

	for _, f := range h.cfg.Faults {
		net.faultTexts = append(net.faultTexts, text.Printable(f.String()))
	}
	h.history.Outages = outagesOf(h.timeline.Spans(h.healAt))

	for i, n := range h.nodes {
		if rate := linkSettings.Uploads.Of(i); rate > 0 {
			n.uplink = new(uplink.Queue[*packet])
			n.uplink.SetRates(0, rate, 0) // from time 0, and without a limit per receiver
		}
	}
}

// writeMessage queues a message for a process. The body is given in parts. Once the message is written, cost bytes
// are subtracted from the backlog.
func (h *host) writeMessage(in *instance, cost int64, src string, body ...string) {
	h.network.lastID++
	dest := in.node.name
	envelope := `{"id":` + strconv.Itoa(h.network.lastID) + `,"src":"` + src + `","dest":"` + dest + `","body":`
	in.write(cost, slices.Concat([]string{envelope}, body, []string{"}\n"})...)
	in.last.noteInput(exchangedLine{at: h.now, peer: src, body: body})
	h.observe(MessageEvent{Event: Received, Src: src, Dest: dest}, body...)
}

// newPacket makes a packet of a message, records it, and adds it to the backlog. The argument from is the real sender,
// or nil for a service. It can differ from m.src, because a node may write any src.
func (h *host) newPacket(from *node, m *message) *packet {
	p := &packet{
		from:   from,
		src:    m.src.name,
		body:   m.body.Raw,
		cost:   int64(len(m.line) + packetOverhead),
		sentAt: h.now,
	}
	if m.dest.kind == nodeAddress {
		p.to = h.nodes[m.dest.index-1]
	}

	if from != nil {
		from.sent++
	}
	h.recordPacket(p, m)

	backlog := h.network.backlog.Add(p.cost)
	if backlog > maxBacklog {
		h.network.hasOverflowed = true
		h.fail(h.backlogError())
	}
	return p
}

// transmit sends a message from one node to another.
func (h *host) transmit(from *node, m *message) {
	p := h.newPacket(from, m)
	h.notePull(from)
	if from.uplink == nil || !p.crossesLink() {
		h.launch(p, h.arrive)
		return
	}

	h.drainUplink(from)     // launches the packets that have left by now
	flow := uint64(p.to.id) // the uplink has one flow per receiver
	size := len(m.line) + len("\n")
	from.uplink.Add(h.now, flow, size, p)
	h.drainUplink(from) // schedules the next departure, which the new packet may have changed
}

// drainUplink launches the packets that have left the uplink of a node, and schedules itself for the next packet.
func (h *host) drainUplink(n *node) {
	for {
		p, _, ok := n.uplink.Pop(h.now)
		if !ok {
			break
		}
		h.launch(p, h.arrive)
	}

	// Schedule a call for the next departure, unless one is already pending for that time or earlier.
	at, hasPackets := n.uplink.Next()
	isScheduled := h.now < n.drainAt && n.drainAt <= at
	if hasPackets && !isScheduled {
		n.drainAt = at
		h.events.add(at, func() { h.drainUplink(n) })
	}
}

// takeUploads removes and returns the packets that still wait in the uplink of a node.
func (h *host) takeUploads(n *node) []*packet {
	if n.uplink == nil {
		return nil
	}
	h.drainUplink(n)
	return n.uplink.DropFlows(h.now, func(uint64) bool { return true })
}

// launch puts a packet in flight, and schedules a call of onArrival for when its latency has passed.
func (h *host) launch(p *packet, onArrival func(*packet)) {
	p.dueAt = h.now + h.drawLatency(p)
	if h.cfg.QueuesClients && p.to != nil {
		p.to.inFlight = append(p.to.inFlight, p)
	}
	h.events.addAtArrival(p, func() { onArrival(p) })
}

func (h *host) drawLatency(p *packet) time.Duration {
	net := &h.network
	if !p.crossesLink() {
		return time.Duration(net.direct.Draw(net.random.Uint64()))
	}

	fixed, sampler := net.model.Delay(p.from.id-1, p.to.id-1)
	c := net.conditions(p)
	drawn := time.Duration(sampler.Draw(net.random.Uint64()))
	return c.Lag + time.Duration(c.Factor*float64(fixed+drawn))
}

// arrive passes a packet to its receiver, unless a fault drops it.
func (h *host) arrive(p *packet) {
	if i := slices.Index(p.to.inFlight, p); i >= 0 {
		p.to.inFlight = slices.Delete(p.to.inFlight, i, i+1)
	}
	if cause := h.dropCause(p); cause != "" {
		h.drop(p, cause)
		return
	}

	h.handOver(p)
	if p.crossesLink() {
		h.duplicate(*p)
	}
}

// duplicate hands over a second copy of a packet, with the duplication probability of its link. The argument p is
// passed by value, and becomes that copy.
func (h *host) duplicate(p packet) {
	chance := h.network.conditions(&p).Duplicate
	if chance > 0 && h.network.random.Float64() < chance {
		h.recordCopy(&p)
		p.historyIndex = -1
		p.isCopy = true
		h.network.backlog.Add(p.cost)
		h.handOver(&p)
	}
}

// handOver gives a packet that has arrived to the process of its receiver.
func (h *host) handOver(p *packet) {
	if in := p.to.instance; in == nil { // the receiver has not started yet
		p.to.early = append(p.to.early, p)
	} else {
		h.deliver(in, p)
	}
}

// deliver writes a packet to a process, or holds it until the process can take it.
func (h *host) deliver(in *instance, p *packet) {
	isFromNode := p.from != nil
	if in.node.isPaused() || (isFromNode && !in.isOpen) {
		in.held = append(in.held, p)
		return
	}

	h.recordArrival(p)
	h.writeMessage(in, p.cost, p.src, p.body)
}

func (h *host) drop(p *packet, cause string) {
	h.recordDrop(p, cause)
	h.network.backlog.Add(-p.cost)
	h.observe(MessageEvent{Event: Dropped, Src: p.src, Dest: p.to.name, Fault: cause}, p.body)
}

// open lets packets from nodes reach a process.
func (h *host) open(in *instance) {
	if !in.isOpen {
		in.isOpen = true
		h.release(in)
	}
}

// release tries again to deliver the held packets of a process. Those that it still cannot take are held again.
func (h *host) release(in *instance) {
	held := in.held
	in.held = nil
	for _, p := range held {
		h.deliver(in, p)
	}
}
