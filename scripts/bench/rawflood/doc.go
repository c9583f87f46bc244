// Package rawflood is the simplest possible gossip node over TCP, and serves as the reference for the benchmarks.
// Each process is one node, and each edge of the graph is one connection. When a message arrives for the first time,
// the node sends it to every peer except the sender. The node does not store, repair, parse or name messages.
//
// # Calls
//
// The benchmark controls a node with net/rpc calls over the node's standard input and output. All node programs of
// the benchmark serve the same calls. A node exits when its input is closed.
//
//   - Node.Addresses(0) returns the node's address for clients and its address for peers.
//   - Node.Connect(addresses) returns when the node has links to the peers at these addresses.
//   - Node.Count(0) returns the number of messages that have arrived, the number of relays that the node has sent,
//     and the bytes of these relays.
//   - Node.Arrivals(n) returns the messages that have arrived, starting at index n. Each is a wire.Delivery: the
//     origin, the time of acceptance, the time of the first arrival, and the number of arrivals, which is always 1.
//
// # Frames
//
// A frame consists of the length of the rest of the frame (4 bytes), the ID of the origin (4 bytes), the time of
// acceptance in Unix nanoseconds (8 bytes), and the text. All numbers are big-endian.
//
// When a client sends a frame, the node fills in the ID and the time, and replies with the time (8 bytes). A node never
// uses the same time twice.
package rawflood
