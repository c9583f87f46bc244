package cli

import (
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/protocol"
)

// addObservers adds a user's observers to the catalog, which must have the user's other additions already.
func addObservers(observers []protocol.Observer) error {
	for _, o := range observers {
		row, err := scenario.DeclareObserver(o)
		if err != nil {
			return err
		}
		catalog.AddObserver(row)
	}
	return nil
}
