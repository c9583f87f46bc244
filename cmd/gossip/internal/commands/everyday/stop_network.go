package everyday

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
)

type stopNetworkResult struct {
	Stopped []string `json:"stopped"`
	all     bool     // --all was given, so the text names the networks
}

func (r stopNetworkResult) WriteText(p text.Page) error {
	for _, network := range r.Stopped {
		if r.all {
			p.Printf("Gossip network %s stopped\n", network)
		} else {
			p.Printf("Gossip network stopped\n")
		}
	}
	return nil
}

// NewStopNetwork returns the command stop-network.
func NewStopNetwork(c *running.Command) *cobra.Command {
	var all, forget bool
	cmd := &cobra.Command{
		Use:   "stop-network [--all | --forget]",
		Short: "Stop the network",
		Long: `
Stop every node of the network and release its ports. The logs remain available until the network is started
again.

The messages are lost, unless the network was started with --durable. In that case, gossip start-network --resume
restores them.

With --all, the command stops every network, and succeeds even if none is running.

If machines or containers share the state directory, a network can be stopped only where it was started. If that
machine has been restarted, renamed or removed, --forget records its network as stopped, without ending any process.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy),
		Example: "  gossip stop-network\n  gossip stop-network -N demo\n  gossip stop-network --all",
		Args:    syntax.Wants(),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if all && cmd.Flags().Changed("network") {
				return problem.Usagef("--all and --network cannot be used together").
					WithHint("use --all to stop every network, or -N NAME to stop one")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			c.Process.OnClosedPipe(nodecmd.PipeWaits) // finish stopping even if nobody reads the output
			if all {
				return stopAll(cmd.Context(), c)
			}
			if err := stopOne(cmd.Context(), c, forget); err != nil {
				return err
			}
			return c.Print(stopNetworkResult{Stopped: []string{c.Network}})
		},
	}

	cmd.Flags().BoolVar(&all, "all", false, "stop every network")
	cmd.Flags().BoolVar(&forget, "forget", false, "record a network of another machine as stopped")
	syntax.MarkExclusive(cmd, "all", "forget")
	return cmd
}

// stopOne stops the network of --network. With forget, a network of another machine is only recorded as stopped.
func stopOne(ctx context.Context, c *running.Command, forget bool) error {
	stateDir, err := c.FindStateDir()
	if err != nil {
		return err
	}
	if !forget {
		return stateDir.Stop(ctx, c.Network)
	}

	machine, err := stateDir.Forget(ctx, c.Network)
	if err != nil {
		return err
	}
	if machine != "" { // Forget really stops a network of this machine, and then returns no name
		c.UnlessJSON().Note("the network is only recorded as stopped; no process on %s was ended",
			text.Printable(machine))
	}
	return nil
}

func stopAll(ctx context.Context, c *running.Command) error {
	stateDir, err := c.FindStateDir()
	if err != nil {
		return err
	}

	stopped, err := stateDir.StopAll(ctx)
	if stopped == nil { // the networks could not be listed
		return err
	}

	if len(stopped) == 0 && err == nil {
		c.UnlessJSON().Inform("no network is running")
	}
	printErr := c.Print(stopNetworkResult{Stopped: stopped, all: true})
	return errors.Join(err, printErr)
}
