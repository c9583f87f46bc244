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
	packets int   // the number of packets that were sent
	dropped int   // the number of packets that were dropped
	bytes   int64 // the total length of the packets that were sent

	packetsSize int               // the bytes of the recorded packets and calls; see maxRecordSize
	types       map[string]uint16 // the number of each packet type, from 1; types beyond maxPacketTypes share 0

	readsSize int // the bytes of the recorded read results; see maxReadsSize
}

// The size in bytes of a history.Packet and a history.Call without their texts, and of a history.Range.
const (
	recordedCallSize   = 176
	recordedPacketSize = 64
	recordedRangeSize  = 8
)

// recordPacket counts a new packet, and records it once the workload has begun.
func (h *host) recordPacket(p *packet, m *message) {
	r := &h.network.recorder
	r.packets++
	r.bytes += int64(len(m.line))
	number := h.recordType(m)

	p.historyIndex = -1
	isHistoryFull := h.history.TruncatedAt > 0
	if !h.hasWorkloadBegun() || isHistoryFull {
		return
	}

	body := abridge(m.body.Raw)
	r.packetsSize += recordedPacketSize + len(body) + recordedRangeSize*cap(m.namedValues)
	if r.packetsSize > maxRecordSize {
		h.history.TruncatedAt = h.elapsed()
		return
	}

	p.historyIndex = len(h.history.Packets)
	h.history.Packets = append(h.history.Packets, history.Packet{
		From:        endpoint(p.from, m.src),
		To:          endpoint(p.to, m.dest),
		Type:        number,
		SentAt:      h.elapsed(),
		NamedValues: m.namedValues,
		Body:        body,
	})
}

// endpoint encodes a sender or a receiver for a history.Packet: a node as its ID, and a service as a negative number.
// The argument service is used only if n is nil.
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
	t.Count++
	t.MinSize = min(t.MinSize, size)
	t.MaxSize = max(t.MaxSize, size)
	if len(m.namedValues) > 0 {
		t.NamesValues = true
	}
	return number
}

// typeNumber returns the number of a packet type, and assigns the next number to a new type. Once maxPacketTypes
// numbers are taken, it returns 0 for every new type.
func (r *recorder) typeNumber(name string) uint16 {
	name = name[:min(len(name), excerptLength)]
	if r.types[name] == 0 && len(r.types) < maxPacketTypes {
		// name points into the line of a message. Clone it, so that the map does not keep the whole line in memory.
		r.types[strings.Clone(name)] = uint16(len(r.types) + 1)
	}
	return r.types[name]
}

// recordArrival records that a packet has reached its receiver.
func (h *host) recordArrival(p *packet) {
	if p.historyIndex < 0 {
		return
	}
	h.tick()
	h.history.Packets[p.historyIndex].EndedAt = h.elapsed()
}

// recordCall records what a request did in a key-value service. The argument access is nil for other services.
func (h *host) recordCall(request, reply *packet, access *history.Access) {
	if access == nil || request.historyIndex < 0 || reply.historyIndex < 0 {
		return
	}

	texts := len(access.Key) + len(access.From) + len(access.To) + len(access.Seen) + len(access.Before) +
		len(access.After)
	h.network.packetsSize += recordedCallSize + texts
	h.history.Calls = append(h.history.Calls, history.Call{
		Node:    request.from.id,
		Service: h.history.Service(&h.history.Packets[reply.historyIndex]),
		Request: request.historyIndex,
		Reply:   reply.historyIndex,
		At:      h.history.Packets[request.historyIndex].EndedAt,
		Access:  *access,
	})
}

// recordCopy records that a link has duplicated a packet.
func (h *host) recordCopy(p *packet) {
	if p.historyIndex >= 0 {
		h.history.Copied[h.history.Packets[p.historyIndex].SentAt] = true
	}
}

// recordDrop records that a packet was dropped by the fault with the text cause.
func (h *host) recordDrop(p *packet, cause string) {
	if !p.isCopy {
		h.network.dropped++
	}
	if p.historyIndex < 0 {
		return
	}

	if !slices.Contains(h.history.DropCauses, cause) {
		h.history.DropCauses = append(h.history.DropCauses, cause)
	}
	h.tick()
	record := &h.history.Packets[p.historyIndex]
	record.EndedAt = h.elapsed()
	record.Cause = uint16(1 + slices.Index(h.history.DropCauses, cause)) // 0 would mean "not dropped"
}

// countRead adds the size of a read's result to readsSize, and ends the run if the sum exceeds maxReadsSize. Unlike
// packets, reads cannot be left out of the history, because the verdict needs all of them.
func (h *host) countRead(op *history.Operation) {
	r := &h.network.recorder
	r.readsSize += recordedRangeSize * (cap(op.Values) + cap(op.Repeated))
	if r.readsSize > maxReadsSize {
		h.fail(&problem.Error{
			Text: "the reads lack so many values that their record reached " + text.FormatSize(maxReadsSize) +
				" at " + history.Time(h.elapsed()),
			Hint: "lower --rate or --duration; a shorter run shows why the nodes lack values",
		})
	}
}
