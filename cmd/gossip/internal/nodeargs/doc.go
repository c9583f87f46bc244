// Package nodeargs reads the arguments that name nodes of a running network, by ID or by the name from a graph file.
// It also chooses the node to contact if the user names none.
package nodeargs
