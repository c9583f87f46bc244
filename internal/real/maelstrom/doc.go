// Package maelstrom runs the core as a node of Jepsen's Maelstrom (github.com/jepsen-io/maelstrom).
//
// Maelstrom starts a program many times, passes lines of JSON between the copies and its own clients, cuts
// the network, and judges what the clients saw. A node reads these lines from its standard input, and writes
// its own to its standard output. Run is such a node.
//
// node.go reads and writes the lines, requests.go answers the clients, and driver.go drives the core.
// doc/dev/drivers.md walks through the last one.
package maelstrom
