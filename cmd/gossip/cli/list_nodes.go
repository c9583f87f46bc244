package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/plugin/catalog"
)

type listNodesResult struct {
	Network    string            `json:"network"`
	Protocol   string            `json:"protocol"`
	Membership string            `json:"membership"`
	Params     map[string]string `json:"params"` // all parameters of the protocol
	Signed     bool              `json:"signed,omitempty"`
	Compress   bool              `json:"compress,omitempty"`
	Scenario   map[string]string `json:"scenario"` // see settings.Network.Texts
	Nodes      []nodeResult      `json:"nodes"`
	Opinions   observe.Opinions  `json:"opinions,omitempty"`
	faultsResult
	*metricsResult      // only with --metrics
	aggregates     bool // the protocol computes a mean
	learns         bool // it trains a model
}

type nodeResult struct {
	cluster.NodeInfo
	Conduct  gossip.Conduct `json:"conduct,omitempty"` // by the active faults; absent if the node is honest
	UptimeMS int64          `json:"uptime_ms"`
	Estimate any            `json:"estimate,omitempty"` // only if the protocol aggregates; null if the node has none

	TestError any `json:"test_error,omitempty"` // only if the protocol learns; null if the node does not respond

	Metrics map[string]float64 `json:"metrics,omitempty"` // only with --metrics
}

func newListNodesCommand(c *cli) *cobra.Command {
	var withMetrics bool
	cmd := &cobra.Command{
		Use:        "list-nodes",
		Aliases:    []string{"ps"},
		Short:      "List the nodes of the network and their status",
		SuggestFor: []string{"status", "ls", "nodes"},
		Long: `
List the nodes of the network with their address, process ID, state, message count, memory use, uptime and
peers. gossip ps is an alias. If the protocol computes a mean, each node's estimate replaces the message
count, and if it trains a model, the node's test error does. If the network spans several machines, each
node's host is shown too. If the nodes have names from a graph file, these are shown as well.

A node is in one of these states:

  running      it responds
  stalled      it did not respond within two seconds
  dead         its process has exited
  unreachable  its host does not respond (only on several machines)

A "!" after a peer means that the link to that peer is down. "(full)" after the message count means that the
node had no room to store a message; see start-network --store-limit. "(state full)" means the same for the
shared state. "(drop)", "(corrupt)" or "(lie)" after the state marks a Byzantine node; see gossip help faults.

Below the table, the command lists any members that nodes consider suspect, dead or left, the active faults,
the messages that nodes rejected for lack of a valid signature, and any requests that nodes refused because
they could not identify the caller as their owner.

--metrics adds the metrics that the protocol and the membership define, such as the size of a mesh and the
fraction of it that Byzantine nodes hold. They are means over the honest nodes that respond, and the JSON also
has the values of each node. gossip help simulate-metrics defines them.

` + exitStatus(exitNotRunning),
		Example: "  gossip list-nodes\n  gossip list-nodes --metrics\n  gossip ps -N demo -o json",
		Args:    wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			network, err := c.open()
			if err != nil {
				return err
			}
			nodes, err := network.Nodes(cmd.Context())
			if err != nil {
				return err
			}
			rec := network.Record()
			r := listNodesResult{Network: rec.Network, aggregates: rec.ProtocolInfo().Aggregates(),
				learns: rec.ProtocolInfo().Learns(), faultsResult: newFaultsResult(rec, rec.Faults...)}
			r.Protocol, r.Params = rec.Settings()
			r.Membership = cmp.Or(rec.Membership, catalog.Static)
			r.Signed, r.Compress, r.Scenario = rec.NodeSettings().Signed, rec.NodeSettings().Compress, rec.Scenario()
			r.Opinions = observe.OpinionsOf(nodes)
			for _, n := range nodes {
				node := nodeResult{NodeInfo: n, Conduct: rec.Conduct(n.ID), UptimeMS: n.Uptime.Milliseconds()}
				if r.aggregates {
					node.Estimate = n.Status.Estimate // a nil pointer becomes null in JSON
				}
				if r.learns {
					node.TestError = n.Status.TestError
				}
				r.Nodes = append(r.Nodes, node)
			}
			if withMetrics {
				r.addMetrics()
			}
			return c.print(r, rec)
		},
	}
	cmd.Flags().BoolVar(&withMetrics, "metrics", false,
		"also show the current metrics of the protocol and the membership")
	return cmd
}

// addMetrics adds what each node measures, and the means over the honest nodes.
func (r *listNodesResult) addMetrics() {
	var honest []map[string]float64
	for i, n := range r.Nodes {
		r.Nodes[i].Metrics = n.Status.Metrics
		if n.Conduct == gossip.Honest && len(n.Status.Metrics) > 0 {
			honest = append(honest, n.Status.Metrics)
		}
	}
	r.metricsResult = newMetricsResult(honest)
}

func (r listNodesResult) WriteText(p text.Page) error {
	var t text.Table
	holds := "MESSAGES"
	if r.aggregates {
		holds = "ESTIMATE"
	} else if r.learns {
		holds = "TEST_ERROR"
	}
	hasNames := slices.ContainsFunc(r.Nodes, func(n nodeResult) bool { return n.Name != "" })
	row := func(node, name, host string, cells ...string) {
		if host != "" {
			cells = slices.Insert(cells, 0, text.Printable(host))
		}
		if hasNames {
			cells = slices.Insert(cells, 0, cmp.Or(name, "-"))
		}
		t.Row(slices.Insert(cells, 0, node)...)
	}
	hostHead := ""
	if len(r.Nodes) > 0 && r.Nodes[0].Host != "" {
		hostHead = "HOST"
	}
	row("NODE", "NAME", hostHead, "ADDRESS", "PID", "STATE", holds, "MEMORY", "UPTIME", "PEERS")
	for _, n := range r.Nodes {
		memory, uptime, peers, holds := "-", "-", "-", "-"
		if n.PSSBytes > 0 {
			memory = text.RoundSize(n.PSSBytes)
		}
		if n.State == cluster.NodeRunning {
			uptime, peers = shortDuration(n.Uptime), n.peerText()
			holds = strconv.Itoa(n.Messages)
		}
		if n.Full {
			holds += text.NoBreak + "(full)"
		}
		if r.aggregates || r.learns {
			holds = "-"
		}
		if x, ok := n.TestError.(*float64); ok && x != nil {
			holds = strconv.FormatFloat(*x, 'f', 4, 64)
		}
		if x, ok := n.Estimate.(*float64); ok && x != nil {
			holds = strconv.FormatFloat(*x, 'g', 10, 64)
		}
		if n.StateFull {
			holds += text.NoBreak + "(state" + text.NoBreak + "full)"
		}
		state := string(n.State)
		if n.Conduct != gossip.Honest {
			state += text.NoBreak + "(" + n.Conduct.String() + ")"
		}
		row(p.Number(n.ID), p.NodeLabel(n.ID), n.Host, n.Addr, strconv.Itoa(n.PID), state,
			holds, memory, uptime, peers)
	}
	err := errors.Join(t.Write(p), r.Opinions.WriteText(p))
	if len(r.Faults) > 0 {
		p.Printf("\nActive faults:\n")
		err = errors.Join(err, activeFaultsResult(r.faultsResult).WriteText(p))
	}
	r.writeRejected(p)
	r.writeRefusals(p)
	return errors.Join(err, r.writeMetrics(p))
}

// writeRejected reports the copies that the nodes of a signed network have rejected.
func (r listNodesResult) writeRejected(p text.Page) {
	var total int64
	var nodes []int
	for _, n := range r.Nodes {
		if n.Rejected > 0 {
			total, nodes = total+n.Rejected, append(nodes, n.ID)
		}
	}
	if total > 0 {
		sentence := fmt.Sprintf("Rejected by %s: %s without a valid signature", text.Nodes(nodes),
			text.Count(int(total), "message"))
		p.Printf("\n%s\n", strings.Join(text.Wrap(sentence, text.Width), "\n"))
	}
}

// writeRefusals reports what nodes have refused for lack of identity. A client that does not read replies
// learns of it in no other way.
func (r listNodesResult) writeRefusals(p text.Page) {
	var total wire.Refused
	var byOtherUsers, byUnidentified []int
	for _, n := range r.Nodes {
		if n.Refused.OtherUsers > 0 {
			total.OtherUsers += n.Refused.OtherUsers
			byOtherUsers = append(byOtherUsers, n.ID)
		}
		if n.Refused.Unidentified > 0 {
			total.Unidentified += n.Refused.Unidentified
			byUnidentified = append(byUnidentified, n.ID)
		}
	}
	if total == (wire.Refused{}) {
		return
	}
	p.Printf("\n")
	write := func(count int64, thing, whose string, nodes []int) {
		if count > 0 {
			sentence := fmt.Sprintf("Refused by %s: %s %s", text.Nodes(nodes),
				text.Count(int(count), thing), whose)
			p.Printf("%s\n", strings.Join(text.Wrap(sentence, text.Width), "\n"))
		}
	}
	write(total.OtherUsers, "connection", "from other users", byOtherUsers)
	write(total.Unidentified, "request",
		"from callers that disconnected before they were identified, or are unknown to the kernel", byUnidentified)
	p.Printf("hint: start-network --open accepts any caller; gossip logs has the details\n")
}

// peerText lists the peers of a node, or counts them if they are many. A ! marks those without a link.
func (n nodeResult) peerText() string {
	const shown = 6
	if len(n.Peers) > shown {
		return fmt.Sprintf("%d"+text.NoBreak+"(%d"+text.NoBreak+"down)", len(n.Peers), len(n.Down))
	}
	var words []string
	for _, id := range n.Peers {
		word := strconv.Itoa(id)
		if slices.Contains(n.Down, id) {
			word += "!"
		}
		words = append(words, word)
	}
	return strings.Join(words, ",")
}

// shortDuration writes a duration in its two largest units.
func shortDuration(d time.Duration) string {
	switch hours := int(d.Hours()); {
	case hours >= 24:
		return fmt.Sprintf("%dd%dh", hours/24, hours%24)
	case hours >= 1:
		return strings.TrimSuffix(d.Truncate(time.Minute).String(), "0s")
	}
	return d.Truncate(time.Second).String()
}
