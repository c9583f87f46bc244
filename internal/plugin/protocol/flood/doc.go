// Package flood has the protocols that forward a message to all peers at once.
//
//   - Dedup forwards only the first copy. It is the smallest protocol.
//   - Flood also forwards duplicates, up to the relay limit of the message.
package flood
