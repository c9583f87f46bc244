package scenario

import (
	"fmt"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

// DeclareProtocol turns a user's protocol into a row of the catalog, as declare.Added does. It also refuses the verbs
// of clients, and the metrics of the user's other protocols. It accepts the names of gossip's own settings and metrics,
// because a protocol must keep working when a later release takes one of its names.
func DeclareProtocol(p protocol.Protocol) (gossip.ProtocolInfo, error) {
	row, err := declare.Added(p)
	if err != nil {
		return row, err
	}

	for _, kind := range row.Packets {
		if slices.Contains(wire.ReservedVerbs(), kind.Verb) {
			return row, fmt.Errorf("protocol %q: kind %q: clients use the Verb %s; omit it", p.Name, kind, kind.Verb)
		}
	}

	for _, m := range row.Metrics {
		// The catalog may already contain p, so a metric that p itself owns is no conflict.
		owner := catalog.AddedProtocolWithMetric(m.Name)
		if owner != "" && owner != p.Name {
			return row, fmt.Errorf("protocol %q: protocol %s already has a metric %s; choose another name",
				p.Name, owner, m.Name)
		}
	}
	return row, nil
}
