// Package netmodel makes the latency table of a network (link.Table): from a [Matrix] of measurements, from the
// numbers on the edges of a graph file, from the coordinates of its nodes, or from the distances between built-in
// cities. [Inputs] name the matrix and the sizes of the zones, and assign the nodes to the rows of the matrix.
// [PlaceInCities] assigns them to the cities, separately for each run.
//
// Nodes are given by index, which is the ID minus 1.
package netmodel
