package rumor

import (
	"fmt"

	"gossip/protocol"
)

// Describe implements protocol.Describer. If several messages are hot, it describes the latest one.
func (r *rumor) Describe(e protocol.Env) protocol.State {
	_, delivered := e.Stored()
	switch {
	case delivered == 0 && r.cfg.pull:
		return protocol.State{Text: "asks for messages in each cycle"}
	case delivered == 0:
		return protocol.State{}
	case len(r.hot) == 0:
		return protocol.State{Text: "has lost interest: " + r.cfg.reasonToStop()}
	}

	what := "is spreading it"
	if delivered > 1 {
		what = fmt.Sprintf("is spreading %d of its %d messages", len(r.hot), delivered)
	}
	latest := r.hot[len(r.hot)-1]
	return protocol.State{Text: what + "; " + r.cfg.progressOf(latest), IsSpreading: true}
}

// progressOf says how near a node is to losing interest in a message.
func (c *config) progressOf(h hotMessage) string {
	switch {
	case c.stop == stopNever:
		return "it never stops"
	case c.stop == stopHeard:
		return fmt.Sprintf("counter %d of %d copies received", h.count, c.k)
	case c.stop == stopCoin && c.feedback:
		return fmt.Sprintf("each contact that already has it ends that with probability 1/%d", c.k)
	case c.stop == stopCoin:
		return fmt.Sprintf("each contact ends that with probability 1/%d", c.k)
	case !c.feedback:
		return fmt.Sprintf("counter %d of %d cycles", h.count, c.k)
	}

	// What remains is stop=counter with feedback.
	counter := fmt.Sprintf("counter %d of %d useless cycles", h.count, c.k)
	switch {
	case h.useful:
		return counter + "; this one is useful: a peer needed it"
	case h.contacted:
		return counter + "; this one is useless so far: a peer had it"
	}
	return counter
}

// reasonToStop says why a node has lost interest in a message.
func (c *config) reasonToStop() string {
	switch {
	case c.stop == stopHeard:
		return fmt.Sprintf("its counter of received copies reached %d", c.k)
	case c.stop == stopCoin && c.feedback:
		return "by chance, after a contact that already had the message"
	case c.stop == stopCoin:
		return "by chance, after a contact"
	case !c.feedback:
		return fmt.Sprintf("its counter of cycles reached %d", c.k)
	case c.k == 1:
		return "in its last cycle, it reached only nodes that already had the message"
	}
	return fmt.Sprintf("in %d cycles in a row, it reached only nodes that already had the message", c.k)
}
