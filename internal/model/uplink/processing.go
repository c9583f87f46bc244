package uplink

import "gossip/internal/core/gossip"

// IsProcessed reports whether packets of a kind take the processing delay. A packet takes it if it carries a message,
// a change of the shared state, a value to aggregate or a model. Announcements, requests and probes do not.
func IsProcessed(kind *gossip.PacketKind) bool {
	return kind.Payload() || kind.Aggregates() || kind.CarriesModel || kind == gossip.Delta
}
