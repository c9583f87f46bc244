// Package epidemic has the protocols with anti-entropy (Demers et al., PODC 1987).
//
//   - AntiEntropy reconciles all messages with one peer in each cycle, by ranges or by Bloom filters.
//   - Hybrid combines anti-entropy with the rumor mongering of package rumor.
//   - Serf is a real system's variant of Hybrid, in which a node sends each message a fixed number of times.
package epidemic
