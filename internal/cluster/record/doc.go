// Package record has the content of a network's state file as plain data: its settings, nodes, peers, faults
// and hosts.
//
// Nothing here reads a file, a socket, a process or the clock, so a Network can be copied, changed and
// compared freely. Package statedir stores records, and package cluster makes the processes match them.
//
//	next := current.Clone()
//	next.Connect(1, 3)
//	peers := next.PeersToSend(1)
//
// The JSON of a Network is a stored format, and commands also send it to slices. Fields can be added to it,
// but never renamed or removed.
package record
