// Package layout converts between the graphs of package topology and the record of a network: the peers of its
// nodes, and what a graph file says about them. It is separate from package record because a node process reads
// records, and would start more slowly if its program included the libraries for graphs and file formats.
//
//	next := current.Clone()
//	layout.SetGraph(&next, spec, g, layout.AssignNodes(&next, g, next.IDs()))
package layout
