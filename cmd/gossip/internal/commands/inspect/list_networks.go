package inspect

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/topology"
)

type listNetworksResult struct {
	Networks []cluster.Summary `json:"networks"`
}

// NewListNetworks returns the command list-networks.
func NewListNetworks(c *running.Command) *cobra.Command {
	return &cobra.Command{
		Use:   "list-networks",
		Short: "List all networks, running or not",
		Long: `
List all of your networks, including those that are no longer running but whose logs are still kept. A
network is in one of these states:

  starting   another command is starting it
  running    all nodes are running
  partly     some nodes have died or are unreachable
  stopped    it was stopped
  died       all nodes have exited, although the network was not stopped
  damaged    its state file cannot be read
  elsewhere  it was started on another machine or in another container

For durable networks, DATA says whether messages or keys are on disk: saved, none or unknown.

[details]
A network that "holds hosts" has left something on other machines, such as a Nomad job. gossip stop-network releases
them.

` + exit.Status(),
		Example: "  gossip list-networks\n  gossip list-networks -o json",
		Args:    syntax.Wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			stateDir, err := c.FindStateDir()
			if err != nil {
				return err
			}
			networks, err := stateDir.Networks(cmd.Context())
			if err != nil {
				return err
			}

			for _, n := range networks {
				if n.Problem != "" {
					c.UnlessJSON().Inform("network %q: %s", n.Network, text.Printable(n.Problem))
				}
				if n.HoldsHosts {
					held := note.Newf("network %q may still have a Nomad job, a key or processes on other hosts",
						n.Network)
					held.Command = new(cluster.StopCommand("to release them", n.Network))
					c.UnlessJSON().PrintNotes(held)
				}
			}
			if len(networks) == 0 {
				c.UnlessJSON().PrintNotes(note.Newf("there are no networks").Offer("to start one", "start-network"))
			}
			return c.Print(listNetworksResult{networks})
		},
	}
}

func (r listNetworksResult) WriteText(p text.Page) error {
	if len(r.Networks) == 0 {
		return nil
	}

	var t text.Table
	titles := []string{"NETWORK", "STATE", "NODES", "TOPOLOGY", "PORTS", "STARTED"}
	if slices.ContainsFunc(r.Networks, func(n cluster.Summary) bool { return n.Durable }) {
		titles = append(titles, "DATA")
	}
	t.Row(titles...)

	for _, n := range r.Networks {
		cells := networkCells(n)
		t.Row(cells[:len(titles)]...)
	}
	return t.Write(p)
}

// networkCells returns the row of a network, including the column DATA.
func networkCells(n cluster.Summary) []string {
	state := string(n.Condition)
	if n.HoldsHosts {
		state += ", holds hosts"
	}
	if n.CreatedNS == 0 { // without a state file, the other columns are unknown
		return []string{n.Network, state, "-", "-", "-", "-", "-"}
	}

	nodes := strconv.Itoa(n.Nodes)
	if n.Condition == cluster.PartlyRunning {
		nodes = fmt.Sprintf("%d of %d", n.Alive, n.Nodes)
	}
	ports := fmt.Sprintf("%s:%d+", n.Host, n.PortsOrigin)
	if len(n.Hosts) > 0 {
		ports = "on " + text.Count(len(n.Hosts), "host")
	}
	started := time.Unix(0, n.CreatedNS).Format(time.DateTime)
	data := cmp.Or(string(n.Data), "-")
	return []string{n.Network, state, nodes, topology.UsualName(n.Topology.Kind), ports, started, data}
}
