package judge

import (
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// recorder counts the packets, and keeps them in the history while that has space.
type recorder struct {
	packets, dropped int
	bytes            int64

	size  int               // of the recorded packets, see maxRecordSize
	types map[string]uint16 // from 1; types beyond maxPacketTypes share 0

	readsSize int // see maxReadsSize
}

// The sizes in bytes of a history.Packet without its body, and of each of its ranges.
const (
	recordedPacketSize = 64
	recordedRangeSize  = 8
)

// recordPacket counts a new packet, and records it if the workload has values to follow.
func (h *host) recordPacket(p *packet, m *message) {
	r := &h.network.recorder
	r.packets++
	r.bytes += int64(len(m.line))
	p.record = -1
	if h.zero == 0 || !h.workload.hasValues() || h.history.TruncatedAt > 0 {
		return
	}
	body := excerpt(m.body.Raw, recordedBodyLength)
	if r.size += recordedPacketSize + len(body) + recordedRangeSize*cap(m.names); r.size > maxRecordSize {
		h.history.TruncatedAt = h.elapsed()
		return
	}
	end := func(n *node, service address) int16 {
		if n == nil {
			return int16(-1 - service.index)
		}
		return int16(n.id)
	}
	p.record = len(h.history.Packets)
	h.history.Packets = append(h.history.Packets, history.Packet{From: end(p.from, m.src), To: end(p.to, m.dest),
		Type: h.recordType(m), SentAt: h.elapsed(), Names: m.names, Body: body})
}

// recordType adds a message to the description of its type, and returns the number of that type.
func (h *host) recordType(m *message) uint16 {
	number, size := h.network.typeNumber(m.bodyType), len(m.body.Raw)
	if h.history.Types[number] == nil {
		h.history.Types[number] = &history.PacketType{Name: excerpt(m.bodyType, excerptLength), MinSize: size}
	}
	t := h.history.Types[number]
	t.MinSize, t.MaxSize = min(t.MinSize, size), max(t.MaxSize, size)
	t.NamesValues = t.NamesValues || len(m.names) > 0
	return number
}

func (r *recorder) typeNumber(name string) uint16 {
	name = name[:min(len(name), excerptLength)]
	if r.types[name] == 0 && len(r.types) < maxPacketTypes {
		r.types[strings.Clone(name)] = uint16(len(r.types) + 1)
	}
	return r.types[name]
}

// recordEnd notes that a packet has arrived, or else which fault has dropped it.
func (h *host) recordEnd(p *packet, cause string) {
	if cause != "" && !p.isCopy {
		h.network.dropped++
	}
	if p.record < 0 {
		return
	}
	h.tick()
	record := &h.history.Packets[p.record]
	if record.EndedAt = h.elapsed(); cause != "" {
		if !slices.Contains(h.history.DropCause, cause) {
			h.history.DropCause = append(h.history.DropCause, cause)
		}
		record.Cause = uint16(1 + slices.Index(h.history.DropCause, cause))
	}
}

// countRead ends the run if the values of the reads take too much memory. The verdict needs all of them.
func (h *host) countRead(values history.Set) {
	r := &h.network.recorder
	if r.readsSize += recordedRangeSize * cap(values); r.readsSize > maxReadsSize {
		h.fail(&problem.Error{Hint: "lower --rate or --duration; a shorter run shows why the nodes lack values",
			Text: "the reads lack so many values that their record reached " + text.FormatSize(maxReadsSize) +
				" at " + history.Time(h.elapsed())})
	}
}
