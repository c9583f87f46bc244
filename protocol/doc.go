// Package protocol is the API for gossip protocols. A protocol that is written against it runs in the simulator, in
// real processes and in the web UI.
//
// A [Protocol] declares a name, parameters, packets and metrics. At each node it is a [Behavior], which is told of
// events and acts through an [Env]. This program is gossip with one more protocol:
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
// the checkout, doc/own-protocol.md is a guide, and protocol/example*_test.go are programs with packets and cycles.
//
// # Rules
//
//   - A protocol is deterministic. It takes the time from Env.Now and random numbers from Env.Rand, starts no
//     goroutine, changes no global variable, and never sends in the order of a map.
//   - Its methods return promptly. To wait, it sets a timer.
//   - Any packet can arrive from any node at any time, because nodes restart without their protocol's state. With
//     faults, packets are also lost and duplicated.
//   - All that peers can make a node remember needs a bound.
//
// # When a run ends
//
// A run ends when no packet is in flight and no timer is set. A protocol whose timers never stop has a
// Setup.Interval. Its runs end when no node is Active, and no message or Announcement is in flight. If its nodes
// cannot tell when they are done, it also sets Setup.Endless.
//
// # Compatibility
//
// No exported name will be removed or changed. Structs may gain fields, so name the fields in literals. Env, Oracle and
// Values may gain methods. Behavior will not: new events become optional interfaces, such as [Previewer].
package protocol
