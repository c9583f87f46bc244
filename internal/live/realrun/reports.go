package realrun

import (
	"context"
	"iter"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/measure/peergraph"
	"gossip/internal/model/spread"
	"gossip/internal/real/client"
)

// This file asks the nodes for their state, and computes metrics from the replies. The sampler and the end of a run use
// the same functions.

// nodeReport is what a node says about itself at one moment. A list of reports is ascending by node, and leaves out the
// nodes that are down or paused.
type nodeReport struct {
	wire.Status
	members []wire.Member // nil unless view_accuracy needs them
}

// ask requests the report of a node.
func (p *processes) ask(ctx context.Context, c *client.Client) (n nodeReport, err error) {
	if n.Status, err = c.Status(ctx); err != nil {
		return n, err
	}
	if !p.Protocol.Membership().FullView || !p.Request.HasValue("view_accuracy") {
		return n, nil
	}

	reply, err := c.Members(ctx)
	n.members = reply.Members
	return n, err
}

// askAll returns the reports of the responding nodes.
func (p *processes) askAll(ctx context.Context) (reports []nodeReport, _ error) {
	for _, c := range p.clients {
		ask := func(ctx context.Context) (nodeReport, error) { return p.ask(ctx, c) }
		n, err := request(ctx, c.Identity().Node, ask)
		if err != nil {
			return nil, err
		}
		reports = append(reports, n)
	}
	return reports, nil
}

// collectNodeValues asks the nodes for their final reports, and passes them to setNodeValues.
func (p *processes) collectNodeValues(ctx context.Context, r *measure.Result) error {
	reports, err := p.askAll(ctx)
	if err != nil {
		return err
	}

	if p.Signed && len(p.Messages) > 0 {
		p.setRejected(r, reports)
	}
	return p.setNodeValues(ctx, r, reports, p.Faults)
}

// setNodeValues sets the metrics that every kind of run takes from the reports. applied has the changes that faults had
// made by the time of the reports. setNodeValues fails only if the context ends.
func (p *processes) setNodeValues(ctx context.Context, r *measure.Result, reports []nodeReport,
	applied fault.Timeline) error {
	down, _ := outagesAfter(applied)
	p.setViewAccuracy(r, reports, down)
	p.setMeasurements(r, reports)
	if !p.MeasuresGraph() {
		return nil
	}
	return p.peerGraph(reports, down, applied).SetMetrics(ctx, r, p.Config)
}

// peerGraph returns the live nodes and their peers. down has the IDs of the nodes that are not live, and applied has
// the changes that faults have made so far.
func (p *processes) peerGraph(reports []nodeReport, down map[int]bool, applied fault.Timeline) *peergraph.Graph {
	live := slices.DeleteFunc(slices.Collect(p.Graph.IDs()), func(id int) bool { return down[id] })
	if !p.Protocol.HasMembership() { // the topology has the peers, even those of a paused node, which cannot reply
		return peergraph.New(live, p.Graph.NeighborIDs, applied)
	}

	peers := make(map[int][]int)
	for _, n := range reports {
		for _, peer := range n.Peers {
			peers[n.Node] = append(peers[n.Node], peer.ID)
		}
	}
	return peergraph.New(live, func(id int) []int { return peers[id] }, applied)
}

// valuesOf yields the ID and the value of each honest node that has a value, and that the metrics count.
func (p *processes) valuesOf(reports []nodeReport, read func(nodeReport) (float64, bool)) iter.Seq2[int, float64] {
	byzantine := p.Byzantine()
	return func(yield func(int, float64) bool) {
		for _, n := range reports {
			if slices.Contains(byzantine, n.Node) || !p.IsAmong(n.Node) {
				continue
			}
			value, exists := read(n)
			if exists && !yield(n.Node, value) {
				return
			}
		}
	}
}

func valueOf(optional *float64) (value float64, exists bool) {
	if optional == nil {
		return 0, false
	}
	return *optional, true
}

// isInAudience reports whether a node is an honest subscriber. The metrics of messages count only such nodes.
func (p *processes) isInAudience(id int) bool {
	_, found := slices.BinarySearch(p.audience, id)
	return found
}

// ofAudience returns the reports of the nodes that the metrics of messages count.
func (p *processes) ofAudience(reports []nodeReport) []nodeReport {
	isLeftOut := func(n nodeReport) bool { return !p.isInAudience(n.Node) || !p.IsAmong(n.Node) }
	return slices.DeleteFunc(slices.Clone(reports), isLeftOut)
}

// setMeasurements sets the metrics that the protocol and the membership define for themselves.
func (p *processes) setMeasurements(r *measure.Result, reports []nodeReport) {
	if !p.MeasuresRows() {
		return
	}

	r.SetMeasurements(p.Request, func(yield func(int, map[string]float64) bool) {
		for _, n := range p.ofAudience(reports) {
			if !yield(n.Node, n.Metrics) {
				return
			}
		}
	})
	p.DropUnmeasured(r)
}

// setRejected sets the metric "rejected". The metric misses what a process had rejected before it crashed.
func (p *processes) setRejected(r *measure.Result, reports []nodeReport) {
	rejected := 0.0
	for _, n := range p.ofAudience(reports) {
		rejected += n.CopiesRejected()
	}
	r.Set("rejected", spread.Exact(rejected))
}

// setViewAccuracy sets what the request needs of view_accuracy. down has the IDs of the nodes that are not live.
func (p *processes) setViewAccuracy(r *measure.Result, reports []nodeReport, down map[int]bool) {
	if !p.Protocol.HasMembership() {
		return
	}

	accuracyOf := func(n nodeReport) (accuracy float64, exists bool) {
		var view measure.View
		if !p.Protocol.Membership().FullView {
			for _, peer := range n.Peers {
				view.Add(!down[peer.ID])
			}
			return view.PartialAccuracy()
		}

		for _, m := range n.members {
			isGone := m.State == gossip.Dead.String() || m.State == gossip.Left.String()
			if !isGone && m.ID != n.Node {
				view.Add(!down[m.ID])
			}
		}
		return view.FullAccuracy(p.Graph.Len() - len(down)), true
	}
	r.SetNodeValue(p.Request, "view_accuracy", p.valuesOf(reports, accuracyOf))
}
