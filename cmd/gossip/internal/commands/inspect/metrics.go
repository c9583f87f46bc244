package inspect

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/cmd/gossip/internal/webui"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/live/exporter"
)

// NewMetrics returns the command metrics.
func NewMetrics(c *running.Command) *cobra.Command {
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

` + exit.Status(exit.NotRunning, exit.Busy),
		Example: "  gossip metrics\n  gossip metrics -o text | grep links_down",
		Args:    syntax.Wants(),
		PreRunE: func(*cobra.Command, []string) error { return nodecmd.CheckListen(addr) },
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runMetrics(cmd.Context(), c, addr, cmd.Flags().Changed("output"))
		},
	}
	cmd.Flags().StringVar(&addr, "listen", "127.0.0.1:9464",
		"`address` to serve the metrics on, as HOST:PORT; port 0 picks a free port")
	return cmd
}

// runMetrics serves the metrics at addr, or prints them once if -o was given.
func runMetrics(ctx context.Context, c *running.Command, addr string, hasOutputFlag bool) error {
	network, err := c.Open()
	if problem.KindOf(err) == problem.NotRunning {
		err = problem.Wrap(err, "").
			WithCommand(problem.ExactCommand("for the metrics of simulations", "help", "simulate-metrics"))
	}
	if err != nil {
		return err
	}

	if c.WantsJSON() {
		nodes, err := network.Nodes(ctx)
		if err != nil {
			return err
		}
		return c.PrintJSON(nodes)
	}

	dir, err := c.FindStateDir()
	if err != nil {
		return err
	}
	if hasOutputFlag { // -o text
		return exporter.Write(ctx, c.Out, dir, c.Network)
	}

	listener, err := nodecmd.Listen(ctx, addr)
	if err != nil {
		return err
	}
	c.Printf("Serving metrics of network %s at http://%s/metrics\n", c.Network, listener.Addr())
	if err := c.Flush(); err != nil {
		return errors.Join(err, listener.Close())
	}
	return webui.Serve(ctx, listener, webui.MetricsMux(dir, c.Network))
}
