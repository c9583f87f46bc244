package sim

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gossip/internal/base/blame"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
)

// guard looks for the mistakes of a user's protocol during a run. Runs of built-in protocols have none.
type guard struct {
	sim      *simulation
	watchdog blame.Watchdog
	kinds    []*gossip.PacketKind
	sent     []int // by kind
	samples  []sample

	hasSeenActive bool // so the protocol implements Active

	// Work is a number of events and actions. A correct protocol stays far below maxWork at one instant, between two
	// deliveries, and in flight.
	maxWork, instantWork, idleWork float64
	instant                        int64
}

// mistake is the value of the panic with which a guard ends a run.
type mistake struct{ err error }

// maxCallTime is how long one method of a user's protocol may take. Tests shorten it.
var maxCallTime = 10 * time.Second

// runGuarded calls run with a guard. After an error the simulation must not be used again.
func (s *simulation) runGuarded(ctx context.Context, cfg Config, run func() error) error {
	info, nodes := cfg.Protocol.Info(), float64(cfg.Graph.Len())
	perMessage := 16*float64(cfg.Graph.EdgeCount()) + 64*nodes
	s.guard = &guard{
		sim: s, watchdog: blame.Watchdog{ProtocolName: info.Name, Limit: maxCallTime},
		kinds: info.Packets, sent: make([]int, len(info.Packets)),
		maxWork: 1e6 + 1000*nodes + perMessage*float64(1+len(cfg.Messages)+len(cfg.Writes)),
	}
	return s.guard.watchdog.Run(ctx, func() (err error) {
		defer func() {
			switch cause := recover().(type) {
			case nil:
				s.guard = nil
			case mistake:
				err = cause.err
			default:
				err = situationalError{blame.Panic(info.Name, cause)}
			}
		}()
		return cmp.Or(run(), s.guard.checkSamples())
	})
}

// situationalError is a mistake that need not show in another network.
type situationalError struct{ error }

func (e situationalError) Unwrap() error { return e.error }

func (g *guard) errorf(format string, args ...any) *problem.Error {
	return &problem.Error{Text: "protocol " + g.watchdog.ProtocolName + " " + fmt.Sprintf(format, args...)}
}

// afterStep checks the actions of the node with index i, before they are carried out.
func (g *guard) afterStep(i uint32, actions []gossip.Action) {
	g.watchdog.Progress()
	var err error
	for k := 0; k < len(actions) && err == nil; k++ {
		switch a := &actions[k]; {
		case a.Kind == gossip.Deliver:
			g.idleWork = 0
			g.hasSeenActive = g.hasSeenActive || g.sim.nodes[i].Behavior().Active((*gossip.Env)(&g.sim.nodes[i]))
		case a.Kind == gossip.Send:
			err = g.checkPacket(gossip.NodeID(i+1), a.Peer, &a.Packet)
		case a.Kind == gossip.SetTimer && a.At < epochStart/2:
			err = g.errorf("sets timer %d to %v after the Unix epoch, which has long passed", a.Timer, a.At).
				WithHint("a timer takes a time, not a delay: add e.Now()")
		}
	}
	if err == nil {
		err = g.checkWork(float64(1 + len(actions)))
	}
	if err != nil {
		panic(mistake{err})
	}
}

func (g *guard) checkWork(work float64) error {
	const patience = 2e7 // takes a few seconds; nodes that back off can stay active for many minutes
	s := g.sim
	if s.now != g.instant {
		g.instant, g.instantWork = s.now, 0
	}
	if g.instantWork += work; g.awaitsEnd() {
		g.idleWork += work
	}
	switch {
	case g.instantWork > g.maxWork:
		return g.errorf("never lets time pass: its nodes keep acting at %v", time.Duration(s.now)).
			WithHint("set timers later than e.Now(), and do not answer every packet with another one")
	case float64(s.queue.len) > g.maxWork:
		return g.errorf("never ends: its packets or timers multiply, and %s are waiting", text.Thousands(s.queue.len)).
			WithHint("do not forward every duplicate, or answer every packet with several others")
	case g.idleWork > g.maxWork+patience:
		return g.endlessError()
	}
	return nil
}

// awaitsEnd reports whether the run goes on only until the protocol comes to rest.
func (g *guard) awaitsEnd() bool {
	s := g.sim
	return s.cfg.Until == 0 && !s.pending() && !s.members.on && !s.active.endless && len(s.cfg.Writes) == 0
}

// checkEnd refuses a run that reaches the default time limit with nodes that still act long after the last delivery.
func (g *guard) checkEnd(end trace.End) error {
	if half := g.sim.now / 2; end == trace.Expired && g.awaitsEnd() && g.sim.lastChange() < half && g.instant > half {
		return g.endlessError()
	}
	return nil
}

func (g *guard) endlessError() error {
	s, cause := g.sim, "send packets or set timers"
	if s.active.count > 0 {
		cause = "are Active"
	}
	idle := time.Duration(s.now - s.lastChange()).Round(time.Millisecond)
	return g.errorf("never ends: %v after the last delivery, its nodes still %s", idle, cause).
		WithHint("a protocol with heartbeats sets Setup.Interval, and one that is never done Setup.Endless\n" +
			`see "When a run ends" in go doc gossip/protocol, or limit the run with --until`)
}
