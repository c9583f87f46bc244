// Command gossip-node runs one node, like `gossip node`, with the same flags. It lacks the other commands and
// their libraries, so its processes take less memory. gossip starts its nodes with gossip-node if both programs
// are in the same directory and have the same version.
package main

import (
	"os"

	"gossip/internal/cluster/nodecmd"
)

func main() {
	ctx, process := nodecmd.NewProcess()
	code := nodecmd.Main(ctx, os.Args[1:], process.Stdout, process.Stderr)
	process.Exit(code)
}
