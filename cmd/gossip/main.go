// Command gossip is a laboratory for gossip networks. It starts networks of real node processes, sends
// messages through them, shows every path that a message took, and draws, changes and stops networks.
package main

import "gossip/cmd/gossip/cli"

func main() { cli.Main() }
