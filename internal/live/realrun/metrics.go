package realrun

import (
	"context"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/spread"
	"gossip/internal/sim"
)

// setSpread computes the metrics of the simulator from what the nodes report about the messages.
func (o *outcome) setSpread() {
	summaries := make([]observe.Summary, len(o.messages))
	var delays []time.Duration
	live := 0
	for i, m := range o.messages {
		summaries[i] = m.Summary
		live = max(live, m.Nodes)
		for _, d := range m.Deliveries {
			delays = append(delays, d.At())
		}
	}
	if live > 0 {
		o.SetCurve(sim.DelayCurve, sim.NewDelayCurve(delays, live*len(o.messages), time.Second))
	}

	tally := observe.Tally(summaries...)
	for name, value := range tally.Metrics(time.Second) {
		o.Set(name, value)
	}
	o.Set("accepted", float64(len(o.messages)))
	o.Hops = tally.Hops()
}

// setClassTimes sets the delivery times of urgent and of ordinary messages.
func (o *outcome) setClassTimes(isUrgent map[string]bool) {
	var times sim.ClassTimes
	for _, m := range o.messages {
		for _, d := range m.Deliveries {
			if d.Hop > 0 { // leaves out the origin
				times.Add(isUrgent[m.ID], d.At())
			}
		}
	}
	times.SetMetrics(&o.Result, time.Second)
}

// setChangedTexts sets the metrics of the texts that Byzantine nodes have changed.
func (o *outcome) setChangedTexts() {
	var counts sim.ChangedTexts
	for _, m := range o.messages {
		counts.Deliveries += m.Reached
		counts.Held += len(m.Changed)
		for _, node := range m.Live {
			if node.GotChanged && !node.IsByzantine {
				counts.Delivered++
			}
		}
	}
	counts.SetMetrics(&o.Result)
}

// setAudienceTraffic recomputes the metric "traffic" for the audience alone, that is, for the honest subscribers.
// Unlike setTraffic, it needs no counts from before the run: they are 0, as no relay is sent before the first message.
func (p *processes) setAudienceTraffic(ctx context.Context, o *outcome) error {
	statuses, err := p.audienceStatuses(ctx)
	relays := int64(0)
	for _, s := range statuses {
		relays += s.Traffic.RelaysSent
	}
	o.Set("traffic", spread.Traffic(relays, len(o.accepted), len(statuses)))
	return err
}

// countRejected sets the metric "rejected". The metric misses what a process had rejected before it crashed.
func (p *processes) countRejected(ctx context.Context, r *sim.Result) error {
	statuses, err := p.audienceStatuses(ctx)
	rejected := int64(0)
	for _, s := range statuses {
		if s.Counts != nil {
			rejected += s.Counts.Rejected
		}
	}
	r.Set("rejected", float64(rejected))
	return err
}

// audienceStatuses returns the status of each responding node that the metrics count.
func (p *processes) audienceStatuses(ctx context.Context) (statuses []wire.Status, _ error) {
	for _, c := range p.clients {
		id := c.Identity().Node
		if !p.isInAudience(id) || !p.IsAmong(id) {
			continue
		}

		status, err := request(ctx, id, c.Status)
		if err != nil {
			return nil, err
		}
		statuses = append(statuses, status)
	}
	return statuses, nil
}

// isInAudience reports whether a node is an honest subscriber. The metrics of messages count only such nodes.
func (p *processes) isInAudience(id int) bool {
	_, found := slices.BinarySearch(p.audience, id)
	return found
}

// sentTraffic returns what the responding nodes in Config.Among have sent.
func (p *processes) sentTraffic(ctx context.Context) (sum wire.Traffic, _ error) {
	for _, c := range p.clients {
		if !p.IsAmong(c.Identity().Node) {
			continue
		}
		s, err := request(ctx, c.Identity().Node, c.Status)
		if err != nil {
			return sum, err
		}

		sum.RelaysSent += s.Traffic.RelaysSent
		sum.ControlSent += s.Traffic.ControlSent
		sum.BytesSent += s.Traffic.BytesSent
		sum.ControlBytesSent += s.Traffic.ControlBytesSent
	}
	return sum, nil
}

// setTraffic sets the metrics of the traffic of n nodes, from their total counts before and after the run.
func (o *outcome) setTraffic(before, after wire.Traffic, n int) {
	relays := after.RelaysSent - before.RelaysSent
	control := after.ControlSent - before.ControlSent
	controlBytes := after.ControlBytesSent - before.ControlBytesSent

	o.Set("payload_messages", float64(relays))
	o.Set("control_messages", float64(control))
	o.Set("messages", float64(relays+control))
	o.Set("payload_bytes", float64(after.BytesSent-before.BytesSent-controlBytes))
	o.Set("control_bytes", float64(controlBytes))
	o.Set("traffic", spread.Traffic(relays, len(o.accepted), n))
}

// collectMeasurements sets the metrics that the protocol and the membership define for themselves.
func (p *processes) collectMeasurements(ctx context.Context, r *sim.Result) error {
	statuses, err := p.audienceStatuses(ctx)
	if err != nil {
		return err
	}

	r.SetMeasurements(p.Request, func(yield func(int, map[string]float64) bool) {
		for _, status := range statuses {
			if !yield(int(status.Node), status.Metrics) {
				return
			}
		}
	})
	return nil
}

func (p *processes) findsMedian() bool { return p.Protocol.Info().Statistic == gossip.Median }

// setRankError sets the metric "rank_error". The input of each node is its ID.
func (o *outcome) setRankError() {
	ids := make(sim.Ranks, len(o.estimates))
	for i := range ids {
		ids[i] = float64(i + 1)
	}

	var sum float64
	for _, estimate := range o.estimates {
		sum += ids.Offset(estimate)
	}
	o.Set("rank_error", sum/float64(len(ids)))
}
