// Package crdt is the shared state of a network at one node: registers, counters and sets that can be merged
// in any order, any number of times. It is pure, like package gossip, which carries the state from node to
// node. doc/guides/shared-state.md describes it for users.
//
// Each write becomes an Entry. The owner of the entry is the node that accepted the write or, more exactly, one life of
// that node: the time from a start to the next stop. An owner numbers its entries with consecutive versions.
//
// A Replica knows which versions of each owner it has seen, and keeps the entries that no other entry replaces. So an
// entry that the replica has seen but does not hold was deleted, and the replica never accepts it again.
//
// Replicas catch up by digests and deltas (scuttlebutt: van Renesse, Dumitriu, Gough, Thomas 2008):
//
//	var all crdt.Delta
//	for more := true; more; more = all.More {
//		all.Append(theirs.Delta(ours.Digest(all), budget))
//	}
//	changed := ours.Merge(all)
//	ours.Merge(ours.FollowUp(now, all, changed))
//
// A delta that exceeds the budget comes in several parts, and only the complete delta may be merged. Suppose that entry
// B has replaced entry A. The first part may list the version of A as seen, while B comes in the second part. Merged
// alone, the first part would make A look deleted.
//
// A replica forgets old deletions. A replica that has missed a forgotten deletion needs a reset, see
// Replica.NeedsReset.
//
// Four rules differ from the scuttlebutt paper, so that no acknowledged write is lost:
//
//   - A restarted node is a new owner. The node may be unable to learn its last version, because the only peer that
//     has its last write may be unreachable. If the node continued the old numbering, it could use a version twice.
//   - The parts of a delta are merged together. If the sender crashed between two parts, an entry that the
//     second part replaces would otherwise look deleted.
//   - A reset covers all owners, because one node can delete what another node has written.
//   - A digest lists ranges of versions, not only the highest. A replica whose journal has lost an entry would
//     otherwise never get that entry again, and would tell its peers that the entry was deleted.
package crdt
