package ui

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"gossip/internal/base/problem"
	"gossip/internal/plugin/catalog"
)

// These are the sizes of a network that the page starts. Each node is a process.
const (
	minStartNodes     = 1
	defaultStartNodes = 16
	maxStartNodes     = 64
)

// networkStatus says whether the network runs, and how a command line addresses it.
type networkStatus struct {
	Name    string   `json:"name"`
	Running bool     `json:"running"`
	Flags   []string `json:"flags"` // -N and --state-dir, unless they are the defaults

	Warnings string `json:"warnings,omitempty"` // what a start has printed, such as how to resume an earlier network

	// The remaining fields describe the networks that the page may start.
	Open            bool   `json:"open"` // see Options.OpenNodes
	MinNodes        int    `json:"min_nodes"`
	MaxNodes        int    `json:"max_nodes"`
	DefaultNodes    int    `json:"default_nodes"`
	DefaultProtocol string `json:"default_protocol"`

	Topologies      []topologyChoice `json:"topologies"`
	DefaultTopology string           `json:"default_topology"`
}

func (o Options) status(*http.Request) (networkStatus, error) {
	topologies, err := topologyChoices()
	if err != nil {
		return networkStatus{}, err
	}

	_, err = o.StateDir.Open(o.Network)
	return networkStatus{
		Name:            o.Network,
		Running:         err == nil,
		Flags:           append([]string{}, o.target().Flags()...), // never null in JSON
		Open:            o.OpenNodes,
		MinNodes:        minStartNodes,
		MaxNodes:        maxStartNodes,
		DefaultNodes:    defaultStartNodes,
		DefaultProtocol: catalog.DefaultProtocol,
		Topologies:      topologies,
		DefaultTopology: defaultStartTopology,
	}, nil
}

// startChoices holds everything that a request can choose for a new network. Empty fields mean the defaults.
type startChoices struct {
	Topology   string `json:"topology"`
	Nodes      *int   `json:"nodes"`
	Protocol   string `json:"protocol"`
	Membership string `json:"membership"`
	LatencyMS  uint   `json:"latency_ms"` // the latency of all links; 0 means none
}

// words validates the choices and returns their command line. No text of the request gets into the command line: the
// names of the topology, the protocol and the membership are taken from their tables.
func (c startChoices) words(open bool) ([]string, error) {
	nodes := defaultStartNodes
	if c.Nodes != nil {
		nodes = *c.Nodes
	}
	if nodes < minStartNodes || nodes > maxStartNodes {
		return nil, problem.Usagef("the web UI starts from %d to %d nodes, not %d",
			minStartNodes, maxStartNodes, nodes).WithHint("use gossip start-network -n N for a larger network")
	}

	protocol, err := catalog.NewProtocolOver(cmp.Or(c.Membership, catalog.Static), c.Protocol, nil)
	if err != nil {
		return nil, problem.AsUsage(err)
	}

	graph, err := startTopologyWords(cmp.Or(c.Topology, defaultStartTopology))
	if err != nil {
		return nil, err
	}

	flags := []string{
		"--num-nodes", strconv.Itoa(nodes),
		"--protocol", protocol.Info().Name,
		"--membership", cmp.Or(protocol.Membership().Name, catalog.Static),
		"--ports-origin", "0", // any free ports
		"--open=" + strconv.FormatBool(open),
		"--quiet",
	}
	if c.LatencyMS > 0 {
		flags = append(flags, "--latency", fmt.Sprintf("%dms", c.LatencyMS))
	}
	return slices.Concat([]string{"start-network"}, graph, flags), nil
}

// start starts the network, and replies when it runs. Each node runs in its own process session, so the nodes outlive
// the UI. If the request ends before the network runs, no node is left running.
func (o Options) start(r *http.Request) (networkStatus, error) {
	const fields = `any of "topology", "nodes", "protocol", "membership" and "latency_ms"`
	var choices startChoices
	if err := readRequest(r, &choices, fields); err != nil {
		return networkStatus{}, err
	}

	words, err := choices.words(o.OpenNodes)
	if err != nil {
		return networkStatus{}, err
	}

	warnings, err := o.runCommand(r.Context(), words)
	if err != nil {
		return networkStatus{}, err
	}

	status, err := o.status(r)
	status.Warnings = warnings
	return status, err
}

// stop stops the network. It finishes even if the page is closed meanwhile.
func (o Options) stop(r *http.Request) (string, error) {
	return o.runCommand(context.WithoutCancel(r.Context()), []string{"stop-network"})
}
