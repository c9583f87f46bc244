// Package lookup has the latencies and the upload rates of a network as plain tables. Package netmodel makes
// them from flags and files. They are a package of their own because a node process reads them from the state
// file, and must not pay at its start for the libraries of graphs and file formats.
//
//	latency, isKnown := table.Between(0, 4) // from node 1 to node 5
//	rate := uploads.Of(0)
//
// Nodes are given by index, which is the ID minus 1.
package link
