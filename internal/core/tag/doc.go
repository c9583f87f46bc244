// Package tag implements the tags of nodes, such as role=cache: their syntax, filters, and their form in the shared
// state. It is pure, like package crdt. doc/guides/shared-state.md describes tags for users.
//
// The tags on a node's command line are its start tags. The node can also change its tags at run time. The tags are
// stored in registers of the shared state, and only the node itself, which is their Owner, writes these registers:
//
//	@tags/ID       the list: the node's tags that do not expire, separated by blanks
//	@tags/ID/NAME  an override: a change that was made at run time, with the time at which it expires
//
// An override survives a restart, because the node gets it back with the shared state. Each tag name has its own
// override register, which has two benefits. Renewing a tag replaces only one small entry. And a restarted node can
// change one tag before it has fetched the state, without overwriting the overrides of its other tags.
//
// Nothing is written when a tag expires. Each reader compares the time in the override with its own clock, so a tag
// also expires if its owner is paused, cut off or dead, and an old copy of the state cannot revive it.
package tag
