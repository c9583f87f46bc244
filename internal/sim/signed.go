package sim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/core/signing"
)

// signerOf returns the signer for the nodes of a run, or nil if the run is not signed.
func signerOf(cfg Config) gossip.Signer {
	if !cfg.Signed {
		return nil
	}
	return signing.NewSimulated(cfg.Seed)
}

// countRejected counts a copy that is not authentic, and undoes the arrival that countReceived has counted for it.
// For a message that was rebuilt, that is the arrival of the parts that it needed.
func (t *tally) countRejected(node uint32, p *gossip.Packet) {
	if !t.sim.audience.measures(node) || t.isOfWarmup(p) {
		return
	}

	t.rejected++
	t.addArrived(node, p, -1)
}
