package diagnosis

import (
	"time"

	"gossip/internal/files/agentlog"
)

// timing is how a product configures memberlist by default.
type timing struct {
	interval   time.Duration // the time between two probes of an agent
	preset     string        // the closest preset of the simulator
	latency    string        // the latency that a draft assumes
	hasOnlyTCP bool          // the product sends all packets over TCP, which the preset does not model
}

func timingOf(p *agentlog.Pool) timing {
	switch {
	case p.Name == agentlog.WAN:
		return timing{interval: 5 * time.Second, preset: "consul-wan", latency: "30ms"}
	case p.Product == agentlog.Nomad:
		return timing{interval: 5 * time.Second, preset: "consul-wan", latency: "1ms"}
	case p.Product == agentlog.Dskit:
		return timing{interval: 5 * time.Second, preset: "loki", latency: "1ms", hasOnlyTCP: true}
	}
	return timing{interval: time.Second, preset: "consul-lan", latency: "1ms"}
}

// intervals returns the length of so many probe intervals.
func (t timing) intervals(count int) time.Duration { return time.Duration(count) * t.interval }
