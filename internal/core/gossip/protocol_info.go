package gossip

import (
	"slices"

	"gossip/internal/core/param"
	"gossip/protocol"
)

// ProtocolInfo is the row of a protocol in package catalog. Package declare makes it.
type ProtocolInfo struct {
	protocol.Protocol // the declaration; its field Prepare is always set
	Extension

	// These fields hold the Params, Kinds and Metrics of the declaration, converted to the types that the core uses for
	// both protocols and memberships. Params and Metrics hide the fields of the embedded declaration.
	Params  []param.Param
	Packets []*PacketKind
	Metrics []Metric

	IsAdded bool // a user has added the protocol, so drivers check it for mistakes
}

// IsBestEffort reports whether the protocol spreads messages, but does not promise that they reach all nodes.
func (info ProtocolInfo) IsBestEffort() bool { return info.SpreadsMessages() && !info.Reliable }

// Aggregates reports whether the goal is Aggregation.
func (info ProtocolInfo) Aggregates() bool { return info.Goal == Aggregation }

// Learns reports whether the goal is Learning.
func (info ProtocolInfo) Learns() bool { return info.Goal == Learning }

// SpreadsMessages reports whether the nodes spread messages, instead of computing something.
func (info ProtocolInfo) SpreadsMessages() bool { return info.Goal == Spreading }

// RepairsLoss reports whether the protocol recovers messages that are lost on a link that stays up.
func (info ProtocolInfo) RepairsLoss() bool {
	return (info.Reliable && info.Periodic) || info.Multicasts
}

// SendsParts reports whether the protocol has a kind of packet that carries parts of messages.
func (info ProtocolInfo) SendsParts() bool {
	return slices.ContainsFunc(info.Packets, (*PacketKind).CarriesPart)
}

// AllParams returns the parameters of the protocol. If it spreads messages, the core adds the parameter linger.
func (info ProtocolInfo) AllParams() []param.Param {
	if !info.SpreadsMessages() {
		return slices.Clone(info.Params)
	}
	return slices.Concat(info.Params, []param.Param{lingerParam()})
}

// DeclaredName returns the name with which the protocol declares a parameter, or else the given name. The two can
// differ, because the flag --param replaces hyphens with underscores.
func (info ProtocolInfo) DeclaredName(given string) string {
	i := param.IndexAsTyped(info.Params, given)
	if i < 0 || info.HasParam(given) {
		return given
	}
	return info.Params[i].Name
}

// HasParam reports whether one of AllParams has the given name.
func (info ProtocolInfo) HasParam(name string) bool {
	return param.Has(info.Params, name) || (info.SpreadsMessages() && name == lingerParam().Name)
}

// HasMetric reports whether the protocol declares a metric with this full name.
func (info ProtocolInfo) HasMetric(name string) bool {
	return slices.ContainsFunc(info.Metrics, func(m Metric) bool { return m.Name == name })
}
