// Package plugin groups the protocols and memberships, which are written against the interfaces of the core.
//
//	catalog       one row for each protocol and membership
//	protocol/*    one package for each family of protocols
//	membership/*  one package for each membership; view has what they share
package plugin
