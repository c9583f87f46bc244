package sim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

// This file adapts the trial runs to a user's membership. It is tried on its own, so that a mistake names the culprit.

// withIdleProtocol returns the membership of p under a protocol that does nothing.
func withIdleProtocol(p *gossip.Protocol) (*gossip.Protocol, error) {
	idle := protocol.Protocol{Name: "idle", New: func() protocol.Behavior { return protocol.Base{} }}
	return gossip.NewProtocol(gossip.Selection{
		Protocol:   declare.BuiltIn(idle, gossip.Extension{}),
		Membership: p.Membership(),
		Params:     param.ByName(p.Settings()),
	})
}

// isOnlyMembershipAdded reports whether a user's membership runs under a built-in protocol.
func isOnlyMembershipAdded(p *gossip.Protocol) bool {
	return p.Membership().IsAdded && !p.Info().IsAdded
}

// suspectOf names the user's code that a trial of p tests, such as "membership cyclon".
func suspectOf(p *gossip.Protocol) string {
	if isOnlyMembershipAdded(p) {
		return "membership " + p.Membership().Name
	}
	return "protocol " + p.Info().Name
}

// forMembership changes the configuration of a trial so that it tests a membership. The trial has no loss, so that the
// guard can insist on mutual views, and so that packets which answer each other go on forever.
func forMembership(cfg runspec.Config) runspec.Config {
	const settlePeriods, periods = 3, 30

	period := cfg.Protocol.Period()
	cfg.Settle = new(settlePeriods * period)
	cfg.Until = periods * period
	cfg.Messages = nil
	cfg.Network.Loss = 0
	return cfg
}

// withSeparateMembers returns a variant of a membership that calls Prepare once for each node, as real processes do.
func withSeparateMembers(row gossip.MembershipInfo) gossip.MembershipInfo {
	prepare := row.Prepare
	row.Prepare = func(v param.Values) (gossip.MembershipSetup, error) {
		setup, err := prepare(v)
		setup.New = func(contacts gossip.Peers) gossip.Membership {
			own, _ := prepare(v) // prepare has already accepted these values
			return own.New(contacts)
		}
		return setup, err
	}
	return row
}
