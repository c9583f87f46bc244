package faults

import (
	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
)

// NewFaults returns the command faults.
func NewFaults(c *running.Command) *cobra.Command {
	return &cobra.Command{
		Use:   "faults",
		Short: "List the active faults (its help has the fault syntax)",
		Long: "List the active faults of the network, each with the name that gossip heal accepts. The JSON\n" +
			"also lists the link settings with which the network was started, which have no \"run\".\n\n" +
			"gossip fault and gossip simulate --fault accept these kinds of fault:\n\n" +
			text.Indent(fault.Help()) + "\n" + helppage.DetailsMarker + exit.Status(exit.NotRunning),
		Example: "  gossip faults",
		Args:    syntax.Wants(),
		RunE: func(*cobra.Command, []string) error {
			network, err := c.Open()
			if err != nil {
				return err
			}

			rec := network.Record()
			result := netprint.ActiveFaults(netprint.NewFaultList(rec, rec.Faults...))
			if len(result.Injected()) == 0 {
				c.UnlessJSON().Inform("no active faults")
			}
			return c.Print(result)
		},
	}
}
