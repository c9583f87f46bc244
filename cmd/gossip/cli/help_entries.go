package cli

import (
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/topology"
)

// This file has the results of gossip help NAME, where NAME is one entry of a help topic.

// topologyHelpResult is one entry of the topic topologies. Its fields are named like those of helpResult.
type topologyHelpResult struct {
	Name        string `json:"name"`
	Usage       string `json:"usage"`
	Summary     string `json:"summary"`
	Description string `json:"description"`
}

func newTopologyHelpResult(kind topology.Kind) topologyHelpResult {
	return topologyHelpResult{
		Name:        topology.UsualName(kind.Name),
		Usage:       kind.Synopsis(),
		Summary:     kind.Summary,
		Description: topologyEntry(kind),
	}
}

func (r topologyHelpResult) WriteText(p text.Page) error {
	p.Printf("%s\nn is the number of nodes. Run gossip help topologies to see all topologies.\n", r.Description)
	return nil
}

// metricHelpResult is one entry of the topic simulate-metrics.
type metricHelpResult struct{ measure.Metric }

func (r metricHelpResult) WriteText(p text.Page) error {
	p.Printf("%s:\n\n%s\n", r.Group().Title, metricEntry(r.Metric))
	p.Printf("Run gossip help simulate-metrics to see all metrics.\n")
	return nil
}
