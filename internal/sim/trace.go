package sim

import (
	"time"

	"gossip/internal/base/version"
	"gossip/internal/model/trace"
	"gossip/topology"
)

// NewTraceHeader describes a run. The spec is that of its graph.
func NewTraceHeader(cfg Config, spec topology.Spec) trace.Header {
	h := trace.NewHeader(cfg.Graph, spec, cfg.Network)
	h.Seed, h.Protocol, h.Signed = cfg.Seed, cfg.Protocol.Info().Name, cfg.Signed
	h.Compress = cfg.Compress
	if cfg.Protocol.Info().IsAdded {
		h.Module = version.Module()
	}
	h.Synchronous, h.ConnectionLimit = cfg.Rounds.Synchronous, cfg.Rounds.ConnectionLimit
	h.Hunt, h.Messages, h.Faults = cfg.Rounds.Hunt, len(cfg.Messages), len(cfg.Faults)
	h.Byzantine, h.Topic, h.Subscribers = cfg.Byzantine(), cfg.Topic, cfg.Subscribers
	for _, s := range cfg.Protocol.Settings() {
		h.Params[s.Name] = s.Value
	}
	if cfg.Protocol.HasMembership() {
		h.Membership = cfg.Protocol.Membership().Name
	}
	if h.Synchronous {
		h.RoundNS = int64(RoundLength(cfg.Protocol))
	} else {
		h.Latency = cfg.Network.Latency.String()
	}
	return h
}

// NewHasher returns a Hasher for one run of cfg.
func NewHasher(cfg Config) *trace.Hasher {
	round := time.Duration(0)
	if cfg.Rounds.Synchronous {
		round = RoundLength(cfg.Protocol)
	}
	return trace.NewHasher(round)
}
