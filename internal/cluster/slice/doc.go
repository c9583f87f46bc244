// Package slice has both ends of the connection between a command and another host. A slice is the process
// `gossip slice`, which runs some nodes of a network on that host. When a slice ends, its nodes always end too.
//
// Run is the main function of the slice, which carries out requests with host.Local. In a command, a Client
// implements host.Host by sending each call to the slice:
//
//	pool := slice.NewPool()
//	defer pool.Close()
//	status := pool.Client(rec, rec.Hosts[0], key).Inspect(node)
//
// Requests and replies are JSON over TLS, and both ends prove that they have the key of the network.
//
// A launch of new nodes (see host.Launch) uses one connection for all its calls from Bind to Commit. If that connection
// ends before Commit, the slice kills the new nodes. It cannot find out whether the command has recorded them, because
// it cannot read the command's state file.
//
// A host that is silent for Timeout is unreachable, and its nodes count as alive. A host that refuses the
// connection has no slice, and so no nodes.
package slice
