// Command gossip-node runs one node, like `gossip node`, with the same flags. It lacks the other commands and
// their libraries, so its processes take less memory. gossip starts nodes from it if it is in the same
// directory and of the same version.
package main

import (
	"os"

	"gossip/internal/cluster/nodecmd"
)

func main() {
	ctx, process := nodecmd.NewProcess()
	process.Exit(nodecmd.Main(ctx, os.Args[1:], process.Stdout, process.Stderr))
}
