package main

import (
	"errors"

	"github.com/spf13/cobra"

	"gossip/internal/exporter"
	"gossip/internal/nodecmd"
)

func newMetricsCommand(c *cli) *cobra.Command {
	var addr string
	cmd := &cobra.Command{
		Use:        "metrics [--listen HOST:PORT | -o text | -o json]",
		Short:      "Serve the figures of all nodes for Prometheus",
		SuggestFor: []string{"prometheus", "exporter", "stats"},
		Long: `
Serve the figures of all nodes for Prometheus, at http://HOST:PORT/metrics, until Ctrl-C; the exit code is
then 0. With -o text or -o json they are printed once instead. Nodes that do not reply within five seconds
have gossip_node_up 0. While the network is stopped, Prometheus shows the target as down.

` + exitStatus(exitNotRunning, exitBusy),
		Example: "  gossip metrics\n  gossip metrics -o text | grep links_down",
		Args:    wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			network, err := c.open()
			if err != nil {
				return err
			}
			if c.wantsJSON() {
				nodes, err := network.Nodes(cmd.Context())
				if err != nil {
					return err
				}
				return c.printJSON(nodes)
			}
			dir, err := c.findStateDir()
			if err != nil {
				return err
			}
			if cmd.Flags().Changed("output") {
				return exporter.Write(c.out, dir, c.network)
			}
			listener, err := nodecmd.Listen(cmd.Context(), addr)
			if err != nil {
				return err
			}
			c.printf("Metrics of network %s are at http://%s/metrics\n", c.network, listener.Addr())
			if err := c.flush(); err != nil {
				return errors.Join(err, listener.Close())
			}
			return serve(cmd.Context(), listener, metricsMux(dir, c.network))
		},
	}
	cmd.Flags().StringVar(&addr, "listen", "127.0.0.1:9464", "`address` to serve at; port 0 is any free one")
	return cmd
}
