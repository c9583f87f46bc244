package sim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/core/signing"
	"gossip/internal/model/runspec"
)

// signerOf returns the signer for the nodes of a run, or nil if the run is not signed.
func signerOf(cfg runspec.Config) gossip.Signer {
	if !cfg.Signed {
		return nil
	}
	return signing.NewSimulated(cfg.Seed)
}

// isForgery reports whether a payload packet has a changed text, or a part of one, in a signed run. A node rejects such
// a copy at once, and such a part if it rebuilds the text.
func (t *tally) isForgery(p *gossip.Packet) bool {
	return t.countsChanged && t.sim.cfg.Signed && t.isChanged(p.Message)
}
