// Command gossip-node runs one node, like `gossip node`, with the same flags. It lacks the other commands and
// their libraries, so its processes take less memory. gossip starts nodes from it if it is in the same
// directory and of the same version.
package main

import (
	"context"
	"os"
	"os/signal"

	"gossip/internal/nodecmd"
)

func main() {
	ctx, release := signal.NotifyContext(context.Background(), nodecmd.EndingSignals()...)
	context.AfterFunc(ctx, release) // a second signal ends the process at once
	os.Exit(nodecmd.Main(ctx, os.Args[1:], os.Stdout, os.Stderr))
}
