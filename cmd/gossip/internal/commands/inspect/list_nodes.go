package inspect

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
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

	Nodes    []nodeResult     `json:"nodes"`
	Opinions observe.Opinions `json:"opinions,omitempty"`
	netprint.FaultList
	*metricsResult // only with --metrics

	aggregates bool // the protocol computes a mean or a median
	learns     bool // the protocol trains a model
}

type nodeResult struct {
	cluster.NodeInfo
	Conduct  gossip.Conduct `json:"conduct,omitempty"` // the conduct under the active faults; absent if honest
	UptimeMS int64          `json:"uptime_ms"`

	// Estimate and TestError each hold a *float64 if the protocol computes such a number, and are nil otherwise. The
	// type any gives JSON two kinds of "no value": it omits a nil interface, but writes null for a nil *float64.
	Estimate  any `json:"estimate,omitempty"`   // only if the protocol aggregates; null if the node has none
	TestError any `json:"test_error,omitempty"` // only if the protocol learns; null if the node does not respond

	Metrics map[string]float64 `json:"metrics,omitempty"` // only with --metrics
}

// NewListNodes returns the command list-nodes.
func NewListNodes(c *running.Command) *cobra.Command {
	var withMetrics bool
	cmd := &cobra.Command{
		Use:   "list-nodes",
		Short: "List the nodes of the network and their status",
		Long: `
List the nodes of the network with their address, process ID, state, message count, memory use, uptime and peers.

If the protocol computes a mean or trains a model, each node's estimate or test error replaces the message count.

A node is in one of these states:

  running      it responds
  stalled      it did not respond within two seconds
  dead         its process has exited
  unreachable  its host does not respond (only on several machines)

The table uses these marks:

  9!            the link to peer 9 is down
  (full)        the node had no room to store a message; see start-network
                --store-limit
  (state full)  the node had no room for the shared state
  (drop), (corrupt), (lie)
                the node has this Byzantine fault; see gossip help faults

Below the table, the command reports active faults, members that nodes consider suspect or dead, and rejected
messages and requests. It warns if the links among the live nodes leave the network split.

--metrics adds the metrics that the protocol and the membership define, such as the size of a mesh and the
fraction of it that Byzantine nodes hold. They are means over the honest nodes that respond, and the JSON also
has the values of each node. gossip help simulate-metrics defines them.

` + exit.Status(exit.NotRunning),
		Example: "  gossip list-nodes\n  gossip list-nodes --metrics\n  gossip list-nodes -N demo -o json",
		Args:    syntax.Wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			network, err := c.Open()
			if err != nil {
				return err
			}
			nodes, err := network.Nodes(cmd.Context())
			if err != nil {
				return err
			}

			rec := network.Record()
			r := newListNodesResult(rec, nodes)
			if withMetrics {
				r.addMetrics()
			}
			if err := c.PrintFor(rec, r); err != nil {
				return err
			}

			if rec.HasMembership() { // its nodes may link to any member
				return nil
			}
			parts, err := network.Components(nodes)
			netprint.NoteSplit(c, parts, len(parts) > 1)
			return err
		},
	}

	cmd.Flags().BoolVar(&withMetrics, "metrics", false,
		"also show the current metrics of the protocol and the membership")
	return cmd
}

func newListNodesResult(rec record.Network, nodes []cluster.NodeInfo) listNodesResult {
	r := listNodesResult{
		Network:    rec.Network,
		Membership: cmp.Or(rec.Membership, catalog.Static),
		Signed:     rec.NodeSettings().Signed,
		Compress:   rec.NodeSettings().Compress,
		Scenario:   rec.Scenario(),
		Opinions:   observe.OpinionsOf(nodes),
		FaultList:  netprint.NewFaultList(rec, rec.Faults...),
		aggregates: rec.ProtocolInfo().Aggregates(),
		learns:     rec.ProtocolInfo().Learns(),
	}
	r.Protocol, r.Params = rec.Settings()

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
	return r
}

// addMetrics adds the metrics of each node, and their means over the honest nodes.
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
	tableErr := r.writeTable(p)
	opinionsErr := r.Opinions.WriteText(p)

	faults := netprint.ActiveFaults(r.FaultList)
	if len(faults.Faults) > 0 {
		p.Printf("\n")
	}
	if len(faults.Injected()) > 0 {
		p.Printf("Active faults:\n")
	}
	faultsErr := faults.WriteText(p)

	r.writeRejected(p)
	r.writeRefusals(p)
	var metricsErr error
	if r.metricsResult != nil {
		metricsErr = r.writeMetrics(p)
	}
	return errors.Join(tableErr, opinionsErr, faultsErr, metricsErr)
}

// writeTable writes a row for each node. The columns NAME and HOST appear only if the nodes have names or hosts.
func (r listNodesResult) writeTable(p text.Page) error {
	var t text.Table
	hasNames := slices.ContainsFunc(r.Nodes, func(n nodeResult) bool { return n.Name != "" })
	addRow := func(node, name, host string, rest ...string) {
		row := []string{node}
		if hasNames {
			row = append(row, cmp.Or(name, "-"))
		}
		if host != "" { // either all nodes have a host, or none has
			row = append(row, text.Printable(host))
		}
		t.Row(append(row, rest...)...)
	}

	hostTitle := ""
	if len(r.Nodes) > 0 && r.Nodes[0].Host != "" {
		hostTitle = "HOST"
	}
	addRow("NODE", "NAME", hostTitle, "ADDRESS", "PID", "STATE", r.contentTitle(), "MEMORY", "UPTIME", "PEERS")

	needsLegend := false
	for _, n := range r.Nodes {
		memory, uptime, peers := "-", "-", "-"
		if n.PSSBytes > 0 {
			memory = text.RoundSize(n.PSSBytes)
		}
		if n.State == cluster.NodeRunning {
			uptime = shortDuration(n.Uptime)
			peers = n.peerText()
			needsLegend = needsLegend || strings.Contains(peers, downMark)
		}
		addRow(p.Number(n.ID), p.NodeLabel(n.ID), n.Host, n.Addr, strconv.Itoa(n.PID), n.stateText(),
			r.contentText(n), memory, uptime, peers)
	}

	err := t.Write(p)
	if needsLegend {
		p.Printf("\nA %q marks a peer to which the link is down.\n", downMark)
	}
	return err
}

// contentTitle returns the title of the column that shows what each node holds, which depends on the protocol.
func (r listNodesResult) contentTitle() string {
	switch {
	case r.aggregates:
		return "ESTIMATE"
	case r.learns:
		return "TEST_ERROR"
	}
	return "MESSAGES"
}

// contentText returns a node's cell in the column of contentTitle.
func (r listNodesResult) contentText(n nodeResult) string {
	estimate, _ := n.Estimate.(*float64)
	testError, _ := n.TestError.(*float64)

	content := "-"
	switch {
	case estimate != nil:
		content = strconv.FormatFloat(*estimate, 'g', 10, 64)
	case testError != nil:
		content = strconv.FormatFloat(*testError, 'f', 4, 64)
	case !r.aggregates && !r.learns:
		if n.State == cluster.NodeRunning {
			content = strconv.Itoa(n.Messages)
		}
		if n.Full {
			content += text.NoBreak + "(full)"
		}
	}

	if n.StateFull {
		content += text.NoBreak + "(state" + text.NoBreak + "full)"
	}
	return content
}

// stateText returns the state of a node, followed by its conduct if it is Byzantine.
func (n nodeResult) stateText() string {
	if n.Conduct == gossip.Honest {
		return string(n.State)
	}
	return string(n.State) + text.NoBreak + "(" + n.Conduct.String() + ")"
}

// writeRejected reports how many copies of messages the nodes have rejected for lack of a valid signature.
func (r listNodesResult) writeRejected(p text.Page) {
	var total int64
	var nodes []int
	for _, n := range r.Nodes {
		if n.Rejected > 0 {
			total += n.Rejected
			nodes = append(nodes, n.ID)
		}
	}

	if total > 0 {
		sentence := fmt.Sprintf("Rejected by %s: %s without a valid signature", text.Nodes(nodes),
			text.Count(int(total), "message"))
		p.Printf("\n%s\n", strings.Join(text.Wrap(sentence, text.Width), "\n"))
	}
}

// writeRefusals reports the connections and requests that nodes have refused because they could not identify the
// caller as their owner. The user of a client that does not read replies has no other way to learn of them.
func (r listNodesResult) writeRefusals(p text.Page) {
	var total wire.Refused
	var nodesRefusingOthers, nodesRefusingUnidentified []int
	for _, n := range r.Nodes {
		if n.Refused.OtherUsers > 0 {
			total.OtherUsers += n.Refused.OtherUsers
			nodesRefusingOthers = append(nodesRefusingOthers, n.ID)
		}
		if n.Refused.Unidentified > 0 {
			total.Unidentified += n.Refused.Unidentified
			nodesRefusingUnidentified = append(nodesRefusingUnidentified, n.ID)
		}
	}

	if total == (wire.Refused{}) {
		return
	}

	p.Printf("\n")
	write := func(count int64, noun, origin string, nodes []int) {
		if count > 0 {
			sentence := fmt.Sprintf("Refused by %s: %s %s", text.Nodes(nodes), text.Count(int(count), noun), origin)
			p.Printf("%s\n", strings.Join(text.Wrap(sentence, text.Width), "\n"))
		}
	}

	write(total.OtherUsers, "connection", "from other users", nodesRefusingOthers)
	write(total.Unidentified, "request",
		"from callers that disconnected before they were identified, or are unknown to the kernel",
		nodesRefusingUnidentified)
	p.Printf("hint: start-network --open accepts any caller; the command logs has the details\n")
}

// downMark follows a peer whose link is down.
const downMark = "!"

// peerText lists the peers of a node, or counts them if they are many.
func (n nodeResult) peerText() string {
	const maxListed = 6
	if len(n.Peers) > maxListed {
		return fmt.Sprintf("%d"+text.NoBreak+"(%d"+text.NoBreak+"down)", len(n.Peers), len(n.Down))
	}

	var words []string
	for _, id := range n.Peers {
		word := strconv.Itoa(id)
		if slices.Contains(n.Down, id) {
			word += downMark
		}
		words = append(words, word)
	}
	return strings.Join(words, ",")
}

// shortDuration formats a duration in its two largest units.
func shortDuration(d time.Duration) string {
	hours := int(d.Hours())
	switch {
	case hours >= 24:
		return fmt.Sprintf("%dd%dh", hours/24, hours%24)
	case hours >= 1:
		return strings.TrimSuffix(d.Truncate(time.Minute).String(), "0s") // 1h5m0s becomes 1h5m
	}
	return d.Truncate(time.Second).String()
}
