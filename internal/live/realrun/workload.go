package realrun

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
)

// disseminate publishes the messages, applies the faults, and waits until the network is quiet.
func (p *processes) disseminate(ctx context.Context) (real outcome, err error) {
	if err := p.waitQuiet(ctx, 0); err != nil { // at the start, the nodes reconcile over new links
		return real, err
	}
	if err := p.resetTraffic(ctx); err != nil {
		return real, err
	}

	if p.measuresDetection && p.Protocol.HasMembership() {
		if p.members, err = watchMembers(ctx, p.running); err != nil {
			return real, err
		}
		defer p.members.stop()
	}

	if real.accepted, err = p.publishAll(ctx); err != nil {
		return real, err
	}
	elapsed := time.Since(p.start)
	hasTimeLeft := elapsed < p.Until
	if hasTimeLeft { // as in the simulator, the limit counts from the start of the run
		p.timeout -= elapsed
	}
	p.lastsUntilLimit = p.Until > 0 && (hasTimeLeft || len(p.Messages) == 0)

	if len(p.Faults) > 0 { // the faults may have ended or restarted nodes
		if err := p.connect(ctx); err != nil {
			return real, err
		}
	}
	if err := p.waitQuiet(ctx, len(real.accepted)); err != nil {
		return real, err
	}
	if p.RunsIdle() && !p.Protocol.HasMembership() { // with a membership, awaitDetection waits for the limit
		if err := p.waitWhileNodesAct(ctx); err != nil {
			return real, err
		}
	}

	if p.members != nil && p.ObservesAfterEnd() {
		err = p.observeAfterEnd(ctx, &real)
		return real, err
	}
	if p.members != nil {
		if err := p.awaitDetection(ctx, &real.Result); err != nil {
			return real, err
		}
	}

	err = p.setCosts(ctx, &real)
	return real, err
}

// setCosts sets the metrics of the packets that the nodes have sent.
func (p *processes) setCosts(ctx context.Context, real *outcome) error {
	reports, err := p.finalCounters(ctx)
	sent := p.sentByAllProcesses(reports)
	p.setTraffic(&real.Result, sent, len(real.accepted))
	p.setSentBytes(&real.Result, sent)
	return err
}

// finalCounters returns the reports whose counters are the cost of the run. If the run has waited only to be sure that
// the network is quiet, the idle cycles of that wait do not count.
func (p *processes) finalCounters(ctx context.Context) ([]nodeReport, error) {
	if p.expired || p.RunsIdle() || p.Protocol.HasMembership() {
		return p.askAll(ctx)
	}
	return p.whenQuiet, nil
}

// waitWhileNodesAct waits until the time limit of the run, or until no node has a timer. Without timers, a quiet
// network stays quiet, and the simulator ends the run too.
func (p *processes) waitWhileNodesAct(ctx context.Context) error {
	const interval = 250 * time.Millisecond
	end := p.faultsBegan.Add(p.Until)
	for {
		hasTimers, err := p.hasTimers(ctx)
		if err != nil || !hasTimers {
			return err
		}

		wait.Sleep(ctx, min(interval, time.Until(end)))
		if !time.Now().Before(end) {
			p.expired = true
			return nil
		}
	}
}

// hasTimers reports whether the protocol has set a timer at any node.
func (p *processes) hasTimers(ctx context.Context) (bool, error) {
	for _, c := range p.clients {
		s, err := request(ctx, c.Identity().Node, c.Status)
		if err != nil {
			return false, err
		}
		if s.Timers > 0 {
			return true, nil
		}
	}
	return false, nil
}

// publishAll publishes all messages and applies the faults, each at its time. Faults at time 0 are in force before
// the first message. It returns the replies for the messages that their origins accepted.
func (p *processes) publishAll(ctx context.Context) ([]wire.PostReply, error) {
	p.faultsBegan = time.Now()
	var working sync.WaitGroup
	var faultsErr error
	applied := make(chan record.Fault, 2*len(p.Faults)) // room for the beginning and the end of each fault
	working.Go(func() {
		defer close(applied)
		onDue := func(c fault.Change) { p.archiveBefore(ctx, c) }
		faultsErr = p.running.RunFaultsWithNotice(ctx, p.Faults, onDue, func(f record.Fault) {
			if f.At == 0 && !f.Over {
				p.faultsBegan = time.Now()
			}
			p.members.addFault(f)
			applied <- f
		})
	})
	// Wait until the faults at time 0 are in force.
	for _, c := range p.Faults {
		if c.At == 0 {
			<-applied
		}
	}

	accepted := make([]wire.PostReply, len(p.Messages))
	errs := make([]error, len(p.Messages))
	p.startClock(ctx, time.Now()) // as in RunFaults, time begins when the faults at time 0 are in force
	for i, m := range p.Messages {
		due := p.start.Add(m.At)
		wait.Sleep(ctx, time.Until(due))
		working.Go(func() { // a paused origin must not delay the later messages
			accepted[i], errs[i] = p.publish(ctx, i)
			if len(p.Faults) > 0 && ctx.Err() == nil {
				errs[i] = nil // a fault may have crashed the origin, which is no error of the run
			}
		})

		if p.isComparison && i+1 < len(p.Messages) { // let each message spread before the next one
			working.Wait()
			if errs[i] == nil {
				errs[i] = p.waitQuiet(ctx, i+1)
			}
			if errs[i] != nil {
				break
			}
		}
	}
	working.Wait()

	p.indexOf = make(map[string]int)
	for i, reply := range accepted {
		p.indexOf[reply.ID] = i
	}
	// A message that its origin did not accept has an empty reply.
	accepted = slices.DeleteFunc(accepted, func(reply wire.PostReply) bool { return reply.ID == "" })
	firstErr := cmp.Or(errs...) // the later messages usually fail for the same reason
	return accepted, cmp.Or(faultsErr, p.archive.err, firstErr)
}

// publish publishes the message with the given index at its origin.
func (p *processes) publish(ctx context.Context, index int) (wire.PostReply, error) {
	m := p.Messages[index]
	post := wire.PostRequest{
		Text:     cmp.Or(m.Text, "m"+strconv.Itoa(index+1)),
		Relays:   max(int(m.Relays), 1),
		Topic:    p.Topic,
		IsUrgent: m.IsUrgent && !p.NoPriority,
	}

	accepted, err := request(ctx, m.Origin, func(ctx context.Context) (wire.PostReply, error) {
		c, err := p.dial(ctx, m.Origin)
		if err != nil {
			return wire.PostReply{}, err
		}
		defer c.Close()
		return c.Post(ctx, post)
	})
	if err != nil {
		return wire.PostReply{}, fmt.Errorf("submit message %d: %w", index+1, err)
	}

	p.archive.addAccepted(accepted)
	return accepted, nil
}
