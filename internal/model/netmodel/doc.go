// Package netmodel makes the latency table of a network (link.Table): from a [Matrix] of measurements, from the
// numbers on the edges of a graph file, or from the coordinates of its nodes. [Inputs] name the matrix and the sizes
// of the zones, and assign the nodes to the rows of the matrix.
//
// Nodes are given by index, which is the ID minus 1.
package netmodel
