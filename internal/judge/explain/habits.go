package explain

import "gossip/internal/judge/history"

// This file finds out whether a program has retries and queues. A text may suspect them only if the packets show them.

// findRetry reports whether some node has sent a packet that only repeats values of earlier packets on its channel. A
// packet with a new value is no retry, because a program may send all its values whenever it gets a new one.
func (e *Explainer) findRetry() bool {
	for _, packets := range e.links {
		sent := make(map[uint16]history.Set) // the values on this link so far, by the type of their packets
		for _, p := range packets {
			if e.isAck[p.Type] || len(p.NamedValues) == 0 {
				continue
			}

			newValues := p.NamedValues.Without(sent[p.Type])
			if len(newValues) == 0 {
				return true
			}
			sent[p.Type] = sent[p.Type].Union(newValues)
		}
	}
	return false
}

// queuesSimilar reports whether a holder collects values like the one with the given index before it sends them to a
// node. The sign is a batch with a value that a client has given to the same node as this value.
func (e *Explainer) queuesSimilar(holder, node, index int) bool {
	l := link{from: int16(holder), to: int16(node)}
	if e.batchedOrigins[l] == nil {
		e.batchedOrigins[l] = e.findBatchedOrigins(l)
	}

	origin := e.h.Adds[index].Node
	return e.batchedOrigins[l][origin]
}

// findBatchedOrigins returns the nodes whose clients' values have been sent on a link together with other values.
func (e *Explainer) findBatchedOrigins(l link) map[int]bool {
	var batched history.Set
	for _, p := range e.links[l] {
		if !e.isAck[p.Type] && p.NamedValues.Len() > 1 {
			batched = batched.Union(p.NamedValues)
		}
	}

	origins := make(map[int]bool)
	for index := range batched.All() {
		origins[e.h.Adds[index].Node] = true
	}
	return origins
}
