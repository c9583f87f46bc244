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
// Only a complete delta may be merged. A single part can cover the version of a replaced entry, and so make that entry
// look deleted, while the entry that has replaced it is in a later part.
//
// A replica forgets old deletions. A replica that has missed a forgotten deletion needs a reset, see
// Replica.NeedsReset.
//
// Four rules differ from that paper, so that no acknowledged write is lost:
//
//   - A restarted node is a new owner. If it continued its old versions it could reuse one, because the only
//     peer that has its last write may be unreachable.
//   - The parts of a delta are merged together. If the sender crashed between two parts, an entry that the
//     second part replaces would otherwise look deleted.
//   - A reset covers all owners, because one node can delete what another node has written.
//   - A digest lists ranges of versions, not only the highest. A replica whose journal has lost an entry would
//     otherwise never get that entry again, and would tell its peers that the entry was deleted.
package crdt
