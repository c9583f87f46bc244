// Package netmodel has the parts of the network model that the simulator and real nodes share, so that both
// delay a packet by the same rules.
//
//   - A [Table] gives the one-way latency of each pair of nodes. It comes from a [Matrix] of measurements,
//     from the numbers on the edges of a graph file, or from the coordinates of its nodes.
//   - [UploadClasses] say how fast each node can send, and package uplink shares that rate among its busy links.
//   - [Inputs] are the flags that name a matrix and the sizes of zones. They assign nodes to the rows of the
//     matrix.
//
// A packet first waits for the uplink of its sender. Then it takes its latency, and if it carries data,
// the processing delay of its receiver.
//
// Nodes are given by index, which is the ID minus 1. Nothing here reads a clock.
package netmodel
