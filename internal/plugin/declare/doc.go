// Package declare checks the declaration of a protocol, and makes the row that the core and the drivers read:
//
//	row, err := declare.Added(usersProtocol)
//
// It is not a part of the core, because it uses reflection for the bodies of packets.
package declare
