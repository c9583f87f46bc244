package cli

import (
	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/text"
	"gossip/internal/base/version"
)

type versionResult struct{ version.Build }

func newVersionCommand(c *running.Command) *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "Print the version",
		Long: "Print the version of gossip, the commit it was built from, and the Go version. A program with your own " +
			"protocols names your module and its commit.\n\n" +
			exit.Status(),
		Example: "  gossip version\n  gossip version -o json",
		Args:    syntax.Wants(),
		RunE:    func(*cobra.Command, []string) error { return c.Print(versionResult{version.Current()}) },
	}
}

func (r versionResult) WriteText(p text.Page) error {
	p.Printf("gossip %s\n", r.Build)
	return nil
}
