package change

import (
	"context"

	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/model/fault"
)

// openAndChoose opens the network, and returns the nodes that an argument such as 3,7 or 30% selects, ascending.
// isDrawn reports whether the seed took part in choosing them.
func openAndChoose(ctx context.Context, c *running.Command, nodes string, seed uint64) (
	_ *cluster.Network, target cluster.Target, isDrawn bool, _ error) {
	network, err := c.Open()
	if err != nil {
		return nil, target, false, err
	}

	rec := network.Record()
	choice, _ := fault.ParseDraw(nodes, rec.Names())
	if choice.AreHubs() {
		rec = network.Current(ctx).Record()
	}

	ids, isDrawn, err := fault.ChooseNodes(nodes, rec.Names(), rec.IDs(), rec.Degree, seed)
	if err != nil {
		return nil, target, false, problem.AsUsage(err)
	}
	if choice.AreHubs() {
		netprint.NoteHubs(c, rec)
	}
	return network, cluster.Target{IDs: text.OrEmpty(ids), IsAll: fault.MeansAll(nodes)}, isDrawn, nil
}

// nodeSelectionHelp explains the argument NODES of the commands that change subscriptions and tags.
const nodeSelectionHelp = `

NODES is one of these:

  3,7,10..20            a list of IDs, ranges and names
  all                   all nodes, including those that are added later
  30%, '5 nodes'        a random choice among all nodes; --seed repeats it
  '10% hubs', '5 hubs'  the nodes with the most peers
`
