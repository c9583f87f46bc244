package judge

import (
	"slices"

	"gossip/internal/model/fault"
)

// applyChange makes the next change of the timeline.
func (h *host) applyChange(c fault.Change) {
	net, words := &h.network, h.network.faultTexts[c.Number]
	net.applied++
	switch c.Kind {
	case fault.Split, fault.Cut, fault.Slow:
		net.active = append(net.active, c)
	case fault.SplitEnd, fault.CutEnd, fault.SlowEnd:
		net.active = slices.DeleteFunc(net.active, func(a fault.Change) bool { return a.Number == c.Number })
	}
	for _, id := range c.Nodes {
		switch n := h.nodes[id-1]; {
		case h.err != nil:
		case c.Kind == fault.Down:
			h.crash(n, words)
		case c.Kind == fault.Up:
			h.start(n)
		case c.Kind == fault.Pause:
			h.pause(n, c.Number)
		case c.Kind == fault.Resume:
			h.resume(n, c.Number)
		case c.Kind == fault.Reset:
			n.resetAt, n.resetBy = h.now, words
		}
	}
}

// dropCause returns the fault that drops a packet which arrives now, or "".
func (h *host) dropCause(p *packet) string {
	if p.crossesLink() {
		for _, c := range h.network.active {
			if c.Kind != fault.Slow && c.Affects(p.from.id, p.to.id) {
				return h.network.faultTexts[c.Number]
			}
		}
		for _, n := range []*node{p.from, p.to} {
			if n.resetAt > p.sentAt {
				return n.resetBy
			}
		}
		if h.network.random.Float64() < h.cfg.Network.Loss {
			return h.network.lossText
		}
	}
	if p.to.instance == nil {
		return p.to.downBy
	}
	return ""
}
