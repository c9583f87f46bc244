// Package observe queries and watches all nodes of a running network.
//
//   - Publish publishes a text at a node, and can wait until enough of the nodes have it.
//   - Trace finds out how one message spread, and Watch reports events as they happen.
//   - Traced.Transits orders the copies of a message by cause and effect, for pictures.
//   - Holdings lists the messages of all nodes, and HeldBy those of one node. Neither marks a message as read.
//   - Peers shows the peers of the nodes, and OpenLogs reads their logs.
//   - Guard ends a measurement that something else has made invalid, such as a freeze of the machine.
//
// A node that does not reply is reported, and never waited for longer than Timeout.
//
// Summarize computes the figures of one message. It needs one Node for each live node, with the recorded
// arrivals. The arrivals can come from real nodes or from a simulation. Package spread defines the figures.
//
// # The tree
//
// The tree of a trace consists of the paths of all deliveries. A node on such a path keeps its place in the tree even
// if it has since exited or restarted, and that place is then shown without a delivery. If a restarted node got another
// copy later, it appears a second time, on the path of that copy. So the tree never has a cycle, and shows every node
// that has the message.
package observe
