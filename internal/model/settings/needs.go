package settings

import (
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/plugin/catalog"
)

// A Need is a condition under which a setting has an effect, or a metric has a value.
type Need struct {
	Holds func(*Network) bool
	// Error returns the error for a network in which the condition does not hold, with a hint. subject is the name of
	// the setting or metric that has the need, such as "--size".
	Error func(subject string, n *Network) error
	// AtAnyPoint means that it is enough if one point of a sweep meets the need. Otherwise, all points must meet it.
	AtAnyPoint bool
}

// newNeed returns a need with a fixed error and hint. The format has one verb, for the name of the setting. For
// missing, see problem.Advice.
func newNeed(format, hint string, holds func(*Network) bool, missing ...string) *Need {
	return &Need{
		Holds: holds,
		Error: func(subject string, _ *Network) error {
			return problem.Usagef(format, subject).WithHint(hint).Lacking(missing...)
		},
	}
}

func atAnyPoint(need *Need) *Need {
	need.AtAnyPoint = true
	return need
}

// The needs of the workload. The needs of the links are in rows_links.go.
var (
	Messages = newNeed("%s does not apply, because the run publishes no messages", "",
		func(n *Network) bool { return n.Load.Count > 0 })

	MessagesOrWrites = newNeed("%s needs messages, but --messages is 0", "omit it, or publish a message: --messages 1",
		func(n *Network) bool { return n.Load.Count > 0 || n.HasWrites })

	severalMessages = newNeed("%s has no effect with only one message; see --messages", "",
		func(n *Network) bool { return n.Load.Count > 1 })

	rateForPoisson = newNeed("%s poisson needs a rate: without one, all messages are published at once",
		"add --rate 10, or omit --arrivals",
		func(n *Network) bool { return !n.Load.IsPoisson || n.Load.Rate > 0 }, "--rate", "10")

	Urgent = newNeed("%s needs urgent messages, but the run has none", "omit it, or add --urgent 10%",
		func(n *Network) bool { return n.Load.Urgent != nil })

	Writes = newNeed("%s needs writes to the shared state, but the run has none", "add --write 'set color green'",
		func(n *Network) bool { return n.HasWrites })

	Signatures = newNeed("%s needs signatures, but the messages are not signed", "omit it, or add --signed",
		func(n *Network) bool { return n.Node.Signed })

	compressedTexts = atAnyPoint(newNeed("%s applies only to the texts of --size, and only with --compress",
		"give all three, as in --compress --size 1KiB --entropy 4, or omit --entropy",
		func(n *Network) bool { return n.Load.Entropy != nil }))

	compressingNetwork = newNeed("%s has no effect, because the network does not compress",
		"omit it, or start the network with --compress",
		func(n *Network) bool { return n.Node.Compress })

	Crash = newNeed("%s needs a node that crashes; see --fault", "",
		func(n *Network) bool { return n.Faults.Crashes(n.Nodes) })

	Corruption = newNeed("%s needs nodes that change texts", "omit it, or add --fault 'corrupt 10%'",
		func(n *Network) bool { return n.Faults.Has(fault.Corrupt) })

	Liars = newNeed("%s needs nodes that lie", "omit it, or add --fault 'lie 1%'",
		func(n *Network) bool { return n.Faults.Has(fault.Lie) })
)

// The needs of the protocol and the membership.
var (
	Spreading = &Need{
		Holds: func(n *Network) bool { return n.Protocol == nil || n.Protocol.Info().SpreadsMessages() },
		Error: goalError,
	}

	Aggregation = &Need{Holds: func(n *Network) bool { return n.Protocol.Info().Aggregates() }, Error: goalError}
	Learning    = &Need{Holds: func(n *Network) bool { return n.Protocol.Info().Learns() }, Error: noModelError}
	noLearning  = &Need{Holds: func(n *Network) bool { return !n.Protocol.Info().Learns() }, Error: goalError}
	contacts    = &Need{Holds: func(n *Network) bool { return n.Protocol.ContactsPeers() }, Error: noContactsError}

	noAggregation = newNeed("real processes do not support %s with an aggregation protocol",
		"omit it, or use gossip simulate",
		func(n *Network) bool { return !n.Protocol.Info().Aggregates() })

	relayLimit = newNeed("%s has no effect: the relay limit applies only to protocol flood", "",
		func(n *Network) bool { return n.Protocol.Info().RelaysDuplicates })

	Membership = newNeed("%s needs a membership protocol, but the peers are static",
		"omit it, or add --membership NAME; gossip describe-membership lists the names",
		func(n *Network) bool { return n.Protocol.HasMembership() })

	// settling holds if the membership or the protocol has a use for the warm-up time of --settle.
	settling = &Need{
		Holds: func(n *Network) bool { return n.Protocol.HasMembership() || n.Protocol.Settle() > 0 },
		Error: Membership.Error,
	}

	// settlingOrStatic is like settling, but also holds if the user has given --membership static.
	settlingOrStatic = &Need{
		Holds:      func(n *Network) bool { return n.NamesMembership || settling.Holds(n) },
		Error:      Membership.Error,
		AtAnyPoint: true,
	}
)

// goalError returns the error for a setting or metric that needs a protocol with another goal. The goal of a protocol
// is to spread messages, to aggregate, or to learn.
func goalError(subject string, n *Network) error {
	const hint = "omit it, or choose another --protocol"
	info := n.Protocol.Info()

	if info.Learns() {
		return problem.Usagef("protocol %s trains a model, so %s does not apply", info.Name, subject).WithHint(hint)
	}
	if info.Aggregates() {
		return problem.Usagef("protocol %s %s and spreads no messages, so %s does not apply",
			info.Name, info.Task.Work, subject).WithHint(hint)
	}
	return problem.Usagef("protocol %s spreads messages and computes no mean, so %s does not apply",
		info.Name, subject).WithHint(protocolHint(gossip.ProtocolInfo.Aggregates))
}

func noModelError(subject string, n *Network) error {
	return problem.Usagef("protocol %s trains no model, so %s does not apply", n.Protocol.Info().Name, subject).
		WithHint(protocolHint(gossip.ProtocolInfo.Learns))
}

func noContactsError(subject string, n *Network) error {
	protocol := n.Protocol
	name := protocol.Info().Name

	if pairing := protocol.Pairing(); pairing != "" {
		return problem.Usagef("protocol %s with pairing=%s chooses the pairs centrally, so %s does not apply",
			name, pairing, subject).
			WithHint("omit it, or let the nodes choose their peers: gossip describe-protocol " + name)
	}
	if protocol.Info().Periodic {
		return problem.Usagef("with these parameters, protocol %s chooses no peers to contact, so %s does not apply",
			name, subject).WithHint("omit it, or change the parameters: gossip describe-protocol " + name)
	}
	return problem.Usagef("protocol %s does not contact peers periodically, so %s does not apply",
		name, subject).WithHint(protocolHint(func(p gossip.ProtocolInfo) bool { return p.Periodic }))
}

// protocolHint returns a hint that names the protocols for which a condition holds.
func protocolHint(holds func(gossip.ProtocolInfo) bool) string {
	var names []string
	for _, info := range catalog.Protocols() {
		if holds(info) {
			names = append(names, info.Name)
		}
	}
	return "omit it, or choose --protocol " + text.Or(names)
}
