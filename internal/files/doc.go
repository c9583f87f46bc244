// Package files groups the packages that read and write users' files.
//
//	textfile   gzip, encodings, line ends and nesting limits; escaping of CSV cells that look like formulas
//	table      what graphs, latency matrices and data sets share: separators, titles, cells and numbers
//	graphfile  the file formats of graphs
//	datafile   the data set of --data
//	nodename   the names of nodes in a graph file: resolving them in arguments, and showing them safely
//	agentlog   the logs of Consul, Loki and other programs that use memberlist
//	outfile    replaces a file safely, and keeps the data that it had
package files
