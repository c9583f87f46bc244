package scenario

import (
	"gossip/internal/model/netmodel"
	"gossip/internal/model/settings"
)

// ReplacesLatency reports whether the preset's Latency takes the place of the default latency. valueOf returns the
// value of a flag, or "" if it is not given. The default stays with the flags that contradict a latency for each link,
// or that need a random one.
func (p Preset) ReplacesLatency(valueOf func(flag string) string) bool {
	return p.Latency != "" && !choosesLatency(valueOf) && needsDefaultLatency(valueOf) == ""
}

// choosesLatency reports whether the flags themselves say how long packets take.
func choosesLatency(valueOf func(flag string) string) bool {
	hasMatrix := valueOf(netmodel.LatencyMatrixFlag) != "" || valueOf(netmodel.RTTMatrixFlag) != ""
	return hasMatrix || valueOf("latency") != "" || valueOf("synchronous") == "true"
}

// needsDefaultLatency returns the name of a flag that builds on the default latency, or "".
func needsDefaultLatency(valueOf func(flag string) string) string {
	switch {
	case valueOf("latency-between") != "":
		return "latency-between"
	case valueOf("latency-jitter") != "": // it makes the latencies between the cities random
		return ""
	case valueOf("latency-per") != "":
		return "latency-per"
	case valueOf("datagrams") == "true":
		return "datagrams"
	}
	return ""
}

// usePresetLatency replaces the default latency of simulate and run. The flag then counts as the user's, so that
// results, shards and URLs record it. A shard without it has run with the default.
func (s *Scenario) usePresetLatency() error {
	valueOf := func(flag string) string {
		if !s.IsGiven(flag) {
			return ""
		}
		return s.Text(flag)
	}
	if s.Preset.Latency == "" || !s.Command.Has(settings.Sweeps) || s.merging || choosesLatency(valueOf) {
		return nil
	}

	if flag := needsDefaultLatency(valueOf); flag != "" {
		s.Preset.note("with --%s, the latency is %s instead of %s", flag, s.Text("latency"), s.Preset.Latency)
		return nil
	}
	return s.FlagSet.Set("latency", s.Preset.Latency)
}
