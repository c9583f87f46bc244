package protocol

// Viewer is the Behavior of a membership: a protocol that chooses the peers of another protocol. Declare it as a
// [Protocol], and list that in cli.Program.Memberships.
//
// A membership gets only the events Start, Receive, TimerFired and LinkChanged. It sends packets with a body or without
// content, and never messages or notices, but it may read the node's messages. Its Env.Peers never change, and are its
// first contacts: the node's neighbors in the topology, the seeds if the node joins later, or all nodes if it restarts.
// Env.Contacts draws from them.
//
// A node may send to the nodes whose addresses it has learned since its start, and may have them in its view. These are
// its first contacts, the senders of the membership's packets, and every [NodeID] in the bodies of these packets whose
// address the sender knew. Real nodes send the addresses along. An ID of another type, such as int, has no address.
// The ID 0 may occur in a body, and must not enter the view.
//
// A body may have at most 1 MiB. Real nodes send a packet that exceeds a datagram over TCP.
//
// If the membership is Periodic, views may be one-sided, and only Periodic protocols run over it. Its packets are
// datagrams, which can be lost without notice. Otherwise views must become mutual, and all protocols run over it. Its
// packets then arrive in order (except with --datagrams), and the links to the view stay open. The protocol gets WentUp
// when a node enters the view, and WasReset when it leaves. A protocol that is not Periodic receives packets only from
// the view. So add a node only in the event that sends it a packet about the new link, or that receives one from it.
//
// LinkChanged is called with WentDown if the link to any node breaks, or cannot be opened. The next packet to that node
// tries a new link. If that node stays in the view, the protocol gets WentUp with its next packet of the membership. A
// node that leaves says nothing, so that it looks like one that has crashed.
//
// A membership may be a Measurer and a Describer. Fields that are about messages, such as Reliable, are refused.
// Setup.Interval is the period by which the membership's load is measured, and 1 s by default. Setup.Settle is the
// default of --settle, rounded up to whole periods. Without it, a simulation warms up for ten periods.
type Viewer interface {
	// View returns the peers of the protocol: other nodes, each once, in any order. It is called after each event of
	// the membership, and must not change anything. The caller neither keeps nor changes the list.
	View() []NodeID
}
