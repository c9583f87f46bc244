package nodeargs

import (
	"context"
	"time"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

// OpenOrFirst opens the network, and returns the node to contact: id, or if that is 0, the first node that accepts
// a connection. It only dials, and leaves the request to the caller. Trying the request itself at one node after
// another could apply a write twice.
func OpenOrFirst(ctx context.Context, c *running.Command, id int) (int, *cluster.Network, error) {
	if id != 0 {
		network, err := c.Open(id)
		return id, network, err
	}
	network, err := c.Open()
	if err != nil {
		return 0, nil, err
	}

	var lastErr error
	for _, node := range network.Record().Nodes {
		conn, err := network.Dial(ctx, node.ID)
		if err == nil {
			return node.ID, network, conn.Close()
		}
		lastErr = err
	}
	return 0, nil, lastErr
}

// OpenForState is like OpenOrFirst, but prefers a node that has fetched the shared state.
func OpenForState(ctx context.Context, c *running.Command, id int) (int, *cluster.Network, error) {
	const searchTime = 10 * time.Second // a node that cannot reach its peers can take half of this time to reply
	first, network, err := OpenOrFirst(ctx, c, id)
	if err != nil {
		return first, network, err
	}
	if id != 0 { // the user has chosen the node
		return first, network, nil
	}

	search, cancel := context.WithTimeout(ctx, searchTime)
	defer cancel()
	for _, node := range network.Record().Nodes {
		if node.ID < first { // OpenOrFirst has tried this node, and got no connection
			continue
		}
		if search.Err() != nil {
			break
		}

		incomplete, err := observe.Ask(search, network, node.ID, (*client.Client).FetchState)
		if err == nil && !incomplete {
			return node.ID, network, nil
		}
	}
	return first, network, nil // no node is known to have the whole state
}
