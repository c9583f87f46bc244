package node

import (
	"errors"

	"gossip/internal/core/gossip"
)

func (c Config) checkSigner() error {
	if c.Signer != nil && c.Protocol != nil && !c.Protocol.Info().SpreadsMessages() {
		return errors.New("only messages can be signed, and protocol " + c.Protocol.Info().Name + " spreads none")
	}
	return nil
}

// noteRejected counts and logs a message without a valid signature that the core has not seen.
func (d *driver) noteRejected(from gossip.NodeID, m *gossip.Message) {
	d.counts.Rejected++
	d.logRejected(from, m)
}

// logRejected logs a message without a valid signature. The text is not logged, because the sender controls it.
// repeatCounter limits the number of log lines.
func (d *driver) logRejected(from gossip.NodeID, m *gossip.Message) {
	d.cfg.Log.Warn("rejected a message without a valid signature", "peer", from, "origin", m.Origin,
		"time_ns", m.Time, "has_signature", m.Signature != "")
}

// checkAuthentic verifies the signature of a relay that a client, and not a peer, has sent. If the relay is rejected,
// the client gets an error, whereas a peer would get none.
func (d *driver) checkAuthentic(p gossip.Packet) error {
	if d.core.IsAuthentic(p.Message) {
		return nil
	}
	d.noteRejected(p.Path.Last(), p.Message)
	return gossip.ErrNotAuthentic
}
