// Package cluster starts, finds, changes and stops networks of node processes, on this machine or on others.
// It decides what happens in which order, and leaves the individual steps to its subpackages.
//
// # Starting a network
//
// Start takes the network's lock, binds the port of every node, and starts a process for each, with a session
// and a log file of its own. When all nodes are ready, Start writes the state file, and the nodes run on without
// the process that started them. If the starting process dies before it has written the file, the nodes exit. With
// StartOptions.EndWithParent, the nodes always end with the starting process.
//
// Afterwards any process finds the network by its name: Open reads the state file, Dial connects to a
// node. If some processes have died, the network runs on, and shows these nodes as dead. A network whose
// processes have all died counts as ended as soon as a command notices.
//
// # Changing a network
//
// A running node owns its peers and subscriptions, which clients can change at any time. So Current, Nodes and Graph
// ask the nodes. A durable node also saves both, and its file stands in for its reply. The state file says how the next
// process of a node starts. Every change locks the network and takes the same steps:
//
//  1. prepare: ask the nodes concerned, copy their peers and topics into the record, and start new processes;
//  2. record: write the new state file, with the change as record.Pending; from then on the change counts;
//  3. switch: end old processes, send the nodes what is pending and nothing else, and wait for the links;
//  4. if new links fail, restore the old state file, and send the opposite change.
//
// If the command is killed, the state file still says Changing, and the next Open does step 3. A node that misses a
// change because it is stalled gets it from the first Open after it replies again.
//
// # Faults
//
// The state file also has the active faults. They give each node the conditions of its links, so a fault
// takes the same steps as any other change. Other changes are possible while faults are active.
// A Monitor tells the crashes and pauses of faults from those that come from outside.
//
// # Other hosts
//
// Everything that touches the machine of a node goes through a host.Host. Without a Placement, the host is
// host.Local. Otherwise each host runs a slice, a process that starts and ends the nodes of that host on request, and
// the Host is a slice.Client from the pool StateDir.Slices.
//
// A slice cannot read the state file to see whether its new nodes were recorded. So just before a command writes the
// state file, it tells the slices to keep these nodes; see host.Launch.Commit.
//
// A host that is silent for slice.Timeout is unreachable: its nodes count as alive, changes that need them are
// refused, and the record says Changing until the host is back.
//
// # Example
//
//	dir := cluster.StateDir{Path: path}
//	network, err := dir.Start(ctx, cluster.StartOptions{Network: "default", Graph: g, PortsOrigin: 7000})
//	c, err := network.Dial(ctx, 1)
//	accepted, err := c.Publish(ctx, "Hello World", 1)
//	err = network.Stop(ctx)
//
// Every call ends with its context, and has a timeout for each node, so that no node can make a command
// hang. All errors are of type *problem.Error, or wrap one.
//
// # The other packages of this group
//
//	record    the description of a network as plain data
//	statedir  the files and the lock of a network
//	layout    putting a graph into the record; separate, so that the node program does not import package topology
//	host      ports and processes on this machine
//	slice     ports and processes on another host
//	nomad     placement by Nomad
//	handover  what a new node process inherits
//	nodecmd   the command line of a node process
package cluster
