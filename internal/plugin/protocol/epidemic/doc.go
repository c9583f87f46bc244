// Package epidemic has the protocols of Demers et al. (PODC 1987), in which nodes contact random peers in cycles.
//
//   - Rumor spreads a message until nodes lose interest. It is fast, and may miss nodes.
//   - AntiEntropy reconciles all messages with one peer in each cycle, by ranges or by Bloom filters.
//   - Hybrid runs both.
//   - Serf is a real system's variant of Hybrid, in which a node sends each message a fixed number of times.
package epidemic
