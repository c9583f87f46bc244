package realrun

import (
	"context"
	"slices"
	"time"

	"gossip/internal/observe"
	"gossip/internal/sim"
	"gossip/internal/spread"
	"gossip/internal/wire"
)

// setSpread computes the metrics of the simulator from what the nodes report about the messages.
func (o *outcome) setSpread() {
	summaries := make([]observe.Summary, len(o.messages))
	for i, m := range o.messages {
		summaries[i] = m.Summary
	}
	tally := observe.Tally(summaries...)
	for name, value := range tally.Metrics(time.Second) {
		o.Set(name, value)
	}
	o.Set("accepted", float64(len(o.messages)))
	o.Hops = tally.Hops()
}

// setTraffic sets the metrics of what n nodes sent between two moments.
func (o *outcome) setTraffic(before, after wire.Traffic, n int) {
	relays, control := after.RelaysSent-before.RelaysSent, after.ControlSent-before.ControlSent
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
	var nodes []map[string]float64
	for _, c := range p.clients {
		status, err := request(ctx, c.Identity().Node, c.Status)
		if err != nil {
			return err
		}
		nodes = append(nodes, status.Metrics)
	}
	r.SetMeasurements(slices.Values(nodes))
	return nil
}
