// Package history is the record of one run of a judged program: what its clients saw, which packets its nodes
// sent, and when they crashed. Package judge writes it, and packages verdict and explain read it.
//
// Nodes are numbered from 1, and times count from the start of the workload. The values of the broadcast and
// g-set workloads are identified by their index: the first value that a client submits has index 0.
package history
