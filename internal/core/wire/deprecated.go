package wire

import "gossip/internal/core/gossip"

// deprecatedTraffic has the counters that exist only for clients written for release 7dd5df4.
type deprecatedTraffic struct {
	// RepairsSent counts the /REPAIR lines among Traffic.RelaysSent.
	//
	// Deprecated: Use Traffic.Repaired of the receivers, which leaves out duplicates.
	RepairsSent int64 `json:"repairs_sent"`
}

// CountRelay counts a sent packet that carries a message.
func (t *Traffic) CountRelay(kind *gossip.PacketKind) {
	t.RelaysSent++
	if kind == gossip.Repair {
		t.RepairsSent++
	}
}
