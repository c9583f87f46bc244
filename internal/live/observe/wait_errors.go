package observe

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// unattainableError is the error for a goal that became unattainable before the timeout.
func (w *Waiter) unattainableError(s *Spread, reason string, advice problem.Advice) error {
	return problem.Newf(problem.Missed, "reached only %d of %s (%s), but the goal was %v: %s",
		s.Reached, text.Amount(s.Nodes, s.noun()), text.Percent(s.Reached, s.Nodes), &w.Coverage, reason).
		WithAdvice(advice)
}

// timeoutError is the error when too few nodes were reached in time.
func (w *Waiter) timeoutError(ctx context.Context, s *Spread, t *tally, wanted wire.AwaitRequest) error {
	slices.Sort(t.lacking)
	lack := "lack"
	if len(t.lacking) == 1 {
		lack = "lacks"
	}

	what := "the message"
	if wanted.Messages > 0 {
		what = "some of the messages"
	}

	within := w.Timeout.String()
	if w.awaitsTimers {
		within += " after the protocol's timers"
	}

	return problem.Newf(problem.Missed, "reached only %d of %s (%s) within %s, but the goal was %v: %s %s %s",
		s.Reached, text.Amount(s.Nodes, s.noun()), text.Percent(s.Reached, s.Nodes),
		within, &w.Coverage, text.Nodes(t.lacking), lack, what).
		WithAdvice(w.timeoutAdvice(ctx, t, wanted))
}

// timeoutAdvice names the most likely reason why a wait has timed out.
func (w *Waiter) timeoutAdvice(ctx context.Context, t *tally, wanted wire.AwaitRequest) problem.Advice {
	rec := w.network.Record()
	var ofPaths problem.Advice
	if p, ok := w.findPaths(ctx); ok { // faults, links and subscriptions may have changed during the wait
		rec = p.rec
		ofPaths = p.explainLack(t, wanted.Origin)
	}

	if ofFaults := faultsAdvice(rec.Faults, record.Fault.Blocks); !ofFaults.IsEmpty() {
		return ofFaults
	}
	if !ofPaths.IsEmpty() {
		return ofPaths
	}
	if hint := cmp.Or(w.topicHint(rec, wanted.Origin), w.pendingHint(ctx, rec.ProtocolInfo())); hint != "" {
		return problem.Advice{Hint: hint}
	}
	return missedAdvice(rec.ProtocolInfo(), wanted.Messages > 0)
}

// explainLack says which of the nodes that lack a message can no longer get it, and why. It is empty if all can.
func (p paths) explainLack(t *tally, origin int) (advice problem.Advice) {
	holders := slices.DeleteFunc(append([]int{origin}, t.reached...), p.isDead)
	if cutOff := p.cutOff(holders, t.lacking); len(cutOff) > 0 {
		advice = p.advice(cutOff, origin)
		advice.Hint = strings.TrimSpace(noPathText(cutOff, origin) + "\n" + advice.Hint)
	}
	return advice
}

// faultsAdvice offers to clear each fault for which isCause is true. It is empty if there are none.
func faultsAdvice(faults []record.Fault, isCause func(record.Fault) bool) (advice problem.Advice) {
	for _, f := range faults {
		if isCause(f) {
			heal := problem.NewCommand("the fault "+f.Quoted()+" is active; to clear it", "heal", f.Name)
			advice.Commands = append(advice.Commands, heal)
		}
	}
	return advice
}

// pendingHint says that the user's timeout was too short for the timers of the protocol. It returns "" if no node has
// messages pending.
func (w *Waiter) pendingHint(ctx context.Context, protocol gossip.ProtocolInfo) string {
	if !protocol.Waits || w.awaitsTimers {
		return ""
	}

	network, err := w.network.Reload() // Network.Nodes modifies its receiver
	if err != nil {
		return ""
	}
	nodes, err := network.Nodes(ctx)
	if err != nil || !slices.ContainsFunc(nodes, isPending) {
		return ""
	}
	return fmt.Sprintf("nodes still wait for a timer of protocol %s before they pass messages on; "+
		"omit --timeout to wait for these timers", protocol.Name)
}

// missedAdvice says what happens to messages that did not reach enough nodes in time. several is true if the wait was
// for a number of messages, and false if it was for one particular message.
func missedAdvice(protocol gossip.ProtocolInfo, several bool) problem.Advice {
	what := "the message"
	advice := problem.Offer("to see how far it has spread", "trace")
	if several {
		what = "the messages"
		advice = problem.Offer("to see how many each node has", "list-nodes")
	}

	advice.Hint = what + " may still be spreading, so try a longer --timeout"
	if protocol.Name != "" && !protocol.Reliable {
		advice.Hint = fmt.Sprintf("protocol %s does not guarantee delivery, so %s may have died out",
			protocol.Name, what)
	}
	return advice
}
