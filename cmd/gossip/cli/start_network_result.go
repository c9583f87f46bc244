package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/live/observe"
	"gossip/internal/plugin/catalog"
)

type startNetworkResult struct {
	Network  string          `json:"network"`
	Preset   string          `json:"preset,omitempty"`
	Topology record.Topology `json:"topology"`
	Protocol struct {
		Name   string            `json:"name"`
		Params map[string]string `json:"params"` // all parameters, including the defaults
	} `json:"protocol"`
	Membership string            `json:"membership"`
	Signed     bool              `json:"signed,omitempty"`
	Compress   bool              `json:"compress,omitempty"`
	Scenario   map[string]string `json:"scenario"` // see settings.Network.Texts

	Resumed bool                `json:"resumed,omitempty"` // false for a new network, even with --resume
	Nodes   []startedNodeResult `json:"nodes"`
	ReadyMS int64               `json:"ready_ms"`
	FileIDs []int               `json:"file_ids,omitempty"` // see topology.Graph.FileIDs
	Damaged []cluster.Damage    `json:"damaged,omitempty"`  // the journals that --resume found damaged
}

// announceStart prints the result of a start. If printing fails, it stops a network that runs in the foreground,
// because such a network must not outlive its command.
func announceStart(ctx context.Context, c *cli, network *cluster.Network, r startNetworkResult,
	foreground bool) error {
	err := printStarted(c, network.Record(), r)
	if err == nil {
		return nil
	}

	if foreground {
		stopErr := network.Stop(context.WithoutCancel(ctx))
		if stopErr != nil {
			return stopErr
		}
		return fmt.Errorf("the network was stopped, because its nodes could not be listed: %w", err)
	}

	err = fmt.Errorf("the network is running, but its nodes could not be listed: %w", err)
	return problem.WithHint(err, "gossip stop-network -N "+c.network)
}

// printStarted prints the warnings about a new network, completes the result from the network's record, and prints it.
func printStarted(c *cli, rec record.Network, r startNetworkResult) error {
	c.noteLoss(rec)
	if rec.KeyFile == "" { // without TLS, a network beyond loopback serves any caller
		nodecmd.WarnIfOpenBeyondLoopback(c.err, rec.Host)
	}
	if rec.HasMembership() && !c.quiet {
		c.informUnlessJSON("membership %s chooses the peers; gossip list-nodes shows the current ones",
			rec.Membership)
	}

	r.Network = rec.Network
	r.Resumed = rec.Resumed
	r.Topology = rec.Topology
	r.Membership = cmp.Or(rec.Membership, catalog.Static)
	r.Protocol.Name, r.Protocol.Params = rec.Settings()
	r.Signed = rec.NodeSettings().Signed
	r.Compress = rec.NodeSettings().Compress
	r.Scenario = rec.Scenario()

	var nodes []cluster.NewPeers
	for _, node := range rec.Nodes {
		peers := rec.PeerIDs(node.ID)
		r.Nodes = append(r.Nodes, newStartedNode(&rec, node, peers))
		nodes = append(nodes, cluster.NewPeers{ID: node.ID, Peers: peers})
	}

	err := c.printNodes(r, rec, "Started", "Starting %s with", nodes)
	// The advice is for a terminal only: a script gets exactly the lines that the original Python program prints.
	if c.outTerminal && !c.quiet && !c.wantsJSON() {
		c.printf("\n%s\nTry: %s\n", portsText(rec), c.firstCommand(rec))
	}
	return errors.Join(err, c.out.Flush())
}

// portsText says where the nodes listen.
func portsText(rec record.Network) string {
	if len(rec.Hosts) > 0 {
		return "The nodes listen on " + text.Count(len(rec.Hosts), "host") + "; gossip list-nodes has their ports."
	}

	var ports []int
	for _, node := range rec.Nodes {
		addr, _ := netip.ParseAddrPort(node.Addr) // the address is valid, because the node listens on it
		ports = append(ports, int(addr.Port()))
	}

	security := ""
	if rec.KeyFile != "" {
		security = ", with TLS"
	}

	if len(ports) == 1 {
		return fmt.Sprintf("The node listens on %s, port %d%s.", rec.Host, ports[0], security)
	}
	return fmt.Sprintf("The nodes listen on %s, ports %d to %d%s.", rec.Host, slices.Min(ports), slices.Max(ports),
		security)
}

// firstCommand returns a command to suggest to the user who has just started a network.
func (c *cli) firstCommand(rec record.Network) string {
	command := "gossip list-nodes"
	spreadsMessages := rec.SpreadsMessages() == nil
	if spreadsMessages {
		command = fmt.Sprintf("gossip send-message %d hello", rec.Nodes[0].ID)
		if rec.ProtocolInfo().Reliable {
			command += " --wait"
		}
	}

	if c.stateDir != "" {
		command += " --state-dir " + text.Printable(text.ShellWord(c.stateDir))
	}
	return c.nameNetwork(command)
}

// addListFlags declares --quiet and --verbose, which control how printNodes lists the nodes.
func (c *cli) addListFlags(cmd *cobra.Command) {
	cmd.Flags().BoolVarP(&c.quiet, "quiet", "q", false, "print only warnings and errors")
	cmd.Flags().BoolVarP(&c.verbose, "verbose", "v", false, "list every node, even if there are 50 or more")
	markExclusive(cmd, "quiet", "verbose")
}

// printNodes prints the result of a command that has given nodes new peers. As text, it prints a line with the peers of
// each node. The line begins with introFormat, such as "Starting %s with", where %s is the node's name. For a large
// network it prints only a summary line, which begins with verb, such as "Started".
func (c *cli) printNodes(result any, rec record.Network, verb, introFormat string, nodes []cluster.NewPeers) error {
	switch {
	case c.wantsJSON():
		return c.printJSON(result)
	case c.quiet:
		return nil
	}

	const manyNodes = 50
	p := c.page(rec)
	if len(nodes) >= manyNodes && !c.verbose {
		p.Printf("%s %d nodes: %s\n", verb, len(nodes), topologyText(rec.Topology))
		return nil
	}
	for _, node := range nodes {
		printPeers(p, fmt.Sprintf(introFormat, p.Name(node.ID)), node.Peers)
	}
	return nil
}

// stayInForeground waits until the user ends the command, and then stops the network. It also returns when
// another command has stopped the network.
func stayInForeground(ctx context.Context, c *cli, network *cluster.Network) error {
	c.inform("the network is running; press Ctrl-C to stop it")
	isStopped, err := observe.AwaitEnd(ctx, network)
	if err != nil {
		return err
	}
	if isStopped {
		c.inform("the network was stopped by another command")
		return nil
	}

	// ctx has ended, so stopping needs another context.
	if err := network.Stop(context.WithoutCancel(ctx)); err != nil {
		return err
	}
	return c.print(stopNetworkResult{Stopped: []string{c.network}})
}
