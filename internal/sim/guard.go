package sim

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/blame"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
)

// guard looks for the mistakes of a user's protocol or membership during a run. Other runs have no guard.
type guard struct {
	sim      *simulation
	watchdog blame.Watchdog
	kinds    []*gossip.PacketKind // the kinds of packets that the protocol and the membership declare
	sent     []int                // the number of packets sent of each kind in kinds
	samples  []sample             // the packets that checkSamples has yet to check

	skipsProtocol bool // the protocol is built in, so only the membership is checked
	hasSeenActive bool // a node was active after a delivery, which shows that the protocol implements Active

	// A step counts as one unit of work, and so does each of its actions. maxWork limits the work at one instant, the
	// work between two deliveries, and the length of the queue. A correct protocol stays far below this limit.
	maxWork     float64
	instantWork float64 // the work of the steps at lastStepAt
	idleWork    float64 // the work since the last delivery, while awaitsRest was true
	lastStepAt  int64   // the time of the latest step, in ns

	workOfMessages float64               // the share of maxWork that is for spreading the messages and writes
	hasSeenPart    [gossip.MaxParts]bool // whether a part with each index was sent; see allowForPart
}

// mistake is the value of the panic with which a guard ends a run.
type mistake struct{ err error }

// maxCallTime is how long one method of a user's protocol may take. Tests shorten it.
var maxCallTime = 10 * time.Second

// runGuarded calls run with a guard. After an error the simulation must not be used again.
func (s *simulation) runGuarded(ctx context.Context, cfg runspec.Config, run func() error) error {
	info, membership := cfg.Protocol.Info(), cfg.Protocol.Membership()

	// The limit on work grows with the nodes, and with the cost of spreading each message or write.
	nodes := float64(cfg.Graph.Len())
	workPerMessage := 16*float64(cfg.Graph.EdgeCount()) + 64*nodes
	messages := float64(1 + len(cfg.Messages) + len(cfg.Writes))
	kinds := slices.Concat(info.Packets, membership.Packets)
	s.guard = &guard{
		sim:      s,
		watchdog: blame.Watchdog{Subject: "protocol " + info.Name, Membership: membership.Name, Limit: maxCallTime},
		kinds:    kinds,
		sent:     make([]int, len(kinds)),
		maxWork:  1e6 + 1000*nodes + workPerMessage*messages,

		workOfMessages: workPerMessage * messages,
		skipsProtocol:  isOnlyMembershipAdded(cfg.Protocol),
	}

	return s.guard.watchdog.Run(ctx, func() (err error) {
		defer func() {
			switch cause := recover().(type) {
			case nil: // no panic
				s.guard = nil
			case mistake: // the guard has ended the run
				err = cause.err
			default: // the protocol or the membership has panicked
				err = situationalError{blame.Panic(info.Name, cause)}
			}
		}()

		runErr := run()
		return cmp.Or(runErr, s.guard.checkSamples())
	})
}

// runAndCheck makes a run with a guard, and then calls check, which is still under that guard.
func (s *simulation) runAndCheck(ctx context.Context, cfg runspec.Config,
	check func(measure.Result) error) (measure.Result, error) {
	var r measure.Result
	err := s.runGuarded(ctx, cfg, func() (err error) {
		r, err = s.run(ctx, cfg)
		if err != nil {
			return err
		}
		return check(r)
	})
	if err != nil {
		return measure.Result{}, err
	}
	return r, nil
}

// situationalError is a mistake that might not occur in another network.
type situationalError struct{ error }

func (e situationalError) Unwrap() error { return e.error }

func (g *guard) errorf(format string, args ...any) *problem.Error {
	return &problem.Error{Text: g.watchdog.Subject + " " + fmt.Sprintf(format, args...)}
}

// afterStep checks the actions of the node with index i, before they are carried out. It panics with a mistake if it
// finds one.
func (g *guard) afterStep(i uint32, actions []gossip.Action) {
	g.watchdog.Progress()

	var err error
	if members := g.sim.members.guard; members != nil {
		actions, err = members.checkStep(i, actions)
	}
	if err == nil && !g.skipsProtocol {
		err = g.checkStep(i, actions)
	}
	if err != nil {
		panic(mistake{err})
	}
}

// checkStep checks the actions of the protocol in one step of the node with index i.
func (g *guard) checkStep(i uint32, actions []gossip.Action) error {
	for k := range actions {
		if err := g.checkAction(i, &actions[k]); err != nil {
			return err
		}
	}
	return g.checkWork(float64(1 + len(actions)))
}

// A timer takes a time since the Unix epoch. A time before longAgo must be a delay that was passed by mistake.
const longAgo = epochStart / 2

// pastTimerError is the error for a timer that was set to a time before longAgo. culprit is such as "protocol mine".
func pastTimerError(culprit string, timer gossip.Timer, at time.Duration) error {
	return &problem.Error{
		Text: fmt.Sprintf("%s sets timer %d to %v after the Unix epoch, which has long passed", culprit, timer, at),
		Hint: "a timer takes a time, not a delay: add e.Now()",
	}
}

// checkAction checks one action of the node with index i, and notes it if it is a delivery.
func (g *guard) checkAction(i uint32, a *gossip.Action) error {
	switch {
	case a.Kind == gossip.Deliver:
		g.idleWork = 0
		if !g.hasSeenActive {
			node := &g.sim.nodes[i]
			g.hasSeenActive = node.Behavior().Active((*gossip.Env)(node))
		}
	case a.Kind == gossip.Send:
		return g.checkPacket(gossip.NodeID(i+1), a.Peer, &a.Packet)
	case a.Kind == gossip.SetTimer && a.At < longAgo:
		return pastTimerError(g.watchdog.Subject, a.Timer, a.At)
	}
	return nil
}

// checkWork counts the work of one step, and returns an error if the work shows that the run would never end.
func (g *guard) checkWork(work float64) error {
	// patience is the work that is allowed between two deliveries in addition to maxWork, because nodes that back off
	// can stay active for many minutes. Simulating this much work takes a few seconds.
	const patience = 2e7

	s := g.sim
	if s.now != g.lastStepAt {
		g.lastStepAt = s.now
		g.instantWork = 0
	}
	g.instantWork += work
	if g.awaitsRest() {
		g.idleWork += work
	}

	switch {
	case g.instantWork > g.maxWork:
		return g.errorf("never lets time pass: its nodes keep acting at %v", time.Duration(s.now)).
			WithHint("set timers later than e.Now(), and do not answer every packet with another one")
	case float64(s.queue.len) > g.maxWork:
		return g.errorf("never ends: its packets or timers multiply, and %s are waiting", text.Thousands(s.queue.len)).
			WithHint("do not forward every duplicate or repeated part, or answer every packet with several others")
	case g.idleWork > g.maxWork+patience:
		return g.endlessError()
	}
	return nil
}

// awaitsRest reports whether the run goes on only until the protocol comes to rest.
func (g *guard) awaitsRest() bool {
	s := g.sim
	neverRests := s.members.on || s.active.endless || len(s.cfg.Writes) > 0
	return s.cfg.Until == 0 && !neverRests && !s.hasPendingInput()
}

// checkEnd returns an error if the run has reached the default time limit because the protocol never comes to rest.
// The sign of that is the second half of the run: nodes still acted in it, although it had no delivery and no fault.
func (g *guard) checkEnd(end trace.End) error {
	if end != trace.Expired || !g.awaitsRest() {
		return nil
	}

	halfTime := g.sim.now / 2
	if g.sim.lastDeliveryOrFault() < halfTime && g.lastStepAt > halfTime {
		return g.endlessError()
	}
	return nil
}

func (g *guard) endlessError() error {
	s := g.sim
	cause := "send packets or set timers"
	if s.active.count > 0 {
		cause = "are Active"
	}

	idle := time.Duration(s.now - s.lastDeliveryOrFault()).Round(time.Millisecond)
	return g.errorf("never ends: %v after the last delivery, its nodes still %s", idle, cause).
		WithHint("a protocol with heartbeats sets Setup.Interval, and one that is never done Setup.Endless\n" +
			`see "When a run ends" in go doc gossip/protocol, or limit the run with --until`)
}
