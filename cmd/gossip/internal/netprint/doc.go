// Package netprint prints what the commands of several groups say about a running network: the peers of nodes, the
// active faults, and notes such as that the network is split.
package netprint
