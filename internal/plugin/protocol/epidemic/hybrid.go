package epidemic

import (
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// hybrid spreads messages by rumor mongering, and anti-entropy repairs what that missed (Demers et al.,
// PODC 1987, section 1.5). A message that anti-entropy brings becomes a hot rumor again.
type hybrid struct {
	rumor    *rumor
	backstop *antiEntropy
}

// Hybrid is the row of the protocol hybrid.
var Hybrid = gossip.ProtocolInfo{
	Name:    "hybrid",
	Summary: "rumor mongering for speed, plus anti-entropy to repair what it misses",
	Doc: `Messages spread as in the protocol rumor. In addition, every backstop_interval a node
reconciles with a random peer, as in antientropy. A message that it gets this way becomes a hot rumor
again, so every node receives every message.`,
	Source:  "Demers et al. 1987, section 1.5",
	Goal:    gossip.Reliable,
	Style:   gossip.Periodic,
	Params:  slices.Concat(rumorParams(), antiEntropyParams(backstopCycles), digestParams()),
	Packets: slices.Concat(Rumor.Packets, AntiEntropy.Packets),
	Prepare: prepareHybrid,
}

var backstopCycles = antiEntropyCycles("backstop_", "500ms")

func prepareHybrid(v param.Values) (gossip.ProtocolSetup, error) {
	rumorCfg, err := newRumorConfig(v)
	if err != nil {
		return gossip.ProtocolSetup{}, err
	}
	backstopCfg, err := newAntiEntropyConfig(v, backstopCycles)
	return gossip.ProtocolSetup{
		New:      func() gossip.Behavior { return &hybrid{newRumor(rumorCfg), newAntiEntropy(backstopCfg)} },
		Interval: rumorCfg.timing.Interval, MaxInterval: rumorCfg.timing.MaxInterval, Endless: true,
	}, err
}

func (h *hybrid) Start(e *gossip.Env) {
	h.rumor.Start(e)
	h.backstop.Start(e)
}

func (h *hybrid) Published(e *gossip.Env, i int) {
	h.rumor.Published(e, i)
	h.backstop.Published(e, i)
}

func (h *hybrid) Repaired(e *gossip.Env, i int) bool {
	h.rumor.Repaired(e, i)
	return h.backstop.Repaired(e, i)
}

func (h *hybrid) Forgot(e *gossip.Env) { h.rumor.Forgot(e) }

func (h *hybrid) LinkChanged(e *gossip.Env, peer gossip.NodeID, change gossip.LinkChange) {
	h.backstop.LinkChanged(e, peer, change)
}

func (h *hybrid) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	if p.Kind == Bloom {
		h.backstop.Receive(e, from, p)
		return
	}
	before := e.Store().End()
	h.rumor.Receive(e, from, p)
	if e.Store().End() > before {
		h.backstop.Published(e, before)
	}
}

func (h *hybrid) Declined(e *gossip.Env, from gossip.NodeID, key gossip.Key) {
	h.rumor.Declined(e, from, key)
}

func (h *hybrid) TimerFired(e *gossip.Env, timer gossip.Timer) {
	h.rumor.TimerFired(e, timer)
	h.backstop.TimerFired(e, timer)
}

func (*hybrid) Active() bool { return true }

func (h *hybrid) Pushes() bool { return h.rumor.Pushes() }

func (h *hybrid) Prefetch() int { return h.rumor.Prefetch() + h.backstop.Prefetch() }
