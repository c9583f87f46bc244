// Package running has the state of the command that is running: its streams, the global flags, and the network that
// they name. A [Command] prints results on stdout, as text or JSON, and notes and progress on stderr.
//
//	network, err := c.Open(node)
//	err = c.PrintFor(network.Record(), result)
package running
