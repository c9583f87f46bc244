// Package plugin groups the protocols and memberships.
//
//	catalog       one row for each protocol and membership
//	declare       checks a protocol.Protocol, and converts it to a row of the catalog
//	protocol/*    one package for each protocol, or for a family of protocols that needs gossip.Inner
//	membership/*  one package for each membership, and package view with the code that they share
//	tests/*       the tests of those protocols whose own packages import nothing internal
package plugin
