package cluster

import (
	"fmt"
	"maps"
	"slices"

	"gossip/internal/cluster/record"
)

// addDataArgs adds the arguments that tell the nodes how to divide the rows of the training data. Each node gets the
// same share as in a simulation with the same seed: the share depends on its position in the graph, not on its ID.
func addDataArgs(rec *record.Network, o StartOptions) {
	rec.NodeArgs = append(slices.Clip(rec.NodeArgs), record.DataFlag, fmt.Sprintf("--data-seed=%d", o.DataSeed))

	own := make(map[int][]string)
	maps.Copy(own, rec.OwnArgs)
	for i, node := range rec.Nodes {
		if node.ID != i+1 {
			own[node.ID] = append(slices.Clip(own[node.ID]), fmt.Sprintf("--data-share=%d", i+1))
			rec.OwnArgs = own
		}
	}
}
