package recording

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// A recording has at most maxRoutineProbes + maxTroubledProbes probes, those that still awaited an answer at the
// last thinning, and thinEvery later ones.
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

	ChecksLink bool `json:"checks_link,omitempty"` // see gossip.Detector; a trace does not tell

	serial int // counts the probes of the run
}

// probeRequest asks another node for an indirect probe. It arrives when that probe is sent.
type probeRequest struct {
	From     int    `json:"from"`
	Sent     int64  `json:"sent"`
	Answered *int64 `json:"answered,omitempty"` // when the answer that was passed on reached From
}

// probeLog is the probes of a run, ascending by Sent.
type probeLog struct {
	List    []*probe `json:"list"`
	Total   int      `json:"total"` // List is a selection if it is shorter
	Timeout int64    `json:"timeout"`

	kinds    gossip.Detector
	inFlight map[probeWay][]*probePacket // oldest first
	cause    *probePacket                // that the current step handles; nil if there is none
	effect   *probePacket                // that the current step has sent because of cause
	failed   map[int]bool                // nodes that have crashed, or that some node has suspected
	stride   uint64                      // of the routine probes, about one in stride stays
}

// probeWay has the packets that a trace cannot tell apart. They are taken to arrive in order.
type probeWay struct {
	from, to int
	kind     *gossip.PacketKind
}

// probePacket is a probe, an answer or a request in flight.
type probePacket struct {
	probeWay
	sent       int64
	probe      *probe // nil for a request, and for an answer to no known probe
	isPassedOn bool   // it is an answer for the sender of the request
}

func newProbeLog(kinds gossip.Detector, timeout int64) *probeLog {
	return &probeLog{List: []*probe{}, Timeout: timeout, kinds: kinds, stride: 1,
		inFlight: make(map[probeWay][]*probePacket), failed: make(map[int]bool)}
}

// add follows the probes through the records of a trace.
func (l *probeLog) add(record *trace.ParsedRecord, at int64) {
	node, peer, kind := int(record.Node)-1, int(record.Peer)-1, record.Packet
	switch record.Kind {
	case trace.Received, trace.TimerFired, trace.Published, trace.Restarted, trace.LinkWentDown:
		l.cause, l.effect = nil, nil // a new step begins
	case trace.Crashed:
		l.failed[node] = true
	case trace.MemberChanged:
		l.failed[peer] = l.failed[peer] || record.State != gossip.Alive.String()
	}
	if kind == nil || kind != l.kinds.Probe && kind != l.kinds.Answer && kind != l.kinds.Request {
		return
	}
	switch way := (probeWay{node, peer, kind}); record.Kind {
	case trace.Sent:
		l.inFlight[way] = append(l.inFlight[way], l.send(way, at))
	case trace.Doubled:
		if packets := l.inFlight[way]; len(packets) > 0 {
			l.inFlight[way] = append(packets, packets[len(packets)-1])
		}
	case trace.Lost:
		packets := l.inFlight[way]
		l.take(way, len(packets) > 0 && packets[len(packets)-1].sent == at)
	case trace.Received:
		if l.cause = l.take(probeWay{peer, node, kind}, false); l.cause != nil {
			l.arrive(l.cause, at)
		}
	}
}

// send returns a new packet, and ties it to the packet that has caused it.
func (l *probeLog) send(way probeWay, at int64) *probePacket {
	packet := &probePacket{probeWay: way, sent: at}
	if way.kind == l.kinds.Probe {
		packet.probe = l.newProbe(way, at)
	}
	switch cause := l.cause; {
	case cause == nil || cause.to != way.from:
	case way.kind == l.kinds.Probe && cause.kind == l.kinds.Request:
		if l.effect != nil {
			l.effect.probe.Request = nil // only the last probe of the step is the requested one
		}
		packet.probe.Request, l.effect = &probeRequest{From: cause.from, Sent: cause.sent}, packet
	case way.kind != l.kinds.Answer || cause.probe == nil:
	case cause.kind == l.kinds.Probe:
		packet.probe = cause.probe
	case cause.probe.Request != nil && cause.probe.Request.From == way.to:
		packet.probe, packet.isPassedOn = cause.probe, true
	}
	return packet
}

func (l *probeLog) newProbe(way probeWay, at int64) *probe {
	if l.Total++; l.Total%thinEvery == 0 {
		l.thin(at)
	}
	p := &probe{From: way.from, To: way.to, Sent: at, serial: l.Total}
	l.List = append(l.List, p)
	return p
}

// take removes the oldest packet from a way, or the newest. It returns nil if there is none.
func (l *probeLog) take(way probeWay, newest bool) *probePacket {
	packets := l.inFlight[way]
	switch {
	case len(packets) == 0:
		return nil
	case len(packets) == 1:
		delete(l.inFlight, way)
	case newest:
		l.inFlight[way] = packets[:len(packets)-1]
		return packets[len(packets)-1]
	default:
		l.inFlight[way] = packets[1:]
	}
	return packets[0]
}

// arrive notes the time of a packet's first arrival.
func (l *probeLog) arrive(packet *probePacket, at int64) {
	var field **int64
	switch p := packet.probe; {
	case p == nil:
		return
	case packet.kind == l.kinds.Probe:
		field = &p.Arrived
	case packet.isPassedOn:
		field = &p.Request.Answered
	default:
		field = &p.Answered
	}
	if *field == nil {
		*field = &at
	}
}

// isRoutine reports whether a probe is direct and was answered in time.
func (l *probeLog) isRoutine(p *probe) bool {
	return p.Request == nil && p.Answered != nil && *p.Answered-p.Sent <= l.Timeout
}

// thin keeps an even sample of the routine probes. Of the others it keeps the earliest, and first those of failed
// nodes. A probe that may still be answered in time stays.
func (l *probeLog) thin(now int64) {
	var routine, ofFailed, others, open []*probe
	for _, p := range l.List {
		switch {
		case l.isRoutine(p):
			routine = append(routine, p)
		case p.Answered == nil && now-p.Sent <= l.Timeout:
			open = append(open, p)
		case l.failed[p.To]:
			ofFailed = append(ofFailed, p)
		default:
			others = append(others, p)
		}
	}
	isSkipped := func(p *probe) bool { return gossip.Scramble(uint64(p.serial))%l.stride != 0 }
	for routine = slices.DeleteFunc(routine, isSkipped); len(routine) > maxRoutineProbes; {
		l.stride *= 2
		routine = slices.DeleteFunc(routine, isSkipped)
	}
	troubled := slices.Concat(ofFailed, others)
	l.List = slices.Concat(routine, troubled[:min(len(troubled), maxTroubledProbes)], open)
	slices.SortFunc(l.List, func(a, b *probe) int { return a.serial - b.serial })
}
