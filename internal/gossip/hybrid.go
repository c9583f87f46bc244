package gossip

// hybrid spreads messages by rumor mongering, and anti-entropy repairs what that missed (Demers et al.,
// PODC 1987, section 1.5). A message that anti-entropy brings becomes a hot rumor again.
type hybrid struct {
	rumor    *rumor
	backstop *antiEntropy
}

func hybridProtocol() ProtocolInfo {
	const prefix = "backstop_"
	return ProtocolInfo{
		Name:    "hybrid",
		Summary: "rumor mongering for speed, plus anti-entropy to repair what it misses",
		Doc: `Messages spread as in the protocol rumor. In addition, every backstop_interval a node
reconciles with a random peer, as in antientropy. A message that it gets this way becomes a hot rumor
again, so every node receives every message.`,
		Source:             "Demers et al. 1987, section 1.5",
		GuaranteesDelivery: true, ContactsPeers: true,
		Params:   append(rumorParams(), antiEntropyParams(prefix, "500ms")...),
		prefetch: prefetchHybrid,
		prepare: func(v values) func() protocolState {
			hot, cold := v.rumor(), v.antiEntropy(prefix)
			return func() protocolState { return &hybrid{newRumor(hot), newAntiEntropy(cold)} }
		},
	}
}

func (h *hybrid) start(n *Node) {
	h.rumor.start(n)
	h.backstop.start(n)
}

func (h *hybrid) published(n *Node, i int) {
	h.rumor.published(n, i)
	h.backstop.published(n, i)
}

func (h *hybrid) repaired(n *Node, i int) bool {
	h.rumor.repaired(n, i)
	return h.backstop.repaired(n, i)
}

func (h *hybrid) forgot(n *Node) { h.rumor.forgot(n) }

func (h *hybrid) linkChanged(n *Node, peer NodeID, up bool) {
	h.backstop.linkChanged(n, peer, up)
}

func (h *hybrid) receive(n *Node, from NodeID, p *Packet) {
	before := n.store.end
	h.rumor.receive(n, from, p)
	if n.store.end > before {
		h.backstop.published(n, before)
	}
}

func (h *hybrid) timerFired(n *Node, timer Timer) {
	h.rumor.timerFired(n, timer)
	h.backstop.timerFired(n, timer)
}

func (*hybrid) active() bool { return true }

func (h *hybrid) pushes() bool { return h.rumor.pushes() }
