// Package maelstrom runs the core as a node of Jepsen's Maelstrom (github.com/jepsen-io/maelstrom).
//
// Maelstrom starts many copies of a program, passes lines of JSON between the copies and its own clients, partitions
// the network, and checks what the clients saw. A node reads these lines from its standard input, and writes its own
// lines to its standard output. Run implements such a node.
//
// node.go reads and writes the lines, requests.go answers the clients, and driver.go drives the core.
// doc/dev/drivers.md walks through driver.go.
package maelstrom
