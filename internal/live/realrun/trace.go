package realrun

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/fault"
)

// traceAll returns how the messages have spread until now.
//
// A paused node is live and keeps its messages, but it cannot report them. So traceAll resumes such nodes. The messages
// can then spread further, so it leaves out all arrivals after the time of the call.
func (p *processes) traceAll(ctx context.Context, accepted []wire.PostReply) ([]observe.Traced, error) {
	end := time.Now()
	resumed, err := p.resumePaused(ctx)
	if err != nil {
		return nil, err
	}

	// The summaries leave out the nodes that were Byzantine at any time, and the nodes outside Config.Among. Both
	// groups are passed to CountHonest as if they were Byzantine.
	uncounted := p.Byzantine()
	for _, node := range p.nodes {
		if !p.IsAmong(node.ID) {
			uncounted = append(uncounted, node.ID)
		}
	}

	var messages []observe.Traced
	for _, reply := range accepted {
		message, err := observe.Trace(ctx, p.running, reply.ID)
		if problem.KindOf(err) == problem.NoSuchNode && len(p.Faults) > 0 { // no node has the message
			message, err = p.traceOfLost(ctx, reply)
		}
		if err != nil {
			return nil, err
		}

		failed := slices.Concat(message.Dead, message.Unanswered)
		if len(failed) > 0 && len(p.Faults) == 0 {
			return nil, fmt.Errorf("%s exited or stopped responding", text.Nodes(failed))
		}

		if resumed {
			dropArrivalsAfter(&message, end)
		}
		message.CountHonest(uncounted)
		messages = append(messages, message)
	}
	return messages, nil
}

// resumePaused ends the pauses that are still in force, and reports whether there were any.
func (p *processes) resumePaused(ctx context.Context) (resumed bool, err error) {
	var pauses []string
	for _, f := range p.running.Record().Faults {
		if f.Kind == fault.Pause {
			pauses = append(pauses, f.Name)
		}
	}
	if len(pauses) == 0 {
		return false, nil
	}

	if _, err := p.running.Heal(ctx, pauses...); err != nil {
		return false, fmt.Errorf("resume the paused nodes: %w", err)
	}
	return true, nil
}

// traceOfLost returns the trace of a message whose holders have all crashed.
func (p *processes) traceOfLost(ctx context.Context, accepted wire.PostReply) (observe.Traced, error) {
	messageText, acceptedNS, err := gossip.ParseID(accepted.ID)
	if err != nil {
		return observe.Traced{}, fmt.Errorf("invalid reply from node %d: %w", accepted.Node, err)
	}

	var live []observe.Node
	for _, node := range p.nodes {
		if !p.running.Alive(node.ID) {
			continue
		}

		lacking := observe.Node{ID: node.ID, IsOutsider: !p.Subscribes(node.ID)}
		if p.Protocol.Info().SendsParts() {
			lacking.UnusedParts, err = observe.UnusedParts(ctx, p.running, node.ID, accepted.ID)
			if err != nil {
				return observe.Traced{}, fmt.Errorf("ask node %d for its parts: %w", node.ID, err)
			}
		}
		live = append(live, lacking)
	}
	return observe.Traced{
		ID:         accepted.ID,
		Text:       messageText,
		AcceptedNS: acceptedNS,
		Live:       live,
		Summary:    observe.Summarize(accepted.Node, live),
	}, nil
}

// dropArrivalsAfter reduces a trace to what had happened by the given time.
func dropArrivalsAfter(message *observe.Traced, end time.Time) {
	limit := time.Duration(end.UnixNano() - message.AcceptedNS)
	isLate := func(a observe.Arrival) bool { return a.At > limit }

	for i := range message.Live {
		node := &message.Live[i]
		hadDelivery := len(node.Arrivals) > 0
		node.Arrivals = slices.DeleteFunc(node.Arrivals, isLate)
		if len(node.Arrivals) == 0 { // the node did not have the message yet
			node.HoldsChanged, node.GotChanged = false, false
			node.WithoutPath = 0 // it counts duplicates, which came even later than the delivery
			if hadDelivery {     // most of its parts came after the end too
				node.UnusedParts = 0
			}
		}
	}
	message.Summary = observe.Summarize(message.Origin, message.Live)
}
