package judge

import (
	"cmp"
	"errors"
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge/history"
	"gossip/internal/judge/service"
	"gossip/internal/judge/verdict"
)

// callService sends a request to a service, and the reply back to the node. Both have latency, but no link fault
// drops them. As in Maelstrom, a request that the service does not know gets no reply.
func (h *host) callService(in *instance, m *message) {
	// Copy what the closure below needs. It runs when the request arrives, and by then the memory of m has been reused
	// and in.lines has grown.
	dest := m.dest
	line := m.line
	lineNumber := in.lines

	// Maelstrom reads a node only once after the recovery. The judge makes additional reads, the probes, and they must
	// not help the node catch up with seq-kv before that final read. So a request that serves a probe is pinned:
	// seq-kv answers it from the oldest version that the node may see.
	isPinned := in.node.hasOnlyProbesOpen()

	h.launch(h.newPacket(in.node, m), func(p *packet) {
		h.recordArrival(p)
		h.network.backlog.Add(-p.cost)

		caller := service.Caller{Name: in.node.name, At: h.elapsed(), IsPinned: isPinned}
		body, err := h.network.services.Handle(dest.name, caller, []byte(p.body))
		switch {
		case errors.Is(err, problem.Invalid): // the service does not know the request
			h.network.unknownRequests.add(in.node, lineNumber, line)
		case err != nil:
			h.fail(in.errorf(problem.HintOf(err), ": %s refuses line %d of its output (%s):\n%s",
				dest.name, lineNumber, text.Printable(err.Error()), excerpt(line, excerptLength)))
		default:
			reply := h.newMessage(dest, h.addresses[in.node.name], string(body))
			h.launch(h.newPacket(nil, &reply), h.arrive)
		}
	})
}

// StaleRead is an old value that seq-kv returned to a node whose final read is wrong.
type StaleRead struct {
	Node int     `json:"node"`
	Name string  `json:"name"`
	AtMS float64 `json:"at_ms"`
	Text string  `json:"text"`
}

// findStaleReads returns the last stale read of each node that has a wrong sum or lacks values.
func (h *host) findStaleReads(problems []verdict.Problem) (reads []StaleRead) {
	for _, p := range problems {
		if p.Kind != verdict.WrongSum && p.Kind != verdict.Missing {
			continue
		}

		for _, id := range p.Nodes {
			name := h.cfg.Names.Name(id)
			if read, ok := h.network.services.LastStaleRead(name); ok {
				reads = append(reads, StaleRead{
					Node: id,
					Name: name,
					AtMS: text.Milliseconds(read.At),
					Text: describeStaleRead(read),
				})
			}
		}
	}
	return reads
}

func describeStaleRead(read service.StaleRead) string {
	return fmt.Sprintf("its %s of the key %s at %s saw %s, but the newest value was %s", read.Type, read.Key,
		history.Time(read.At), cmp.Or(read.Value, "no such key"), read.Newest)
}
