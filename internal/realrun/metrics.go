package realrun

import (
	"strconv"
	"time"

	"gossip/internal/wire"
)

// setSpread computes the metrics of the simulator from what the nodes report about the messages.
func (o *outcome) setSpread() {
	sums := make(map[string]float64)
	having := make(map[string]int) // messages that have a metric
	add := func(name string, value float64) {
		sums[name] += value
		having[name]++
	}
	copies, byPeer, reached, hops := 0, 0, 0, 0
	for _, m := range o.messages {
		add("coverage", m.Coverage)
		add("residue", 1-m.Coverage)
		for _, milestone := range m.Milestones {
			add("t_"+strconv.Itoa(milestone.Percent), milestone.At().Seconds())
		}
		if m.Reached > 0 {
			add("t_last", m.Deliveries[m.Reached-1].At().Seconds())
		}
		var delays time.Duration
		relayed := 0
		for _, d := range m.Deliveries {
			if d.Hop > 0 {
				relayed++
				delays += d.At()
			}
		}
		add("t_avg", delays.Seconds()/float64(relayed)) // NaN if none was relayed: Set ignores that
		for hop, nodes := range m.Hops {
			if hop == len(o.Hops) {
				o.Hops = append(o.Hops, 0)
			}
			o.Hops[hop] += nodes
			hops += hop * nodes
		}
		copies, byPeer, reached = copies+m.Relays, byPeer+relayed, reached+m.Reached
	}
	messages := len(o.messages)
	for name, n := range having {
		if n == messages {
			o.Set(name, sums[name]/float64(n))
		}
	}
	o.Set("accepted", float64(messages))
	if reached > 0 {
		o.Set("ldh", float64(len(o.Hops)-1))
		o.Set("mean_hop", float64(hops)/float64(reached))
		o.Set("duplicates", float64(copies-byPeer)/float64(messages*o.messages[0].Nodes))
	}
	o.Set("rmr", float64(copies)/float64(byPeer)-1)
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
	o.Set("traffic", float64(relays)/float64(len(o.messages)*n))
}
