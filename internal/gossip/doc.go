// Package gossip is the protocol core: one node of a gossip network as a pure state machine.
//
// A Node opens no socket, starts no goroutine and reads no clock. A driver tells it what happened, one
// Event at a time, and does what the returned Actions say:
//
//	actions, err = node.Step(now, event, actions[:0])
//	for _, a := range actions {
//		switch a.Kind {
//		case gossip.Send:     // put a.Packet on the link to a.Peer
//		case gossip.Deliver:  // the message of a.Packet arrived here for the first time
//		case gossip.SetTimer: // at a.At, call Step with a TimerFired event for a.Timer
//		}
//	}
//
// The same state, event, time and random numbers give the same actions on every machine. So the same core
// runs in real processes on TCP (package node), in tests, and in simulations with a virtual clock (package
// sim).
//
// # How to write a driver
//
//   - One goroutine at a time calls Step, with a time that never decreases.
//   - The first event is Start. Then the driver reports LinkDown for each link that is not up.
//   - A link is ordered and reliable while it is up. The driver reports LinkUp and LinkDown. Packets in
//     flight may be lost when a link goes down. If the driver has to drop packets on a link that is up, it
//     reports LinkDrained as soon as the link has room again.
//   - Packets from outside must pass Check before they enter Step. An event that Step refuses changes
//     nothing.
//   - Before a node ends in good order it gets Leave, and then further events until Leaving returns false.
//   - Messages and paths never change, so nodes may share them.
//
// Links of datagrams can lose packets while they are up. Their driver numbers the packets. If a number is
// missing, the receiver reports LinkDrained, and both nodes fetch what they lack from each other.
//
// PeerList and Timers are enough for a simple driver. doc/drivers.md walks through one, that of package
// maelstrom.
//
// # Memberships
//
// With a membership a node finds its peers itself, and the driver's list is only its contacts. The rules for
// the driver change:
//
//   - The first event is Join. The contacts do not change after it.
//   - A node may send to any other. The driver opens a link if there is none, unless the packet is a
//     Datagram.
//   - LinkDown says that a link broke or could not be opened. There is no LinkUp.
//   - The driver closes links that are idle, and reports LinkClosed. With Protocol.StandingLinks it keeps
//     those to peers.
//
// A new membership is a file with the methods of membership, and a row in memberships.go.
//
// # Shared state
//
// Write events change keys that all nodes agree on in the end. That needs nothing more of a driver, protocol
// or membership: see state.go, and package crdt.
//
// # How to add a protocol
//
// A protocol decides which messages a node sends to which peers, or computes something from one value of
// each node.
//
//   - Write its file: a type with the methods of protocolState, and a function that returns its
//     ProtocolInfo with its parameters. The smallest example is dedup.go. Protocols that compute something
//     also implement aggregator.
//   - Add its row to Protocols, in protocols.go. Validation, help, completion and the tests that put every
//     protocol through chaos follow from the row.
//   - If it needs packets of its own, add a constant and a row for each to packet.go, and an example to
//     doc/wire-protocol.md.
//   - Add a scenario to the scripts in transcript_test.go, and write the new golden files:
//     go test ./internal/gossip ./internal/sim -run 'Scripts|GoldenTraces' -update
//
// A packet that carries what no other does needs a Content in packet.go, a codec in internal/wire/packets.go,
// and a case in internal/sim/trace_encode.go that says what traces show of it.
//
// All protocols share the Store of messages with their paths, and reconciliation: reconcile.go finds the
// messages that one of two nodes lacks, and sessions.go decides when to do this, and with whom. They also
// share what stands before them: limits.go, conflict.go and spare.go, and what stands behind them:
// linger.go. A protocol that remembers positions in the store needs the method forgot.
package gossip
