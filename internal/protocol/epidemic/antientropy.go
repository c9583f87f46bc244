package epidemic

import (
	"gossip/internal/gossip"
	"gossip/internal/param"
)

// antiEntropy is anti-entropy (Demers et al., PODC 1987, section 1.3): in each cycle a node reconciles
// its messages with those of one random peer.
type antiEntropy struct {
	gossip.Base
	cfg        *antiEntropyConfig
	chooser    gossip.Chooser
	cycleTimer gossip.CycleTimer
	lastCount  int // messages that the node had in the last cycle
}

// antiEntropyConfig holds the parameters; all nodes share it.
type antiEntropyConfig struct {
	direction
	timing     gossip.CycleConfig
	newChooser func() gossip.Chooser
}

// AntiEntropy is the row of the protocol antientropy.
var AntiEntropy = gossip.ProtocolInfo{
	Name:    "antientropy",
	Summary: "periodically reconcile all messages with a random peer",
	Doc: `
In each cycle a node chooses a peer, and the two exchange the messages that one has and the other lacks.
They find these by comparing fingerprints of ranges of message IDs, so the cost depends on the
difference between the two sets, not on their size.`[1:],
	Source: "Demers et al. 1987, section 1.3; Meyer 2022 (range-based set reconciliation)",
	Goal:   gossip.Reliable,
	Style:  gossip.Periodic,
	Params: append(antiEntropyParams(plainCycles), gossip.PeersParam()),
	Prepare: func(v param.Values) (gossip.ProtocolSetup, error) {
		cfg, err := newAntiEntropyConfig(v, plainCycles)
		return gossip.ProtocolSetup{
			New:      func() gossip.Behavior { return newAntiEntropy(cfg) },
			Interval: cfg.timing.Interval, MaxInterval: cfg.timing.MaxInterval, Endless: true,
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
	return &antiEntropyConfig{
		direction: directionOf(v.Under(cycles.Prefix).Choice("mode")), timing: timing,
		newChooser: gossip.ChooserFor(v),
	}, err
}

func newAntiEntropy(cfg *antiEntropyConfig) *antiEntropy {
	return &antiEntropy{cfg: cfg, chooser: cfg.newChooser()}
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
}

func (a *antiEntropy) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	if p.Kind == gossip.Relay {
		if _, isNew := e.Accept(from, p); isNew {
			a.cycleTimer.SpeedUp(e, &a.cfg.timing)
		}
	}
}

func (a *antiEntropy) TimerFired(e *gossip.Env, timer gossip.Timer) {
	if !a.cycleTimer.Due(e, &a.cfg.timing, timer) {
		return
	}
	if peer, ok := a.chooser.Contact(e); ok {
		e.Reconcile(peer, gossip.Exchange{
			Push: a.cfg.push, Pull: a.cfg.pull, TracksPeer: !a.cfg.pull && a.cfg.timing.MaxInterval > 0,
		})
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
