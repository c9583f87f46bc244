// Package netmodel makes the latency table of a network (link.Table): from a [Matrix] of measurements, from the
// numbers on the edges of a graph file, from the coordinates of its nodes, or from the distances between built-in
// cities. [Inputs] has the flags that name the matrix and the sizes of the zones, and assigns the nodes to the rows
// of the matrix. [PlaceInCities] assigns the nodes to the cities, separately for each run.
//
// Nodes are given by index, which is the ID minus 1.
package netmodel
