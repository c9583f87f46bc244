// Package load publishes messages in a network, as fast as possible or at a fixed rate, and measures how the
// network performs.
//
//   - Run publishes messages at all nodes or at one, waits until they have arrived everywhere, and counts them.
//   - Lines publishes the lines of an input at a node, and continues after a restart of the node.
//   - Origin does the same for writes to the shared state, and Pairs sends the lines of an input as such writes.
//   - Stream publishes messages at a node over one connection; Run and Lines use it.
//
// The nodes are not queried while they work: each node records when messages arrive, and reports the times
// afterward. For comparisons, Run can also measure the network of another program (see scripts/bench).
package load
