package inspect

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/live/observe"
	"gossip/internal/study/render"
	"gossip/topology"
)

// drawSpread returns the options for a drawing of how a message spread in a graph. It also returns the graph with the
// removed nodes that have forwarded the message.
func drawSpread(ctx context.Context, network *cluster.Network, message string, graph *topology.Graph) (
	render.Options, *topology.Graph, error) {
	traced, err := observe.Trace(ctx, network, message)
	if err != nil {
		return render.Options{}, nil, err
	}
	nodes, err := network.Nodes(ctx)
	if err != nil {
		return render.Options{}, nil, err
	}

	rec := network.Record()
	traced.MarkLateStarts(rec, nodes)

	page := text.Page{Label: rec.Names().Label}
	transits := traced.Transits()
	excerpt := text.Printable(text.Excerpt(traced.Text, 200))
	o := render.Options{
		Title:      fmt.Sprintf(`"%s" from node %s`, excerpt, page.Node(traced.Origin)),
		Deliveries: firstDeliveries(transits, traced.HasParts),
	}
	dashed := dashedText(&traced, o.Deliveries, page)

	present := traced.Summary
	traced.DropCatchUp(rec, nodes)
	traced.Live = slices.DeleteFunc(traced.Live, func(node observe.Node) bool { return node.HasRefetched })
	traced.CountHonest(traced.Byzantine)
	o.Subtitle = reachedText(present, traced.Summary) + dashed

	graph, err = withRemovedNodes(graph, transits)
	return o, graph, err
}

// firstDeliveries returns how the message first reached each node, by node ID. A node that has had the message, but
// whose first copy is unknown, gets no path.
func firstDeliveries(transits []observe.Transit, hasParts bool) map[int]render.Delivery {
	deliveries := make(map[int]render.Delivery)
	for _, c := range transits {
		node := int(c.Path.Last())
		switch {
		case deliveries[node].Path != nil:
		case c.IsDelivery:
			delivery := render.Delivery{IsInferred: c.IsInferred}
			for _, id := range c.Path.AppendIDs(nil) {
				delivery.Path = append(delivery.Path, int(id))
			}
			deliveries[node] = delivery
		case c.IsRefetch || !hasParts: // a node can forward a part without having the message
			deliveries[node] = render.Delivery{IsInferred: true}
		}
	}
	return deliveries
}

// reachedText says how many nodes have the message at present, and how long its first spread took.
func reachedText(present, first observe.Summary) string {
	var lastDelivery observe.Moment
	if len(first.Deliveries) > 0 { // they are ordered by time
		lastDelivery = first.Deliveries[len(first.Deliveries)-1].Moment
	}

	reached := fmt.Sprintf("Reached %d of %s", present.Reached, text.Amount(present.Nodes, "node"))
	duration := fmt.Sprintf("in %s, %s", text.Amount(first.LDH, "hop"), text.ShortTime(lastDelivery.At()))
	late := present.Reached - first.Reached
	if late == 0 {
		return reached + " " + duration
	}
	if first.Reached == 0 {
		return reached + ", all in a later catch-up"
	}
	return fmt.Sprintf("%s: %d %s, and %d in a later catch-up", reached, first.Reached, duration, late)
}

// dashedText returns the end of a subtitle, which says why some nodes are dashed. It returns "" if none is.
func dashedText(t *observe.Traced, deliveries map[int]render.Delivery, page text.Page) string {
	byReason := make(map[string][]int)
	for _, node := range slices.Sorted(maps.Keys(deliveries)) {
		if deliveries[node].IsInferred {
			reason := t.WhyNoDelivery(node)
			byReason[reason] = append(byReason[reason], node)
		}
	}
	if len(byReason) == 0 {
		return ""
	}

	var groups []string
	for _, reason := range slices.Sorted(maps.Keys(byReason)) {
		nodes := byReason[reason]
		noun := "nodes"
		if len(nodes) == 1 {
			noun = "node"
		}
		groups = append(groups, fmt.Sprintf("%s %s (%s)", noun, page.NodeList(nodes), reason))
	}
	return ". Dashed: " + strings.Join(groups, "; ")
}
