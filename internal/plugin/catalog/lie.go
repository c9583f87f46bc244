package catalog

import (
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
)

// CheckLie returns an error if the fault "lie" would have no effect. hasValue says that the fault names a value for
// the liars to claim. A fault with a value needs a protocol that can lie. For a fault without a value, a membership
// that can lie is enough.
func CheckLie(protocol gossip.ProtocolInfo, membership gossip.MembershipInfo, hasValue bool) error {
	if protocol.CanLie() || (membership.CanLie() && !hasValue) {
		return nil
	}

	var protocols []string
	for _, info := range Protocols() {
		if info.CanLie() {
			protocols = append(protocols, info.Name)
		}
	}
	if membership.CanLie() && hasValue {
		return problem.Usagef("the value of the fault lie has no effect with protocol %s", protocol.Name).
			WithHint(`omit "with" and the value, or use --protocol ` + text.Or(protocols))
	}

	var memberships []string
	for _, info := range Memberships() {
		if info.CanLie() {
			memberships = append(memberships, info.Name)
		}
	}
	return problem.Usagef("the fault lie has no effect with protocol %s and membership %s",
		protocol.Name, membership.Name).
		WithHint("it needs --protocol " + text.Or(protocols) + ", or --membership " + text.Or(memberships) +
			"; to change messages, use the fault corrupt")
}
