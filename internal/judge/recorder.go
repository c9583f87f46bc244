package judge

import (
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// recorder counts the packets, and records them in the history up to maxRecordSize.
type recorder struct {
	packets, dropped int
	bytes            int64

	size  int               // the bytes of the recorded packets; see maxRecordSize
	types map[string]uint16 // the number of each packet type, from 1; types beyond maxPacketTypes share 0

	readsSize int // the bytes of the recorded read results; see maxReadsSize
}

// The size in bytes of a history.Packet without its body, and of a history.Range.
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
	if h.workloadAt == 0 || !h.workload.hasValues() || h.history.TruncatedAt > 0 {
		return
	}

	body := excerpt(m.body.Raw, recordedBodyLength)
	r.size += recordedPacketSize + len(body) + recordedRangeSize*cap(m.names)
	if r.size > maxRecordSize {
		h.history.TruncatedAt = h.elapsed()
		return
	}

	p.record = len(h.history.Packets)
	h.history.Packets = append(h.history.Packets, history.Packet{
		From:   endpoint(p.from, m.src),
		To:     endpoint(p.to, m.dest),
		Type:   h.recordType(m),
		SentAt: h.elapsed(),
		Names:  m.names,
		Body:   body,
	})
}

// endpoint encodes a sender or a receiver for a history.Packet. It uses the node, or the service if n is nil.
func endpoint(n *node, service address) int16 {
	if n == nil {
		return int16(-1 - service.index)
	}
	return int16(n.id)
}

// recordType adds a message to the description of its type, and returns the number of that type.
func (h *host) recordType(m *message) uint16 {
	number := h.network.typeNumber(m.bodyType)
	size := len(m.body.Raw)
	if h.history.Types[number] == nil {
		h.history.Types[number] = &history.PacketType{Name: excerpt(m.bodyType, excerptLength), MinSize: size}
	}

	t := h.history.Types[number]
	t.MinSize = min(t.MinSize, size)
	t.MaxSize = max(t.MaxSize, size)
	if len(m.names) > 0 {
		t.NamesValues = true
	}
	return number
}

func (r *recorder) typeNumber(name string) uint16 {
	name = name[:min(len(name), excerptLength)]
	if r.types[name] == 0 && len(r.types) < maxPacketTypes {
		r.types[strings.Clone(name)] = uint16(len(r.types) + 1)
	}
	return r.types[name]
}

// recordEnd records that the fault named by cause has dropped a packet, or that the packet has arrived if cause is "".
func (h *host) recordEnd(p *packet, cause string) {
	if cause != "" && !p.isCopy {
		h.network.dropped++
	}
	if p.record < 0 {
		return
	}

	h.tick()
	record := &h.history.Packets[p.record]
	record.EndedAt = h.elapsed()
	if cause != "" {
		if !slices.Contains(h.history.DropCause, cause) {
			h.history.DropCause = append(h.history.DropCause, cause)
		}
		record.Cause = uint16(1 + slices.Index(h.history.DropCause, cause))
	}
}

// countRead adds up the memory for the results of reads, and ends the run if it exceeds maxReadsSize. Unlike packets,
// reads cannot be left out of the history, because the verdict needs all of them.
func (h *host) countRead(values history.Set) {
	r := &h.network.recorder
	r.readsSize += recordedRangeSize * cap(values)
	if r.readsSize > maxReadsSize {
		h.fail(&problem.Error{
			Text: "the reads lack so many values that their record reached " + text.FormatSize(maxReadsSize) +
				" at " + history.Time(h.elapsed()),
			Hint: "lower --rate or --duration; a shorter run shows why the nodes lack values",
		})
	}
}
