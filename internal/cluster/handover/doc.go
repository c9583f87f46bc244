// Package handover defines what a spawned node inherits from its starter, the process that starts it. The package also
// implements the node's side of the start, so the program of a node needs no other code for starting networks.
//
// The starter runs `gossip-node --inherit ...`, or else `gossip node`, with the open Files and with an Info in
// the environment. The node takes them over, and reports once whether it can run:
//
//	in, err := handover.TakeOver()
//	go func() { abandonIf(in.Released()) }()
//	err = in.Ready() // when it serves in.Listener and has its links
//
// When all nodes are ready, the starter writes the state file. Then it writes one byte for each node into the
// lifeline, a pipe that all new nodes read. From then on the nodes run without the starter. If the starter dies
// earlier, the lifeline is closed, and the nodes exit unless they are in the state file. With Info.EndWithParent they
// always end with their starter.
//
// A node that has outlived its starter ends when the state of its network is deleted, see Handover.AwaitDeletedState.
package handover
