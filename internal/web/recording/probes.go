package recording

import (
	"cmp"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// The limits of the probes in a recording. A probe is routine if it is direct and was answered in time. It is troubled
// if it is neither routine nor still awaiting its answer. After every thinEvery probes, probeLog.thin reduces both
// kinds to these limits.
const (
	maxRoutineProbes  = 4000
	maxTroubledProbes = 8000
	thinEvery         = 8000
)

// probe is one test of whether a node is alive. A time is nil if that step did not happen.
type probe struct {
	From     int    `json:"from"`
	To       int    `json:"to"`
	Sent     int64  `json:"sent"`
	Arrived  *int64 `json:"arrived,omitempty"`
	Answered *int64 `json:"answered,omitempty"` // when the answer reached From

	Request *probeRequest `json:"request,omitempty"` // nil unless the probe is indirect

	// ChecksLink says that the probe only tests a link; see gossip.Detector. A trace lacks this information, so
	// suspicionInspector sets it.
	ChecksLink bool `json:"checks_link,omitempty"`

	serial int // the number of the probe in the run, counted from 1
}

// probeRequest is a request for an indirect probe: the node From asks another node to probe on its behalf. The request
// needs no time of arrival, because the other node sends the probe at once.
type probeRequest struct {
	From     int    `json:"from"`
	Sent     int64  `json:"sent"`
	Answered *int64 `json:"answered,omitempty"` // when the forwarded answer reached From
}

// probeLog holds the probes of a run, ascending by Sent. It reconstructs them from the packets in a trace.
type probeLog struct {
	List    []*probe `json:"list"`
	Total   int      `json:"total"` // the number of probes in the run; List may have only a sample of them
	Timeout int64    `json:"timeout"`

	kinds    gossip.Detector             // the kinds of the packets for probes, answers and requests
	inFlight map[probeKey][]*probePacket // the packets in flight, oldest first

	// A step is the handling of one event by one node. These two fields describe the current step.
	cause    *probePacket // the packet that the step handles; nil if there is none
	indirect *probe       // the indirect probe that the step has sent; nil if there is none

	failed map[int]bool // the nodes that have crashed, or that some node has suspected
	stride uint64       // thin keeps about one in every stride routine probes
}

// probeKey is all that a trace tells about a packet. Packets with the same key are assumed to arrive in order.
type probeKey struct {
	from, to int
	kind     *gossip.PacketKind
}

// probePacket is a probe, an answer or a request in flight.
type probePacket struct {
	probeKey
	sent        int64
	probe       *probe // nil for a request, and for an answer whose probe is unknown
	isForwarded bool   // the packet is an answer that is forwarded to the node that requested the probe
}

func newProbeLog(kinds gossip.Detector, timeout int64) *probeLog {
	return &probeLog{
		List:     []*probe{},
		Timeout:  timeout,
		kinds:    kinds,
		inFlight: make(map[probeKey][]*probePacket),
		failed:   make(map[int]bool),
		stride:   1,
	}
}

// add updates the probes with the next record of a trace.
func (l *probeLog) add(record *trace.ParsedRecord, at int64) {
	node, peer := int(record.Node)-1, int(record.Peer)-1
	switch record.Kind {
	case trace.Received, trace.TimerFired, trace.Published, trace.Restarted, trace.Joined, trace.LinkWentDown:
		// A new step begins.
		l.cause = nil
		l.indirect = nil
	case trace.Crashed:
		l.failed[node] = true
	case trace.MemberChanged:
		if record.State != gossip.Alive.String() {
			l.failed[peer] = true
		}
	}

	kind := record.Packet
	isOfProbe := kind == l.kinds.Probe || kind == l.kinds.Answer || kind == l.kinds.Request
	if kind == nil || !isOfProbe {
		return
	}

	outgoing := probeKey{from: node, to: peer, kind: kind}
	switch record.Kind {
	case trace.Sent:
		packet := l.send(outgoing, at)
		l.inFlight[outgoing] = append(l.inFlight[outgoing], packet)
	case trace.Doubled: // the network has duplicated the packet that was sent last
		if packets := l.inFlight[outgoing]; len(packets) > 0 {
			l.inFlight[outgoing] = append(packets, packets[len(packets)-1])
		}
	case trace.Lost:
		l.lose(outgoing, at)
	case trace.Received:
		l.cause = l.takeOldest(probeKey{from: peer, to: node, kind: kind})
		if l.cause != nil {
			l.arrive(l.cause, at)
		}
	}
}

// send returns a new packet. If the packet is a reaction to l.cause, it links the packet to the same probe or request.
func (l *probeLog) send(key probeKey, at int64) *probePacket {
	packet := &probePacket{probeKey: key, sent: at}
	if key.kind == l.kinds.Probe {
		packet.probe = l.newProbe(key, at)
	}

	cause := l.cause
	if cause == nil || cause.to != key.from {
		return packet
	}

	switch {
	case key.kind == l.kinds.Probe && cause.kind == l.kinds.Request:
		l.markIndirect(packet.probe, cause)
	case key.kind == l.kinds.Answer && cause.probe != nil:
		request := cause.probe.Request
		if cause.kind == l.kinds.Probe { // the probed node answers
			packet.probe = cause.probe
		} else if request != nil && request.From == key.to { // the prober forwards the answer to the requester
			packet.probe = cause.probe
			packet.isForwarded = true
		}
	}
	return packet
}

// markIndirect notes that a probe was sent because of a request. A node that handles a request may send several probes
// in that step, and only the last of them is the requested one. So the mark of an earlier probe is taken back.
func (l *probeLog) markIndirect(p *probe, request *probePacket) {
	if l.indirect != nil {
		l.indirect.Request = nil
	}
	p.Request = &probeRequest{From: request.from, Sent: request.sent}
	l.indirect = p
}

func (l *probeLog) newProbe(key probeKey, at int64) *probe {
	l.Total++
	if l.Total%thinEvery == 0 {
		l.thin(at)
	}

	p := &probe{From: key.from, To: key.to, Sent: at, serial: l.Total}
	l.List = append(l.List, p)
	return p
}

// lose removes a lost packet from the packets in flight. A packet is lost either when it is sent or when it would
// arrive. So it is the newest packet with the key if that was just sent, and otherwise the oldest.
func (l *probeLog) lose(key probeKey, at int64) {
	packets := l.inFlight[key]
	newest := len(packets) - 1
	if len(packets) > 1 && packets[newest].sent == at {
		l.inFlight[key] = packets[:newest]
		return
	}
	l.takeOldest(key)
}

// takeOldest removes and returns the oldest packet in flight with a key. It returns nil if there is none.
func (l *probeLog) takeOldest(key probeKey) *probePacket {
	packets := l.inFlight[key]
	switch len(packets) {
	case 0:
		return nil
	case 1:
		delete(l.inFlight, key)
	default:
		l.inFlight[key] = packets[1:]
	}
	return packets[0]
}

// arrive records the arrival time of a packet in its probe. If the packet arrives twice, the first time counts.
func (l *probeLog) arrive(packet *probePacket, at int64) {
	p := packet.probe
	if p == nil {
		return
	}

	switch {
	case packet.kind == l.kinds.Probe:
		p.Arrived = cmp.Or(p.Arrived, &at)
	case packet.isForwarded:
		p.Request.Answered = cmp.Or(p.Request.Answered, &at)
	default:
		p.Answered = cmp.Or(p.Answered, &at)
	}
}

// isRoutine reports whether a probe is direct and was answered in time.
func (l *probeLog) isRoutine(p *probe) bool {
	return p.Request == nil && p.Answered != nil && *p.Answered-p.Sent <= l.Timeout
}

// thin shortens List. It keeps a uniform sample of the routine probes, and all probes that may still be answered in
// time. Of the troubled probes, it prefers those to failed nodes, and then the earlier ones.
func (l *probeLog) thin(now int64) {
	var routine, pending, toFailed, toOthers []*probe
	for _, p := range l.List {
		switch {
		case l.isRoutine(p):
			routine = append(routine, p)
		case p.Answered == nil && now-p.Sent <= l.Timeout:
			pending = append(pending, p)
		case l.failed[p.To]:
			toFailed = append(toFailed, p)
		default:
			toOthers = append(toOthers, p)
		}
	}

	// The sample depends on a hash of the serial number. So doubling the stride drops about half of the probes that
	// were kept, and samples earlier and later probes alike.
	isSkipped := func(p *probe) bool { return gossip.Scramble(uint64(p.serial))%l.stride != 0 }
	routine = slices.DeleteFunc(routine, isSkipped)
	for len(routine) > maxRoutineProbes {
		l.stride *= 2
		routine = slices.DeleteFunc(routine, isSkipped)
	}

	troubled := slices.Concat(toFailed, toOthers)
	troubled = troubled[:min(len(troubled), maxTroubledProbes)]

	l.List = slices.Concat(routine, troubled, pending)
	slices.SortFunc(l.List, func(a, b *probe) int { return a.serial - b.serial })
}
