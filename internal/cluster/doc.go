// Package cluster starts, finds, changes and stops networks of node processes, on this machine or on others.
//
// # Starting a network
//
// Start takes the network's lock, binds the port of every node, and starts `gossip-node --inherit ...`, or
// else `gossip node`, for each, with a session and a log file of its own. A node gets these open files:
//
//	3  its bound port: nobody else can take it, and peers can connect before the node runs
//	4  a pipe that all nodes share, into which each writes "ready <id>" or "fail <id> <reason>"
//	5  the lifeline: a pipe that all nodes share, from which each reads one byte
//	6  the lock of the network, which the node holds until it knows that it stays
//	10 the presence file, whose shared lock the node holds until it ends
//
// With a membership it also gets its UDP port (7), its contacts (8), and the gate (9): a pipe that ends when
// all nodes are ready, so that they begin together. Without one, it gets file 8 if its links have faults.
//
// When all nodes are ready, Start writes the state file, and then one byte for each node into the
// lifeline. From then on the nodes run without the starter. If the starter dies before, the lifeline ends,
// and the nodes exit unless the state file has them. With StartOptions.EndWithParent they always end with the
// process that started them.
//
// Afterwards any process finds the network by its name: Open reads the state file, Dial connects to a
// node. If some processes have died, the network runs on, and shows these nodes as dead.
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
// If the command is killed, the state file still says State.Changing, and the next Open does step 3. A node
// that misses its new peers because it is stalled gets them with the next change. Peers that a client gives
// to a single node (/CONNECT, /REMOVE, /REPLACE) are not recorded, and last until a change concerns the node.
//
// # Faults
//
// The state file also has the faults in force. What they do to links goes to the nodes with their peers, so
// all of the above holds for it, too, and other changes go on beside faults.
//
// A signal only goes to a process that is provably the recorded one. Its start time and the boot id must
// match, and on Linux the signal goes to a handle (pidfd) that can never mean another process. Process ids
// mean nothing on another machine or in another container, so a network that was started there is left alone.
//
// # Other hosts
//
// All that touches the machine of a node goes through a host. Without a Placement that is local, as above.
// Else it is a remote, which asks the slice on that machine (RunSlice), and this uses local. Its nodes always
// end with it. A slice cannot read the state file, so a launch has one more step just before the record: the
// commit. A host that is silent for hostTimeout is unreachable: its nodes count as alive, changes that need
// them are refused, and State.Changing stays until it is back.
//
// # Directories
//
// The state directory is $GOSSIP_STATE_DIR, else $XDG_STATE_HOME/gossip, else ~/.local/state/gossip. In it
// each network has a directory, mode 0700:
//
//	<network>/network.json       the state file (State): written aside, flushed and renamed
//	<network>/network.json.backup  its copy, if the network is durable; read if the state file is damaged
//	<network>/lock               locked by flock while a command changes the network; holds its process id
//	<network>/presence           locked by flock while a node on this machine runs
//	<network>/key                signs datagrams, or is for TLS, unless slices have their own
//	<network>/hosts.json         what has to be released on other hosts
//	<network>/node-<id>.log      the node's standard output and error; older lines are in node-<id>.log.1
//	<network>/journals-<time>/   a node-<id>.journal with the messages of each node, if the network is durable
//
// Beside the networks, .keys has the keys for slices, and .slices a state directory for each slice.
//
// Stop keeps the directory, so that the logs can be read until the next start of that name. The
// directories of the 16 networks that ended last are kept, and those of all durable ones. A network whose
// processes have all died counts as ended as soon as a command notices.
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
package cluster
