package main

import (
	"github.com/spf13/cobra"

	"gossip/internal/nodecmd"
)

func newNodeCommand(c *cli) *cobra.Command {
	o := nodecmd.NewOptions()
	cmd := &cobra.Command{
		Use:   "node --id ID --listen HOST:PORT [--peer ID=HOST:PORT]...",
		Short: "Run one node in the foreground",
		Long: `
Run one node of a network in the foreground, by hand or under any process manager. start-network runs one
such process for each node, or the smaller program gossip-node if that is installed beside gossip. The node
logs to standard error. On SIGTERM, Ctrl-C or the request /STOP it first hands on what it accepted, and then
ends.

Two nodes are linked when each names the other as a --peer. Both must speak the same protocol. The weight
of a peer, 1 unless given, is for protocols with peers=weighted.

With a --membership one --peer that runs is enough to join. Nodes that share a --key-file use UDP, too.

The node serves only the user who runs it, and root. Beyond loopback it serves those who prove its
--key-file, over TLS and without UDP. With --open it serves everybody.

` + exitStatus(exitBusy),
		Example: `  gossip node --id 1 --listen 127.0.0.1:9001 --peer 2=127.0.0.1:9002
  gossip node --id 2 --listen 127.0.0.1:9002 --peer 1=127.0.0.1:9001
  gossip node --id 3 --listen 127.0.0.1:9003 --protocol averaging --value 36.6`,
		Args: wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Network = c.network
			return o.Run(cmd.Context(), c.err)
		},
	}
	o.AddFlags(cmd.Flags())
	registerProtocolCompletions(cmd)
	for _, name := range nodecmd.RequiredFlags() {
		_ = cmd.MarkFlagRequired(name) // the flag is there
	}
	return cmd
}
