package cli

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/live/exporter"
)

func newMetricsCommand(c *cli) *cobra.Command {
	var addr string
	cmd := &cobra.Command{
		Use:   "metrics [--listen HOST:PORT | -o text | -o json]",
		Short: "Serve the metrics of all nodes for Prometheus",
		Long: `
Serve the metrics of all nodes for Prometheus at http://HOST:PORT/metrics. The command runs until you press
Ctrl-C, and then exits with code 0. With -o text or -o json, it prints the metrics once instead.

gossip_node_up is 0 for a node that does not respond within five seconds, or in time for the scrape. While the
network is stopped, Prometheus shows the target as down.

The metrics of simulations are a different set; see gossip help simulate-metrics.

` + exitStatus(exitNotRunning, exitBusy),
		Example: "  gossip metrics\n  gossip metrics -o text | grep links_down",
		Args:    wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runMetrics(cmd.Context(), c, addr, cmd.Flags().Changed("output"))
		},
	}
	cmd.Flags().StringVar(&addr, "listen", "127.0.0.1:9464",
		"`address` to serve the metrics on, as HOST:PORT; port 0 picks a free port")
	return cmd
}

// runMetrics serves the metrics at addr, or prints them once if -o was given.
func runMetrics(ctx context.Context, c *cli, addr string, hasOutputFlag bool) error {
	network, err := c.open()
	if problem.KindOf(err) == problem.NotRunning {
		hint := problem.HintOf(err) + "\nfor the metrics of simulations, see gossip help simulate-metrics"
		err = problem.WithHint(err, hint)
	}
	if err != nil {
		return err
	}

	if c.wantsJSON() {
		nodes, err := network.Nodes(ctx)
		if err != nil {
			return err
		}
		return c.printJSON(nodes)
	}

	dir, err := c.findStateDir()
	if err != nil {
		return err
	}
	if hasOutputFlag { // -o text
		return exporter.Write(ctx, c.out, dir, c.network)
	}

	listener, err := nodecmd.Listen(ctx, addr)
	if err != nil {
		return err
	}
	c.printf("Serving metrics of network %s at http://%s/metrics\n", c.network, listener.Addr())
	if err := c.flush(); err != nil {
		return errors.Join(err, listener.Close())
	}
	return serve(ctx, listener, metricsMux(dir, c.network))
}
