package gossip

import (
	"slices"

	"gossip/internal/core/param"
	"gossip/protocol"
)

// ProtocolInfo is the row of a protocol in package catalog. Package declare makes it.
type ProtocolInfo struct {
	protocol.Protocol // its Prepare is always set
	Extension

	// These are the Params, Kinds and Metrics of the declaration, in the form that memberships have too.
	Params  []param.Param
	Packets []*PacketKind
	Metrics []Metric

	IsAdded bool // it is a user's protocol, so drivers look for its mistakes
}

// IsBestEffort reports whether the nodes spread messages, and may miss some nodes.
func (info ProtocolInfo) IsBestEffort() bool { return info.SpreadsMessages() && !info.Reliable }

// Aggregates reports whether the goal is Aggregation.
func (info ProtocolInfo) Aggregates() bool { return info.Goal == Aggregation }

// Learns reports whether the goal is Learning.
func (info ProtocolInfo) Learns() bool { return info.Goal == Learning }

// SpreadsMessages reports whether the nodes spread messages, instead of computing something.
func (info ProtocolInfo) SpreadsMessages() bool { return info.Goal == Spreading }

// RepairsLoss reports whether the protocol recovers messages that are lost on a link that stays up.
func (info ProtocolInfo) RepairsLoss() bool {
	return info.Reliable && info.Periodic || info.Multicasts
}

// AllParams returns the parameters of the protocol, and those that the node adds to it.
func (info ProtocolInfo) AllParams() []param.Param {
	if !info.SpreadsMessages() {
		return slices.Clone(info.Params)
	}
	return slices.Concat(info.Params, []param.Param{lingerParam()})
}

// HasParam reports whether one of AllParams has a name.
func (info ProtocolInfo) HasParam(name string) bool {
	return param.Has(info.Params, name) || info.SpreadsMessages() && name == lingerParam().Name
}
