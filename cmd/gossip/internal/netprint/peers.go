package netprint

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/topology"
)

// StartedNode is a node that start-network or add-node has started.
type StartedNode struct {
	ID    int    `json:"id"`
	Addr  string `json:"addr"`
	PID   int    `json:"pid"`
	Peers []int  `json:"peers"`
	Host  string `json:"host,omitempty"`
	Name  string `json:"node_name,omitempty"`

	IDInFile string   `json:"id_in_file,omitempty"` // see nodename.Table.IDInFile
	Topics   []string `json:"topics,omitempty"`
}

// NewStartedNode returns the result for a node of a record.
func NewStartedNode(rec *record.Network, node record.Node, peers []int) StartedNode {
	return StartedNode{
		ID:       node.ID,
		Addr:     node.Addr,
		PID:      node.PID,
		Peers:    peers,
		Host:     rec.HostName(node.ID),
		Name:     rec.File.Name(node.ID),
		IDInFile: rec.File.IDInFile(node.ID),
		Topics:   node.TopicList(),
	}
}

// WriteText writes the line that the original Python program prints.
func (r StartedNode) WriteText(p text.Page) error {
	WritePeers(p, "Starting "+p.Name(r.ID)+" with", r.Peers)
	return nil
}

// WritePeers writes a line that ends with the peers of a node. If there are no peers, the line has no trailing spaces.
func WritePeers(p text.Page, intro string, peers []int) {
	line := intro + " peers:   " + p.Numbers(peers, ", ")
	p.Printf("%s\n", strings.TrimRight(line, " "))
}

// TopologyText describes a topology in words, such as "turan, partitions 3". A parameter that is a number appears
// with its name. A parameter that is a text, such as the path of a file, appears alone.
func TopologyText(t record.Topology) string {
	parts := []string{topology.UsualName(t.Kind)}
	kind, _ := topology.Lookup(t.Kind) // the kind is known to exist
	for _, param := range kind.Params {
		switch value := t.Params[param.Name].(type) {
		case float64:
			parts = append(parts, text.Words(param.Name)+" "+strconv.FormatFloat(value, 'g', 6, 64))
		case string:
			parts = append(parts, text.Printable(value))
		}
	}

	if sizes, ok := t.Params["zone_sizes"].(string); ok {
		parts = append(parts, "zone sizes "+sizes)
	}
	if kind.Random {
		parts = append(parts, fmt.Sprintf("seed %d", t.Seed))
	}
	return strings.Join(parts, ", ")
}

// AddListFlags declares --quiet and --verbose, which control how Nodes lists the nodes.
func AddListFlags(c *running.Command, cmd *cobra.Command) {
	cmd.Flags().BoolVarP(&c.Quiet, "quiet", "q", false, "print only warnings and errors")
	cmd.Flags().BoolVarP(&c.Verbose, "verbose", "v", false, "list every node, even if there are 50 or more")
	syntax.MarkExclusive(cmd, "quiet", "verbose")
}

// Nodes prints the result of a command that has given nodes new peers. As text, it prints a line with the peers of
// each node. The line begins with introFormat, such as "Starting %s with", where %s is the node's name. For a large
// network it prints only a summary line, which begins with verb, such as "Started".
func Nodes(c *running.Command, result any, rec record.Network, verb, introFormat string,
	nodes []cluster.NewPeers) error {
	switch {
	case c.WantsJSON():
		return c.PrintJSON(result)
	case c.Quiet:
		return nil
	}

	const manyNodes = 50
	p := c.PageFor(rec)
	if len(nodes) >= manyNodes && !c.Verbose {
		p.Printf("%s %d nodes: %s\n", verb, len(nodes), TopologyText(rec.Topology))
		return nil
	}
	for _, node := range nodes {
		WritePeers(p, fmt.Sprintf(introFormat, p.Name(node.ID)), node.Peers)
	}
	return nil
}
