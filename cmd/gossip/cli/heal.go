package cli

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
)

func newHealCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:   "heal [NAME]...",
		Short: "Clear active faults",
		Long: `
Clear the named faults: links are restored, paused nodes resume, and crashed nodes are restarted. gossip
faults lists the names. Without a NAME, all faults are cleared except the link settings, such as latency and loss.
To clear those, name them explicitly. After an injected setting, the one with which the network was started
applies again.

` + exitStatus(exitTimedOut, exitNotRunning, exitBusy),
		Example: "  gossip heal\n  gossip heal partition slow-2\n  gossip heal latency loss",
		Args:    cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, names []string) error {
			c.process.OnClosedPipe(nodecmd.PipeWaits) // finish healing even if nobody reads the output
			network, err := c.open()
			if err != nil {
				return err
			}

			release := holdSignals() // the change must not be left incomplete
			defer release()
			healed, err := network.Heal(cmd.Context(), names...)
			if healed == nil && err == nil {
				c.informUnlessJSON("%s", nothingHealed(network.Record().Faults))
			}
			printErr := c.print(newFaultsResult(network.Record(), healed...))
			c.noteUncovered(network.Record(), healed)
			c.noteDeadWithoutFault(network)
			return errors.Join(err, printErr)
		},
	}
}

// noteDeadWithoutFault names the dead nodes that heal does not restart, such as after kill -9.
func (c *cli) noteDeadWithoutFault(network *cluster.Network) {
	rec := network.Record()
	var dead []int
	var args []string
	for _, id := range rec.IDs() {
		if !network.Alive(id) && !rec.InFault(fault.Down, id) {
			dead = append(dead, id)
			args = append(args, strconv.Itoa(id))
		}
	}

	if len(dead) > 0 {
		c.note("%s dead, but not because of a fault; run gossip restart-node %s",
			text.NodesAre(dead), strings.Join(args, " "))
	}
}

// nothingHealed explains why a plain "gossip heal", without names, has cleared nothing. That command clears all faults
// except link settings, so active holds only link settings.
func nothingHealed(active []record.Fault) string {
	if len(active) == 0 {
		return "nothing to heal: no faults are active"
	}
	names := faultNames(active)
	return fmt.Sprintf("nothing was cleared; still active: %s\n"+
		"hint: link settings are cleared only by name: gossip heal %s",
		text.And(names), strings.Join(names, " "))
}

func faultNames(faults []record.Fault) (names []string) {
	for _, f := range faults {
		names = append(names, f.Name)
	}
	return names
}
