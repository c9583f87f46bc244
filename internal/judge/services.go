package judge

import (
	"errors"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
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

		caller := service.Caller{Name: in.node.name, IsPinned: isPinned}
		result, err := h.network.services.Handle(dest.name, caller, []byte(p.body))
		switch {
		case errors.Is(err, problem.Invalid): // the service does not know the request
			h.network.unknownRequests.add(in.node, lineNumber, line)
		case err != nil:
			h.fail(in.errorf(problem.HintOf(err), ": %s refuses line %d of its output (%s):\n%s",
				dest.name, lineNumber, text.Printable(err.Error()), excerpt(line, excerptLength)))
		default:
			body := h.newMessage(dest, h.addresses[in.node.name], string(result.Body))
			reply := h.newPacket(nil, &body)
			h.recordCall(p, reply, result.Access)
			h.launch(reply, h.arrive)
		}
	})
}

// StaleRead is an old value from a service that has made the final read of a node wrong.
type StaleRead struct {
	Node int     `json:"node"`
	Name string  `json:"name"`
	AtMS float64 `json:"at_ms"`
	Text string  `json:"text"`

	service string
}

// findStaleReads returns a stale read for each node that has a wrong sum or lacks values because of one.
func (h *host) findStaleReads(r *Result) (reads []StaleRead) {
	for _, p := range r.Problems {
		if p.Kind != verdict.WrongSum && p.Kind != verdict.Missing {
			continue
		}

		for _, id := range p.Nodes {
			if call := explain.FindStaleRead(&h.history, h.finalReadOf(id), r.Sum); call != nil {
				reads = append(reads, StaleRead{
					Node: id,
					Name: h.cfg.Names.Name(id),
					AtMS: text.Milliseconds(call.At),
					Text: explain.DescribeStaleRead(&h.history, id, call),

					service: call.Service,
				})
			}
		}
	}
	return reads
}
