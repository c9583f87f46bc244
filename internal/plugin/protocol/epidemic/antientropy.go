package epidemic

import (
	"cmp"
	"slices"

	"gossip/internal/core/bloom"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// antiEntropy is anti-entropy (Demers et al., PODC 1987, section 1.3): in each cycle a node reconciles
// its messages with those of one random peer.
type antiEntropy struct {
	gossip.Base
	cfg        *antiEntropyConfig
	chooser    gossip.Chooser
	cycleTimer gossip.CycleTimer
	lastCount  int // messages that the node had in the last cycle

	filters *bloomExchanges // nil with ranges
}

// antiEntropyConfig holds the parameters; all nodes share it.
type antiEntropyConfig struct {
	direction
	timing     gossip.CycleConfig
	newChooser func() gossip.Chooser
	usesBloom  bool
	plan       bloom.Plan // with ranges it serves peers that use filters
}

// AntiEntropy is the row of the protocol antientropy.
var AntiEntropy = gossip.ProtocolInfo{
	Name:    "antientropy",
	Summary: "periodically reconcile all messages with a random peer",
	Doc: `
In each cycle a node chooses a peer, and the two exchange the messages that one has and the other lacks.
They find these by comparing fingerprints of ranges of message IDs, so the cost depends on the
difference between the two sets, not on their size. With digest=bloom they send Bloom filters of all
their IDs instead, and a false positive delays a message until a later cycle.`[1:],
	Source: "Demers et al. 1987, section 1.3; Meyer 2022 (range-based set reconciliation)",
	Goal:   gossip.Reliable,
	Style:  gossip.Periodic,
	Params: slices.Concat(fixedIntervalIn(antiEntropyParams(plainCycles), "pull"),
		[]param.Param{gossip.PeersParam()}, digestParams()),
	Packets: []*gossip.PacketKind{Bloom},
	Prepare: func(v param.Values) (gossip.ProtocolSetup, error) {
		cfg, err := newAntiEntropyConfig(v, plainCycles)
		return gossip.ProtocolSetup{
			New:      func() gossip.Behavior { return newAntiEntropy(cfg) },
			Interval: cfg.timing.Interval, MaxInterval: cfg.timing.MaxInterval, Endless: true, Notes: cfg.notes,
		}, err
	},
}

var plainCycles = antiEntropyCycles("", "100ms")

func antiEntropyCycles(prefix, interval string) gossip.CycleParams {
	return gossip.CycleParams{
		Prefix: prefix, Activity: "anti-entropy", Interval: interval, MaxInterval: "2s",
		Idle:   "a node learns nothing new (in push mode: while its peers lack nothing)",
		Source: "our choice: a few thousand round trips on one machine", Timer: antiEntropyTimer,
	}
}

func antiEntropyParams(cycles gossip.CycleParams) []param.Param {
	return append([]param.Param{{
		Name: cycles.Prefix + "mode", Type: param.Choice, Choices: modes, Default: "pushpull",
		Doc: "direction of an anti-entropy exchange: push (the initiator sends what the peer lacks), " +
			"pull (it fetches what it lacks) or pushpull (both)",
		Source: "Demers et al. 1987, section 1.3 and tables 4 and 5",
	}}, cycles.Params()...)
}

func newAntiEntropyConfig(v param.Values, cycles gossip.CycleParams) (*antiEntropyConfig, error) {
	timing, err := cycles.Config(v)
	plan, planErr := newBloomPlan(v)
	return &antiEntropyConfig{
		direction: directionOf(v.Under(cycles.Prefix).Choice("mode")), timing: timing,
		newChooser: gossip.ChooserFor(v), usesBloom: v.Choice(withBloom.Name) == withBloom.Value, plan: plan,
	}, cmp.Or(err, planErr)
}

func (c *antiEntropyConfig) exchange() gossip.Exchange {
	return gossip.Exchange{Push: c.push, Pull: c.pull, TracksPeer: !c.pull && c.timing.MaxInterval > 0}
}

func (c *antiEntropyConfig) notes(gossip.Workload) []string {
	if !c.pull || c.timing.MaxInterval <= c.timing.Interval {
		return nil
	}
	return []string{"idle nodes pull less often, so messages spread more slowly than in the papers; " +
		"--param max_interval=0 keeps the interval fixed"}
}

func newAntiEntropy(cfg *antiEntropyConfig) *antiEntropy {
	a := &antiEntropy{cfg: cfg, chooser: cfg.newChooser()}
	if cfg.usesBloom {
		a.filters = &bloomExchanges{cfg: cfg}
	}
	return a
}

func (a *antiEntropy) Start(e *gossip.Env) {
	a.cycleTimer.SetFirst(e, &a.cfg.timing)
}

func (a *antiEntropy) Published(e *gossip.Env, _ int) {
	a.cycleTimer.SpeedUp(e, &a.cfg.timing)
}

func (a *antiEntropy) Repaired(e *gossip.Env, _ int) bool {
	a.cycleTimer.SpeedUp(e, &a.cfg.timing)
	return true
}

// LinkChanged keeps a node that only pushes from waiting for a peer without a link. Both ends reconcile when
// the link comes up.
func (a *antiEntropy) LinkChanged(e *gossip.Env, peer gossip.NodeID, change gossip.LinkChange) {
	if !a.cfg.pull {
		e.AssumeComplete(peer, change == gossip.WentDown)
	}
	if a.filters != nil {
		a.filters.linkChanged(peer)
	}
}

func (a *antiEntropy) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	switch p.Kind {
	case gossip.Relay:
		if _, isNew := e.Accept(from, p); isNew {
			a.cycleTimer.SpeedUp(e, &a.cfg.timing)
		}
	case Bloom:
		e.EndRepairs(from)
		if body := p.Control.Body.(*bloomPacket); !body.Reply {
			answerBloom(e, &a.cfg.plan, from, body)
		} else if a.filters != nil {
			a.filters.receiveReply(e, from, body)
		}
	}
}

func (a *antiEntropy) TimerFired(e *gossip.Env, timer gossip.Timer) {
	if !a.cycleTimer.Due(e, &a.cfg.timing, timer) {
		return
	}
	if peer, ok := a.chooser.Contact(e); ok && a.filters != nil {
		a.filters.cycle(e, peer)
	} else if ok {
		e.Reconcile(peer, a.cfg.exchange())
	}
	idle := e.Store().End() == a.lastCount
	if !a.cfg.pull { // the node learns nothing here: what counts is whether its peers lack something
		idle = e.PeersComplete()
	}
	a.lastCount = e.Store().End()
	a.cycleTimer.SetNext(e, &a.cfg.timing, idle)
}

func (*antiEntropy) Active() bool { return true }

func (a *antiEntropy) Prefetch() int { return a.lastCount }
