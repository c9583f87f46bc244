// Package protocol is the API for gossip protocols. A protocol that is written against it runs in the simulator, in
// real processes and in the web UI.
//
// A [Protocol] declares a name, parameters, packets and metrics. At each node it is a [Behavior], which is told of
// events and acts through an [Env]. The following program is the command gossip, with one more protocol:
//
//	package main
//
//	import (
//		"gossip/cmd/gossip/cli"
//		"gossip/protocol"
//	)
//
//	// three forwards each new message to three random peers.
//	type three struct{ protocol.Base }
//
//	func (three) Delivered(e protocol.Env, _ protocol.NodeID, i int) {
//		for _, peer := range e.Contacts(3) {
//			e.Relay(peer, i)
//		}
//	}
//
//	func main() {
//		cli.Main(protocol.Protocol{Name: "three", New: func() protocol.Behavior { return three{} }})
//	}
//
// The node stores the messages, recognizes duplicates, checks topics and signatures, and carries out faults. The
// protocol only decides what to send to whom, and when. Package gossip/protocol/protocoltest checks a protocol. In
// the checkout, doc/guides/own-protocol.md is a guide, and protocol/example*_test.go are programs with packets
// and cycles.
//
// Three more things can be added, alone or together. An [Observer] measures the whole simulated network, with any
// protocol. A [Viewer] is a membership, which chooses the peers of any protocol. Both are passed to cli.Program. With a
// [Part], a protocol spreads a message in erasure-coded pieces.
//
// # Rules
//
//   - A protocol is deterministic. It takes the time from Env.Now and random numbers from Env.Rand, starts no
//     goroutine, and never sends in the order of a map.
//   - Its nodes share no state, neither in a global variable nor in a variable that Prepare creates.
//   - Its methods return promptly. To wait, it sets a timer.
//   - Any packet can arrive from any node at any time, because nodes restart without their protocol's state. With
//     faults, packets are also lost and duplicated.
//   - All state that peers can make a node keep must have a size limit.
//
// # When a run ends
//
// A simulated run ends at the latest at --until. Before that, the first of these cases that fits the protocol decides:
//
//  1. Setup.Endless and Setup.GivesUpAfter: nodes cannot tell when they are done, and offer a message for a limited
//     time. The run ends once no node is Active, and no copy or part is in flight. Without full coverage, GivesUpAfter
//     must also have passed since the last delivery or fault.
//  2. Setup.Endless: nodes cannot tell when they are done, as when they pull. The run ends at full coverage, or when no
//     Active node can reach a peer that lacks one of its messages. That peer must also be able to reach the node,
//     unless Setup.Pushes is set. Behavior.Active is optional: if no node has ever been Active, all count as Active.
//  3. Setup.Interval or Protocol.Waits: timers never stop, or messages wait long for them. The run ends when no node is
//     Active, and nothing that can lead to a delivery is in flight: no copy, no part, no Announcement, and no Request
//     with content. With Waits, Active must also be true while a request is unanswered.
//  4. None of these: the protocol only reacts. The run ends when no packet is in flight and no timer is set.
//     Behavior.Active is not needed.
//
// A membership never becomes idle. A run over it lasts until --until if that is given. Otherwise it ends when the
// overlay has recovered from the faults and the messages have spread: as in case 3 for such a protocol, or else at full
// coverage. In cases 1 and 4, it then waits for the copies in flight and for the Active nodes. It also ends after 100
// periods, and at least 100 s, without a delivery or a fault.
//
// With --messages 0, a protocol is measured by its own packets. With --until, every protocol then counts as case 4, so
// the run ends before that time only if no packet is in flight and no timer is set. Without --until, the run ends at
// once in cases 1 and 2, or after the last fault, and cases 3 and 4 apply as above. Over a membership, the run lasts
// until --until, or else waits for the protocol only in case 3.
//
// Nodes may rebuild a message from each other's parts. So a run that would give up for lack of a node with the message
// goes on until no node has got a new part for 64 intervals.
//
// # Synchronous rounds
//
// With --synchronous, each round has these steps:
//
//  1. The timers that are due fire.
//  2. The control packets arrive, and so do their replies.
//  3. The copies of messages arrive, and so do parts.
//  4. The Feedback to these copies arrives.
//
// If a copy causes any packet other than Feedback, that packet arrives in the next round, after the timers of that
// round. So a timeout for the answer to a forwarded copy must last two rounds.
//
// # Compatibility
//
// No exported name will be removed or changed. Structs may gain fields, so name the fields in literals. Env, Oracle,
// Network, Part and Values may gain methods. The other interfaces will not: new events become further optional
// interfaces.
package protocol
