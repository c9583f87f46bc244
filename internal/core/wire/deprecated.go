package wire

import "gossip/internal/core/gossip"

// deprecatedTraffic has the counters that exist only for clients written for release 7dd5df4.
type deprecatedTraffic struct {
	// RepairsSent counts the /REPAIR lines among Traffic.RelaysSent.
	//
	// Deprecated: Use Traffic.Repaired of the receivers, which leaves out duplicates.
	RepairsSent int64 `json:"repairs_sent"`
}

// CountRelay counts a sent packet that carries a message or a part of one.
func (t *Traffic) CountRelay(p *gossip.Packet) {
	t.RelaysSent++
	switch {
	case p.Kind == gossip.Repair:
		t.RepairsSent++
	case p.Kind.CarriesPart():
		t.Parts.Sent++
		t.Parts.SentCopies += p.Copies()
	}
}
