// Package complete has the functions that complete words in the shell: nodes, networks, topics, topologies, protocols,
// parameters, metrics and faults, also as items of a list.
//
//	complete.Register(cmd, map[string]complete.Func{"peers": complete.NodeList(c)})
package complete
