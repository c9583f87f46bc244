package diagnosis

import (
	"time"

	"gossip/internal/files/agentlog"
)

// timing is how a product configures memberlist by default, and how its users can change that.
type timing struct {
	interval    time.Duration // the time between two probes of an agent
	preset      string        // the closest preset of the simulator
	presetParam string        // the NAME=VALUE in which the product differs from the preset; may be empty
	latency     string        // the latency that a draft assumes
	hasOnlyTCP  bool          // the product sends all packets over TCP, which the preset does not model
	howToTune   string        // the sentences that follow a draft
}

// The values of timing.howToTune. Only products that have the settings of gossip advise are sent to it.
const (
	tuneWithAdvise = "gossip advise takes the same flags."
	tuneLibrary    = "If you can change the program's memberlist.Config, gossip advise takes the same flags. It " +
		"prints Consul's names for the fields, such as probe_interval for ProbeInterval."
	tuneNothing = " has no settings for failure detection, so only removing the cause helps."
	tuneNomad   = string(agentlog.Nomad) + tuneNothing
	tuneSwarm   = string(agentlog.Swarm) + tuneNothing
	tuneAlloy   = string(agentlog.Alloy) + tuneNothing
	tuneSerf    = "Serf's agent has only one setting for failure detection: -profile=wan makes it slower and more " +
		"tolerant. To try it, use --preset consul-wan --param gossip_nodes=4."
	tuneAlertmanager = "Alertmanager has --cluster.probe-interval and --cluster.probe-timeout, but no flags for " +
		"suspicions or retransmissions. To try a value, add --param probe_interval=2s."
)

func timingOf(p *agentlog.Pool) timing {
	const slow = 5 * time.Second
	switch {
	case p.Name == agentlog.WAN:
		return timing{interval: slow, preset: "consul-wan", latency: "30ms", howToTune: tuneWithAdvise}
	case p.Product == agentlog.Nomad:
		return timing{
			interval: slow, preset: "consul-wan", presetParam: "gossip_nodes=4", latency: "1ms", howToTune: tuneNomad,
		}
	case p.Product == agentlog.Dskit:
		return timing{interval: slow, preset: "loki", latency: "1ms", hasOnlyTCP: true, howToTune: tuneWithAdvise}
	}

	lan := timing{interval: time.Second, preset: "consul-lan", latency: "1ms"}
	switch p.Product {
	case agentlog.Consul:
		lan.howToTune = tuneWithAdvise
	case agentlog.Serf:
		lan.howToTune = tuneSerf
	case agentlog.Swarm:
		lan.howToTune = tuneSwarm
	case agentlog.Alertmanager:
		lan.howToTune = tuneAlertmanager
	case agentlog.Alloy:
		lan.hasOnlyTCP = true
		lan.howToTune = tuneAlloy
	default:
		lan.howToTune = tuneLibrary
	}
	return lan
}

// intervals returns the length of so many probe intervals.
func (t timing) intervals(count int) time.Duration { return time.Duration(count) * t.interval }
