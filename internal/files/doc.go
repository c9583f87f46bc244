// Package files groups the readers of users' files.
//
//	textfile   encodings, line ends and nesting limits; CSV cells that are no formulas
//	table      what graphs, latency matrices and data sets share: gzip, separators, titles, cells and numbers
//	graphfile  the formats of graphs
//	datafile   the rows of --data
//	nodename   the names that nodes have in a graph file: finding them in arguments, and showing them safely
package files
