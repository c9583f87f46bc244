package realrun

import (
	"context"
	"time"

	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
)

// crashToDetect returns the crash whose detection gossip compare measures: the last eighth of the nodes crash. It
// returns nil unless the membership has a full view, because only such a membership detects every crash.
func crashToDetect(cfg runspec.Config) fault.Timeline {
	n := cfg.Graph.Len()
	if !cfg.Protocol.Membership().FullView || !cfg.Protocol.Info().SpreadsMessages() || n < 2 {
		return nil
	}

	crashed := (n + 7) / 8 // an eighth, rounded up
	crash := fault.Change{Kind: fault.Down}
	for id := n - crashed + 1; id <= n; id++ {
		crash.Nodes = append(crash.Nodes, id)
	}
	return fault.Timeline{crash}
}

// measureDetection kills nodes, and waits until all other nodes declare them dead, or until the timeout.
func (p *processes) measureDetection(ctx context.Context, crash fault.Timeline, r *measure.Result) (err error) {
	if p.members, err = watchMembers(ctx, p.running); err != nil {
		return err
	}
	defer p.members.stop()

	p.members.addFault(record.Fault{Change: crash[0], SinceNS: time.Now().UnixNano()})
	if err := p.running.Kill(crash[0].Nodes); err != nil {
		return err
	}
	return p.awaitDetection(ctx, r)
}

// detectionTimeout returns how long a run waits for crashes to be detected, unless the user has set a limit. As in
// the simulator, the run waits for 100 periods of the membership, or longer if the failure detector may need more. The
// timeout never exceeds the simulator's default limit for a run.
func detectionTimeout(protocol *gossip.Protocol, nodes int) time.Duration {
	periods := max(runspec.ObservedPeriods, protocol.LongestDetection(nodes))
	timeoutNS := periods * float64(protocol.Period())
	return time.Duration(min(timeoutNS, float64(runspec.DefaultUntil)))
}

// awaitDetection sets the metrics of failure detection. With a full view, it first observes the membership if it is
// asked to, and waits until all responding nodes have declared the crashed nodes dead, or until the timeout. A run with
// a time limit waits until p.Until instead.
func (p *processes) awaitDetection(ctx context.Context, r *measure.Result) error {
	if p.lastsUntilLimit {
		wait.Sleep(ctx, p.Until-time.Since(p.members.start))
		p.expired = true
	} else if p.Protocol.Membership().FullView {
		if p.ObservesMembership && p.Until == 0 {
			wait.Sleep(ctx, p.ObservationTime())
		}
		if err := p.waitUntilAllKnow(ctx); err != nil {
			return err
		}
	}

	if err := p.members.setMetrics(r, p.Config); err != nil {
		return err
	}
	return ctx.Err()
}

// observeAfterEnd measures the messages when the run would end without observation, and the membership after it.
func (p *processes) observeAfterEnd(ctx context.Context, real *outcome) (err error) {
	if err := p.waitUntilAllKnow(ctx); err != nil {
		return err
	}
	if err := p.setCosts(ctx, real); err != nil {
		return err
	}

	if _, paused := outagesAfter(p.Faults); len(paused) == 0 { // tracing would resume a paused node
		if real.messages, err = p.traceAll(ctx, real.accepted); err != nil {
			return err
		}
	}
	return p.awaitDetection(ctx, &real.Result)
}

// waitUntilAllKnow waits until all responding nodes have declared the crashed nodes dead, or until the timeout. If the
// other faults have ended, it also waits until the pool has recovered from them.
func (p *processes) waitUntilAllKnow(ctx context.Context) error {
	var observers []int
	for _, c := range p.clients {
		observers = append(observers, c.Identity().Node)
	}
	if p.isPatient {
		p.timeout = max(p.timeout, detectionTimeout(p.Protocol, len(p.nodes)))
	}

	// poll overwrites p.expired. If a previous wait of this run has timed out, the run must still count as expired.
	hadExpired := p.expired
	_, canRecover := p.Faults.LastEnd()
	allKnow := func() (bool, error) {
		isRecovering := canRecover && p.members.isAnyLiveMemberAccused(p.Config)
		return p.members.allKnow(observers) && !isRecovering, nil
	}
	if err := p.poll(ctx, allKnow); err != nil {
		return err
	}
	if hadExpired {
		p.expired = true
	}
	return nil
}
