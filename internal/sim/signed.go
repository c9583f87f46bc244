package sim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/core/signing"
)

// signerOf returns nil for a run that is not signed.
func signerOf(cfg Config) gossip.Signer {
	if !cfg.Signed {
		return nil
	}
	return signing.NewSimulated(cfg.Seed)
}

// countRejected takes back the arrival that countReceived has counted for a copy that is not authentic.
func (t *tally) countRejected(node uint32, p *gossip.Packet) {
	if !t.sim.audience.measures(node) || t.isOfWarmup(p) {
		return
	}
	t.rejected++
	t.arrived--
	if t.copiesByNode != nil {
		t.copiesByNode[node]--
	}
}
