// Package cluster starts, finds, changes and stops networks of node processes, on this machine or on others.
// It decides what happens in which order, and leaves the single steps to the packages below.
//
// # Starting a network
//
// Start takes the network's lock, binds the port of every node, and starts a process for each, with a session
// and a log file of its own. When all nodes are ready, it writes the state file, and the nodes run on without
// it. If the starter dies before, they exit. With StartOptions.EndWithParent they always end with the process
// that started them.
//
// Afterwards any process finds the network by its name: Open reads the state file, Dial connects to a
// node. If some processes have died, the network runs on, and shows these nodes as dead. A network whose
// processes have all died counts as ended as soon as a command notices.
//
// # Changing a network
//
// The state file says which peers each node should have; Nodes and Graph ask the nodes which ones they
// have. Every change locks the network and takes the same steps:
//
//  1. prepare: check that the nodes concerned reply, and start new processes;
//  2. record: write the new state file. Before this nothing is changed, after it the change holds;
//  3. switch: end old processes, send the nodes all their recorded peers, and wait for the links;
//  4. if new links fail, restore the old state file and the old peers.
//
// If the command is killed, the state file still says Changing, and the next Open does step 3. A node
// that misses its new peers because it is stalled gets them with the next change. Peers that a client gives
// to a single node (/CONNECT, /REMOVE, /REPLACE) are not recorded, and last until a change concerns the node.
//
// # Faults
//
// The state file also has the faults in force. What they do to links goes to the nodes with their peers, so
// all of the above holds for it, too, and other changes go on beside faults.
//
// # Other hosts
//
// All that touches the machine of a node goes through a host.Host. Without a Placement that is host.Local.
// Else it is a slice.Client from the pool StateDir.Slices. A slice cannot read the state file, so a launch
// has one more step just before the record: the commit. A host that is silent for slice.Timeout is
// unreachable: its nodes count as alive, changes that need them are refused, and the record says Changing
// until it is back.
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
//	statedir  its files and its lock
//	layout    putting a graph into the record; separate, so that a node process does not link topology
//	host      ports and processes on this machine
//	slice     the same on another host
//	nomad     placement by Nomad
//	handover  what a new node process inherits
//	nodecmd   the command line of a node process
package cluster
