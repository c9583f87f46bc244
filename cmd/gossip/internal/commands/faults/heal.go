package faults

import (
	"errors"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
)

// NewHeal returns the command heal.
func NewHeal(c *running.Command) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "heal [all | NAME... | FAULT]",
		Short: "Clear active faults",
		Long: `
Clear faults: links are restored, paused nodes resume, and crashed nodes are restarted.

  gossip heal all    undoes everything that gossip fault has done
  gossip heal        does the same, but keeps link settings such as latency
  gossip heal NAME   clears one fault; gossip faults lists the names
  gossip heal FAULT  clears one fault, given by its text, such as crash 3
[details]

When you clear a link setting, the value with which the network was started applies again. To clear that value too,
name the setting, as in gossip heal latency.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy),
		Example: "  gossip heal all\n  gossip heal crash 3\n  gossip heal partition slow-2\n  gossip heal latency loss",
		Args:    cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, names []string) error {
			c.Process.OnClosedPipe(nodecmd.PipeWaits) // finish healing even if nobody reads the output
			network, err := c.Open()
			if err != nil {
				return err
			}

			release := running.HoldSignals() // the change must not be left incomplete
			defer release()

			baseline := network.Baseline()
			healed, err := network.Heal(cmd.Context(), names...)
			printErr := c.Print(netprint.NewFaultList(network.Record(), healed...))
			noteUncovered(c, network.Record(), healed)
			if err == nil && (len(names) == 0 || healed == nil) {
				reportRemaining(c, network.Record().Faults, healed)
			}

			if err == nil {
				err = network.Confirm(cmd.Context(), baseline)
			}
			if !errors.Is(err, problem.NotRunning) {
				noteDeadWithoutFault(c, network)
			}
			return errors.Join(err, printErr)
		},
	}
	cmd.ValidArgsFunction = complete.ActiveFaults(c)
	return cmd
}

// noteDeadWithoutFault names the dead nodes that heal does not restart, such as after kill -9.
func noteDeadWithoutFault(c *running.Command, network *cluster.Network) {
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
		c.PrintNotes(note.Newf("%s dead, but not because of a fault", text.NodesAre(dead)).
			Offer("", "restart-node", args))
	}
}

// reportRemaining names the injected link settings that heal has left active, or says why it has cleared nothing.
func reportRemaining(c *running.Command, active, healed []record.Fault) {
	injected := slices.DeleteFunc(slices.Clone(active), func(f record.Fault) bool { return !f.IsInjected() })
	switch {
	case len(injected) > 0:
		c.UnlessJSON().PrintNotes(note.Newf("still active: %s", quotedFaults(injected)).
			Offer("to clear link settings too", "heal", cluster.AllFaults))
	case healed == nil && len(active) > 0:
		c.UnlessJSON().Inform("nothing to heal: the network was started with %s", quotedFaults(active))
	case healed == nil:
		c.UnlessJSON().Inform("nothing to heal: no faults are active")
	}
}

func quotedFaults(faults []record.Fault) string {
	var texts []string
	for _, f := range faults {
		texts = append(texts, f.Quoted())
	}
	return text.And(texts)
}
