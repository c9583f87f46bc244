// Package load publishes messages in a network, as many as it can take or at a rate, and measures it.
//
//   - Run publishes messages at all nodes or at one, waits until they have arrived everywhere, and counts.
//   - Lines publishes the lines of an input at a node.
//   - Stream publishes messages at a node over one connection; Run and Lines use it.
//
// The nodes are not asked while they work: each records when messages arrive, and reports it afterwards.
// The network can also be one of another program, for a comparison (scripts/bench).
package load
