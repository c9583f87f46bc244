package cluster

import (
	"fmt"
	"maps"
	"slices"

	"gossip/internal/cluster/record"
	"gossip/internal/core/dataset"
)

// addDataArgs adds the arguments that tell the nodes how to divide the rows of the training data. Each node gets the
// same share as in a simulation with the same seed. The node's position in the graph, not its ID, selects the share.
func addDataArgs(rec *record.Network, o StartOptions) {
	rec.NodeArgs = append(slices.Clip(rec.NodeArgs), record.DataFlag)
	if o.Seed != nil {
		rec.NodeArgs = append(rec.NodeArgs, fmt.Sprintf("--data-seed=%d", *o.Seed))
	}

	ownArgs := make(map[int][]string) // a copy, because rec.OwnArgs is the caller's map
	maps.Copy(ownArgs, rec.OwnArgs)
	for i, node := range rec.Nodes {
		share := i + 1
		if share == node.ID {
			continue // by default, a node uses its ID as the number of its share
		}
		ownArgs[node.ID] = append(slices.Clip(ownArgs[node.ID]), fmt.Sprintf("--data-share=%d", share))
		rec.OwnArgs = ownArgs // rec keeps the caller's map unless some node needs the flag
	}
}

// storeData writes the training data of a new network to its directory. data is nil unless the protocol learns.
func (n *Network) storeData(data *dataset.Set) error {
	if data == nil {
		return nil
	}
	return n.dir.WriteData(&n.record, data.Encode())
}
