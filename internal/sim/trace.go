package sim

import (
	"time"

	"gossip/internal/base/version"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/topology"
)

// NewTraceHeader returns the header for the trace of a run. spec describes the graph of the run.
func NewTraceHeader(cfg runspec.Config, spec topology.Spec) trace.Header {
	h := trace.NewHeader(cfg.Graph, spec, cfg.Network)
	h.Seed = cfg.Seed
	h.Signed = cfg.Signed
	h.Compress = cfg.Compress
	h.Messages = len(cfg.Messages)
	h.Faults = len(cfg.Faults)
	if cfg.Faults.Newcomers() != nil {
		h.Format = trace.FormatWithJoins
	}
	h.Byzantine = cfg.Byzantine()
	h.Topic = cfg.Topic
	h.Subscribers = cfg.Subscribers

	h.Protocol = cfg.Protocol.Info().Name
	if cfg.Protocol.HasUsersCode() {
		h.Module = version.Module()
	}
	for _, s := range cfg.Protocol.Settings() {
		h.Params[s.Name] = s.Value
	}
	if cfg.Protocol.HasMembership() {
		h.Membership = cfg.Protocol.Membership().Name
	}

	h.Synchronous = cfg.Rounds.Synchronous
	h.ConnectionLimit = cfg.Rounds.ConnectionLimit
	h.Hunt = cfg.Rounds.Hunt
	if h.Synchronous {
		h.RoundNS = int64(cfg.Protocol.RoundLength())
	} else {
		h.Latency = cfg.Network.Latency.String()
	}
	return h
}

// NewHasher returns a Hasher for one run of cfg.
func NewHasher(cfg runspec.Config) *trace.Hasher {
	round := time.Duration(0)
	if cfg.Rounds.Synchronous {
		round = cfg.Protocol.RoundLength()
	}
	return trace.NewHasher(round)
}
