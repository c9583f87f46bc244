package ui

import (
	"fmt"
	"math"
	"net/http"
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// replay is the recording of some messages of a running network.
type replay struct {
	recording.Recording
	Traces []traceSummary `json:"traces"` // one for each of Recording.Messages
}

// traceSummary has the figures that gossip trace prints for a message.
type traceSummary struct {
	messageKey
	Text string     `json:"text"` // see shownText
	Rows [][]string `json:"rows"` // a label and a value in each
}

// newReplay returns the replay of messages that have the same topic, in the network as it was for them. See addTraced
// for notBeforeNS.
func newReplay(now presentNetwork, messages []observe.Traced, notBeforeNS int64) replay {
	rec := now.record
	startNS := max(notBeforeNS, entryNS(messages))
	past := now.during(period{startNS, lastArrivalNS(messages)}, witnessesOf(messages))
	for i := range messages {
		m := &messages[i]
		m.Live = slices.DeleteFunc(m.Live, func(node observe.Node) bool { return !past.counts(node.ID) })
		m.CountHonest(past.record.Byzantine())
	}

	r := replay{Recording: past.recording()}
	setTopic(&r.Recording, messages[0].Topic, rec)
	addTraced(&r.Recording, messages, startNS, latencyFor(past.record, messages, startNS))
	if len(r.Removed) > 0 {
		r.AddNotes("a dashed node reports no copies, so the figures leave it out, and its times are estimates")
		r.AddNotes("a copy to a dashed node is drawn as a duplicate, unless it is on the path of another first copy")
	}

	for _, m := range messages { // addTraced has sorted them
		_, timeNS, _ := gossip.ParseID(m.ID) // the ID is from a node, and so is valid
		r.Traces = append(r.Traces, traceSummary{
			messageKey: messageKey{m.Origin, timeNS},
			Text:       shownText(m.Text),
			Rows:       m.BriefTable(textPage(rec)).Rows(),
		})
	}
	return r
}

// latencyFor returns the argument of addTraced for a replay that starts at a time, in Unix ns.
func latencyFor(past record.Network, messages []observe.Traced, startNS int64) time.Duration {
	isCatchUp := slices.ContainsFunc(messages, func(m observe.Traced) bool { return m.AcceptedNS < startNS })
	if isCatchUp || past.DelaysCopies() {
		return past.LongestLatency()
	}
	return forwardsAtOnce
}

// witnessesOf returns the nodes that have taken part in spreading some messages.
func witnessesOf(messages []observe.Traced) (w witnesses) {
	for _, m := range messages {
		w.onPaths = append(w.onPaths, m.NodesOnPaths()...)
		for _, node := range m.Live {
			if len(node.Arrivals) > 0 {
				w.reporting = append(w.reporting, node.ID)
			}
		}
	}
	return w
}

// entryNS returns a time just before the first of some messages entered the network, in Unix ns.
func entryNS(messages []observe.Traced) int64 {
	first := int64(math.MaxInt64)
	for _, m := range messages {
		first = min(first, m.EntryNS())
	}
	return first
}

// lastArrivalNS returns when the last copy of some messages arrived, in Unix ns.
func lastArrivalNS(messages []observe.Traced) (last int64) {
	for _, m := range messages {
		for _, node := range m.Live {
			for _, a := range node.Arrivals {
				last = max(last, m.AcceptedNS+int64(a.At))
			}
		}
	}
	return last
}

// traceMessage replies with the replay of a message from a list. The replay has only the first spread of the message.
func (o Options) traceMessage(r *http.Request, history *faultHistory) (replay, error) {
	var source messageSource
	if err := readRequest(r, &source, `"origin", "time_ns" and "holder"`); err != nil {
		return replay{}, err
	}

	network, nodes, err := o.surveyNetwork(r.Context())
	if err != nil {
		return replay{}, problem.AsUsage(err)
	}

	key := gossip.Key{Origin: gossip.NodeID(source.Origin), Time: source.TimeNS}
	message, isHeld, err := observe.TraceKey(r.Context(), network, source.Holder, key)
	if err != nil {
		return replay{}, problem.AsUsage(err)
	}
	if !isHeld {
		return replay{}, problem.Usagef("node %d no longer holds the message", source.Holder).
			WithHint("choose a message from the current list")
	}

	traced, err := observe.Trace(r.Context(), network, message.ID)
	if err != nil {
		return replay{}, problem.AsUsage(err)
	}

	rec := network.RecordWith(nodes)
	traced.MarkLateStarts(rec, nodes)
	knowsFirstCopy := func(node observe.Node) bool { return len(node.Arrivals) > 0 && !node.HasRefetched }
	if !slices.ContainsFunc(traced.Live, knowsFirstCopy) {
		return replay{}, problem.Usagef("no node knows any more how the message spread: its holders have restarted").
			WithHint("send a new message")
	}

	catchUp, late := traced.DropCatchUp(rec, nodes)

	shown := newReplay(presentNetwork{rec, nodes, history}, []observe.Traced{traced}, 0)
	isDashed := func(id int) bool { return slices.Contains(shown.Removed, slices.Index(shown.IDs, id)) }
	late = slices.DeleteFunc(late, isDashed) // the earlier process of such a node may have had the message in time
	if len(late) > 0 {
		who := fmt.Sprintf("%s (from +%s)", textPage(rec).NodeList(late), text.ShortTime(catchUp))
		row := []string{"Caught up later", who}
		shown.Traces[0].Rows = slices.Insert(shown.Traces[0].Rows, 1, row) // after the coverage
		shown.AddNotes("the replay and its figures end before the catch-up, which gossip trace includes")
	}

	isLeftOut := func(id int) bool {
		return isDashed(id) || slices.Contains(late, id) || !slices.Contains(shown.IDs, id)
	}
	if counted := slices.DeleteFunc(traced.StartedLater, isLeftOut); len(counted) > 0 {
		shown.AddNotes(observe.LateStartNote(counted).Text)
	}
	return shown, nil
}
