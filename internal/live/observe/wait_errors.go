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
func (w *Waiter) unattainableError(s *Spread, reason, hint string) error {
	return &problem.Error{
		Kind: problem.Missed,
		Text: fmt.Sprintf("reached only %d of %s (%s), but the goal was %v: %s",
			s.Reached, text.Amount(s.Nodes, s.noun()), text.Percent(s.Reached, s.Nodes), &w.Coverage, reason),
		Hint: hint,
	}
}

// timeoutError is the error when too few nodes were reached in time.
func (w *Waiter) timeoutError(ctx context.Context, s *Spread, t *tally, wanted wire.AwaitRequest) error {
	slices.Sort(t.lacking)
	lack := "lack"
	if len(t.lacking) == 1 {
		lack = "lacks"
	}

	several := wanted.Messages > 0
	what := "the message"
	if several {
		what = "some of the messages"
	}

	within := w.Timeout.String()
	if w.awaitsTimers {
		within += " after the protocol's timers"
	}

	rec := w.network.Record()
	pathHint := ""
	if p, ok := w.findPaths(ctx); ok { // faults, links and subscriptions may have changed during the wait
		rec = p.rec
		pathHint = p.explainLack(t, wanted.Origin)
	}
	hint := cmp.Or(
		faultsHint(rec.Faults, record.Fault.Blocks),
		pathHint,
		w.topicHint(rec, wanted.Origin),
		w.pendingHint(ctx, rec.ProtocolInfo()),
		missedHint(rec.ProtocolInfo(), several),
	)

	return &problem.Error{
		Kind: problem.Missed,
		Text: fmt.Sprintf("reached only %d of %s (%s) within %s, but the goal was %v: %s %s %s",
			s.Reached, text.Amount(s.Nodes, s.noun()), text.Percent(s.Reached, s.Nodes),
			within, &w.Coverage, text.Nodes(t.lacking), lack, what),
		Hint: hint,
	}
}

// explainLack says which of the nodes that lack a message can no longer get it, and why. It returns "" if all can.
func (p paths) explainLack(t *tally, origin int) string {
	holders := slices.DeleteFunc(append([]int{origin}, t.reached...), p.isDead)
	if cutOff := p.cutOff(holders, t.lacking); len(cutOff) > 0 {
		return noPathText(cutOff, origin) + "\n" + p.hint(cutOff, origin)
	}
	return ""
}

// faultsHint names the faults for which isCause is true, one per line. It returns "" if there are none.
func faultsHint(faults []record.Fault, isCause func(record.Fault) bool) string {
	var lines []string
	for _, f := range faults {
		if isCause(f) {
			lines = append(lines, fmt.Sprintf("the fault %s is active; gossip heal %s clears it", f.Quoted(), f.Name))
		}
	}
	return strings.Join(lines, "\n")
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

// missedHint says what happens to messages that did not reach enough nodes in time. several is true if the wait was for
// a number of messages, and false if it was for one particular message.
func missedHint(protocol gossip.ProtocolInfo, several bool) string {
	mayDieOut := protocol.Name != "" && !protocol.Reliable
	switch {
	case mayDieOut && several:
		return fmt.Sprintf("protocol %s does not guarantee delivery, so messages may have died out; "+
			"gossip list-nodes shows how many each node has", protocol.Name)
	case mayDieOut:
		return fmt.Sprintf("protocol %s does not guarantee delivery, so the message may have died out; "+
			"gossip trace shows how far it spread", protocol.Name)
	case several:
		return "the messages may still be spreading, so try a longer --timeout; " +
			"gossip list-nodes shows how many each node has"
	}
	return "the message may still be spreading, so try a longer --timeout; gossip trace shows its progress"
}
