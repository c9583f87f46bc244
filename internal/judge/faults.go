package judge

import (
	"slices"

	"gossip/internal/judge/history"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/link"
)

// applyChange makes the next change of the timeline.
func (h *host) applyChange(c fault.Change) {
	net := &h.network
	faultText := net.faultTexts[c.Number]
	net.applied++
	net.watch.Apply(&c, false) // clients read until the end, so no fault comes after the last message
	if faster := c.ApplyTo(&net.model); faster != nil {
		h.shortenDelays(faster)
	}

	for _, id := range c.Nodes {
		n := h.nodes[id-1]
		switch {
		case h.err != nil: // the run has failed, so leave the remaining nodes alone
		case c.Kind == fault.Down && c.IsOrderly && !n.isPaused():
			h.shutDown(n, faultText)
		case c.Kind == fault.Down: // also if it is orderly but the process is paused, and so cannot shut down
			h.crash(n, faultText)
		case c.Kind == fault.Up:
			h.start(n)
		case c.Kind == fault.Pause:
			h.pause(n, c.Number)
		case c.Kind == fault.Resume:
			h.resume(n, c.Number)
		case c.Kind == fault.Reset:
			n.resetAt = h.now
			n.resetBy = faultText
		}
	}
}

// outagesOf returns an outage for each fault that drops all packets on some links.
func outagesOf(spans []fault.Span) (outages []history.Outage) {
	for _, s := range spans {
		o := history.Outage{From: s.At, Until: s.Until}
		switch {
		case s.Kind.HasEffect(fault.BlocksLinks):
			links := s.Links()
			o.Breaks = func(from, to int) bool { return links.Has(from-1, to-1) }
		case s.Kind.HasEffect(fault.StopsNodes):
			o.Breaks = func(_, to int) bool { return slices.Contains(s.Nodes, to) }
		default:
			continue
		}
		outages = append(outages, o)
	}
	return outages
}

// dropCause returns the text of the fault that drops a packet arriving now, or "" if the packet gets through.
func (h *host) dropCause(p *packet) string {
	if p.crossesLink() {
		if cause := h.linkDropCause(p); cause != "" {
			return cause
		}
	}
	if p.to.instance == nil {
		return p.to.downBy // "" if the node has not started yet
	}
	return ""
}

// linkDropCause is the part of dropCause that concerns the link which the packet crosses.
func (h *host) linkDropCause(p *packet) string {
	c := h.network.conditions(p)
	if c.Drops() {
		return h.network.faultTexts[c.Cause]
	}

	// A reset of either node drops the packets that were in flight at that time.
	for _, n := range []*node{p.from, p.to} {
		if n.resetAt > p.sentAt {
			return n.resetBy
		}
	}

	// One draw decides both whether the packet is lost and why. totalLoss includes settingsLoss, so a draw below
	// settingsLoss is blamed on the settings, and a draw from there up to totalLoss on a fault.
	settingsLoss := h.cfg.Network.Loss
	totalLoss := link.Either(c.Loss, c.DatagramLoss) // all messages are datagrams here
	draw := h.network.random.Float64()
	switch {
	case draw < settingsLoss:
		return "loss " + new(flags.Fraction(settingsLoss)).String()
	case draw < totalLoss:
		return h.network.faultTexts[c.Cause]
	}
	return ""
}
