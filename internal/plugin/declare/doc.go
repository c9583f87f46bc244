// Package declare checks the declaration of a protocol, and converts it to the catalog row that the core and the
// drivers read:
//
//	row, err := declare.Added(usersProtocol)
//
// AddedMembership does the same for a user's membership, whose Behavior it wraps in a gossip.Membership.
//
// This package is not a part of the core, because it uses reflection for the bodies of packets.
package declare
