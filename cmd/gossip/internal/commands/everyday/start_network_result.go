package everyday

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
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

	Resumed bool                   `json:"resumed,omitempty"` // false for a new network, even with --resume
	Nodes   []netprint.StartedNode `json:"nodes"`
	ReadyMS int64                  `json:"ready_ms"`
	FileIDs []int                  `json:"file_ids,omitempty"` // see topology.Graph.FileIDs
	Damaged []cluster.Damage       `json:"damaged,omitempty"`  // the journals that --resume found damaged
}

// announceStart prints the result of a start. If printing fails, it stops a network that runs in the foreground,
// because such a network must not outlive its command.
func announceStart(ctx context.Context, c *running.Command, network *cluster.Network, r startNetworkResult,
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

	return problem.Wrap(err, "the network is running, but its nodes could not be listed").
		WithCommand(cluster.StopCommand("to stop it", c.Network))
}

// printStarted prints the warnings about a new network, completes the result from the network's record, and prints it.
func printStarted(c *running.Command, rec record.Network, r startNetworkResult) error {
	netprint.NoteLoss(c, rec)
	if rec.KeyFile == "" { // without TLS, a network beyond loopback serves any caller
		nodecmd.WarnIfOpenBeyondLoopback(c.Err, rec.Host)
	}
	if rec.HasMembership() && !c.Quiet {
		c.UnlessJSON().Inform("membership %s chooses the peers; list-nodes shows the current ones", rec.Membership)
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
		r.Nodes = append(r.Nodes, netprint.NewStartedNode(&rec, node, peers))
		nodes = append(nodes, cluster.NewPeers{ID: node.ID, Peers: peers})
	}

	err := netprint.Nodes(c, r, rec, "Started", "Starting %s with", nodes)
	// The advice is for a terminal only: a script gets exactly the lines that the original Python program prints.
	if c.OutTerminal && !c.Quiet && !c.WantsJSON() {
		c.Printf("\n%s\n", portsText(rec))
		for _, line := range c.Target().Lines(firstCommand(rec)) {
			c.Printf("%s\n", line)
		}
	}
	return errors.Join(err, c.Out.Flush())
}

// portsText says where the nodes listen.
func portsText(rec record.Network) string {
	if len(rec.Hosts) > 0 {
		return "The nodes listen on " + text.Count(len(rec.Hosts), "host") + "; list-nodes has their ports."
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
func firstCommand(rec record.Network) problem.Command {
	switch {
	case rec.SpreadsMessages() != nil:
		return problem.NewCommand("Try", "list-nodes")
	case rec.ProtocolInfo().Reliable:
		return problem.NewCommand("Try", "send-message", rec.Nodes[0].ID, "hello", "--wait")
	}
	return problem.NewCommand("Try", "send-message", rec.Nodes[0].ID, "hello")
}

// stayInForeground waits until the user ends the command, and then stops the network. It also returns when
// another command has stopped the network.
func stayInForeground(ctx context.Context, c *running.Command, network *cluster.Network) error {
	c.Inform("the network is running; press Ctrl-C to stop it")
	isStopped, err := observe.AwaitEnd(ctx, network)
	if err != nil {
		return err
	}
	if isStopped {
		c.Inform("the network was stopped by another command")
		return nil
	}

	// ctx has ended, so stopping needs another context.
	if err := network.Stop(context.WithoutCancel(ctx)); err != nil {
		return err
	}
	return c.Print(stopNetworkResult{Stopped: []string{c.Network}})
}
