package realrun

import (
	"context"

	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/spread"
)

// This file computes metrics from the nodes' counters of sent packets. The nodes do not count their replies to clients,
// so asking them changes no count.

// resetTraffic leaves what the nodes have sent until now out of the metrics.
func (p *processes) resetTraffic(ctx context.Context) error {
	reports, err := p.askAll(ctx)
	p.uncounted = make(map[int]wire.Traffic)
	for _, n := range reports {
		p.uncounted[n.Node] = n.Traffic
	}
	return err
}

// sentBy returns the counters of what a node has sent since the start of the run.
func (p *processes) sentBy(n nodeReport) wire.Traffic {
	before := p.uncounted[n.Node]
	return wire.Traffic{
		RelaysSent:       n.Traffic.RelaysSent - before.RelaysSent,
		ControlSent:      n.Traffic.ControlSent - before.ControlSent,
		BytesSent:        n.Traffic.BytesSent - before.BytesSent,
		ControlBytesSent: n.Traffic.ControlBytesSent - before.ControlBytesSent,
		MemberBytesSent:  n.Traffic.MemberBytesSent - before.MemberBytesSent,
		Parts: wire.PartTraffic{
			Sent:       n.Traffic.Parts.Sent - before.Parts.Sent,
			SentCopies: n.Traffic.Parts.SentCopies - before.Parts.SentCopies,
		},
	}
}

// hasAllTraffic reports whether the reports have all that was sent. The counters of a crashed process are lost, and a
// paused process does not reply.
func (p *processes) hasAllTraffic(reports []nodeReport) bool {
	hasCrash := p.Faults.HasEffect(fault.StopsNodes)
	return !hasCrash && len(reports) == p.Graph.Len()
}

// setTraffic sets the totals of packets and bytes, and the value traffic for a number of messages.
func (p *processes) setTraffic(r *measure.Result, reports []nodeReport, messages int) {
	if !p.hasAllTraffic(reports) {
		return
	}

	var relays, control, bytes, controlBytes int64
	for _, n := range reports {
		if p.IsAmong(n.Node) {
			sent := p.sentBy(n)
			relays += sent.RelaysSent
			control += sent.ControlSent
			bytes += sent.BytesSent
			controlBytes += sent.ControlBytesSent
		}
	}
	r.Set("payload_messages", float64(relays))
	r.Set("control_messages", float64(control))
	r.Set("messages", float64(relays+control))
	r.Set("payload_bytes", float64(bytes-controlBytes))
	r.Set("control_bytes", float64(controlBytes))

	audience := p.ofAudience(reports)
	var copiesOfAudience float64
	for _, n := range audience {
		copiesOfAudience += p.sentBy(n).CopiesSent()
	}
	r.Set("traffic", spread.Traffic(copiesOfAudience, messages, len(audience)))
	r.SetNodeValue(p.Request, "traffic", p.valuesOf(audience, func(n nodeReport) (float64, bool) {
		return spread.Traffic(p.sentBy(n).CopiesSent(), messages, 1), messages > 0
	}))
}

// setSentBytes sets what the request needs of the value sent_bytes.
func (p *processes) setSentBytes(r *measure.Result, reports []nodeReport) {
	if !p.hasAllTraffic(reports) {
		return
	}

	r.SetNodeValue(p.Request, "sent_bytes", p.valuesOf(reports, func(n nodeReport) (float64, bool) {
		sent := p.sentBy(n)
		return float64(sent.BytesSent + sent.MemberBytesSent), true
	}))
}
