// Package tag is the tags of nodes, such as role=cache: their syntax, filters, and their form in the shared
// state. It is pure, like package crdt. doc/guides/shared-state.md describes tags for users.
//
// A node starts with the tags of its command line, and changes them at run time. Only the node itself, the
// Owner, writes its registers:
//
//	@tags/ID       its tags that do not expire, separated by blanks
//	@tags/ID/NAME  an override: a change that was made at run time, with the time at which it expires
//
// An override survives a restart: the node gets its changes back with the shared state. Each name
// has a register of its own: a renewal replaces one small entry, and a node that has not fetched the state yet
// cannot overwrite its other changes.
//
// No write marks an expiry. Each reader compares the time in the override with its own clock, so a tag also
// expires if its owner is paused, cut off or dead, and an old copy of the state cannot revive it.
package tag
