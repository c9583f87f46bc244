// Package plugin groups the protocols and memberships.
//
//	catalog       one row for each protocol and membership
//	declare       checks a protocol.Protocol, and makes its row
//	protocol/*    one package for each protocol, or for a family that needs gossip.Inner
//	membership/*  one package for each membership; view has what they share
//	tests/*       the tests of the protocols that import nothing internal
package plugin
