package cli

import (
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
)

// runResume restarts a durable network, for --resume.
func runResume(cmd *cobra.Command, c *cli, opts *startNetworkOptions, started time.Time) error {
	if err := checkResumeFlags(cmd); err != nil {
		return err
	}
	stateDir, err := c.findStateDir()
	if err != nil {
		return err
	}
	if opts.Open, err = opts.open.OnLoopback(c.getenv); err != nil {
		return err
	}

	network, damaged, err := stateDir.Resume(cmd.Context(), cluster.ResumeOptions{
		StartOptions: opts.StartOptions,
		MovePorts:    cmd.Flags().Changed("ports-origin"),
		SetAccess:    cmd.Flags().Changed("open"),
	})
	c.eraseProgress()
	if err != nil {
		return err
	}

	if opts.open.IsSet() && network.Record().KeyFile != "" {
		c.note("note: --open is ignored: the network uses TLS, and serves callers that have its key")
	}
	for _, d := range damaged {
		c.noteDamage(d.Node, d.What)
	}

	result := startNetworkResult{ReadyMS: time.Since(started).Milliseconds(), Damaged: damaged}
	if err := announceStart(cmd.Context(), c, network, result, opts.foreground); err != nil {
		return err
	}
	if opts.foreground {
		return stayInForeground(cmd.Context(), c, network)
	}
	return nil
}

// checkResumeFlags refuses the arguments and flags that would change the saved settings of a network.
func checkResumeFlags(cmd *cobra.Command) error {
	allowed := strings.Fields("resume durable open ports-origin foreground timeout quiet verbose")
	refused := cmd.Flags().Args()
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains(allowed, f.Name) {
			refused = append(refused, "--"+f.Name)
		}
	})

	if len(refused) > 0 {
		return problem.Usagef("--resume restarts a network with its saved settings, and cannot change them").
			WithHint("omit " + text.Printable(strings.Join(refused, " ")))
	}
	return nil
}
