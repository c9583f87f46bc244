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
// # Protocols and memberships
//
// Each protocol and each membership is a plug-in: a package with a row in package catalog.
//
//   - A protocol decides which messages a node sends to which peers, or computes a result from one value of
//     each node. It is written against the public package protocol, and its row is a ProtocolInfo. Some built-in
//     protocols need more than that package offers, see Inner and Extension.
//   - A membership finds peers and detects failures. Its row is a MembershipInfo. At each node it is a
//     Membership, which acts through a MemberEnv.
//
// Both declare their own packets (PacketKind), timers (Timer, Alarm), parameters (package param) and metrics
// (Metric).
//
// The core never branches on the name of a plug-in. It finds out what a plug-in can do from its row, and from the
// optional interfaces that it implements. Some of these interfaces have only one implementer:
//
//   - TrafficObserver: the membership swim
//   - AccrualDetector and TokenKeeper: the membership phi
//   - AgeKeeper: the membership sampling
//   - Exchanger: the protocol averaging
//   - Learner: the protocol learning
//   - protocol.Previewer and protocol.Settler: the protocol gossipsub
//
// The core gives every protocol two services: the Store of messages with their paths, and reconciliation.
// reconcile.go finds the messages that one of two nodes lacks, and sessions.go decides when to reconcile, and with
// whom. limits.go, conflict.go and spare.go filter messages before a protocol sees them. linger.go batches the packets
// that a protocol has sent.
//
// Write events change the shared state, on which all nodes eventually agree. The shared state needs no support from
// the driver, the protocol or the membership: see shared_state.go, and package crdt.
//
// # How to write a driver
//
//   - One goroutine at a time calls Step, with a time that never decreases.
//   - The first event is Start, and only SetConduct may precede it. After Start, the driver reports LinkDown for
//     each link that is not up.
//   - A link is ordered and reliable while it is up. The driver reports LinkUp and LinkDown. Packets in
//     flight may be lost when a link goes down. If the driver has to drop packets on a link that is up, it
//     reports LinkDrained as soon as the link has room again.
//   - Packets from the network must pass Check before they enter Step. An event that Step refuses changes
//     nothing.
//   - To stop a node gracefully, the driver passes it Leave, and then further events until Leaving returns false.
//   - Messages and paths never change, so nodes may share them.
//
// A link that uses datagrams can lose packets while it is up, so its driver numbers the packets. If a number is
// missing, the receiving driver reports the loss as LinkDrained, and both nodes fetch what they lack from each other.
//
// PeerList and Timers are enough for a simple driver. doc/dev/drivers.md walks through such a driver, package
// maelstrom.
//
// # Drivers and memberships
//
// With a membership, a node finds its peers itself, and the driver's list holds only the node's first contacts. The
// rules for the driver change:
//
//   - The driver passes Join before Start. The contacts do not change after the Join.
//   - A node may send to any other node. The driver opens a link if there is none, unless the packet is a
//     Datagram.
//   - LinkDown says that a link broke or could not be opened. There is no LinkUp.
//   - The driver closes links that are idle, and reports LinkClosed. With Protocol.StandingLinks it keeps
//     the links to peers open.
package gossip
