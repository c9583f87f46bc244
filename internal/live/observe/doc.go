// Package observe asks and follows all nodes of a running network.
//
//   - Publish gives a node a text, and can wait until enough of the nodes have it.
//   - Trace finds out how one message spread, Watch reports events as they happen.
//   - Peers and OpenLogs show who knows whom, and what the nodes have logged.
//
// A node that does not reply is reported, and never waited for longer than Timeout.
//
// Summarize computes the figures of one message. It needs one Node for each live node, with the recorded
// arrivals. These can come from real nodes or from a simulation. Package spread defines the figures.
//
// # The tree
//
// The tree consists of the paths of all deliveries. A node on such a path stays in its place even if it
// has ended since, or was restarted and got another copy later: then it is a branch without a delivery. So
// the tree never has a cycle, and shows every node that has the message.
package observe
