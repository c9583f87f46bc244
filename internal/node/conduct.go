package node

import (
	"gossip/internal/gossip"
	"gossip/internal/wire"
)

// followConduct gives the core the conduct that the conditions of its peers ask for. It comes before the
// peers themselves, so that no packet leaves with the old conduct.
func (d *driver) followConduct(peers []wire.Peer) {
	conduct := gossip.Honest
	for _, p := range peers {
		conduct = max(conduct, p.Conduct)
	}
	if conduct != d.core.Conduct() {
		d.cfg.Log.Warn("a fault changes the conduct", "conduct", conduct.String())
		d.step(gossip.Event{Kind: gossip.SetConduct, Conduct: conduct})
	}
}

// isByzantine reports whether an active fault makes this node or another one misbehave.
func (d *driver) isByzantine(id gossip.NodeID) bool {
	if id == d.core.ID() {
		return d.core.Conduct() != gossip.Honest
	}
	if d.overlay != nil {
		return d.overlay.conditions[id].Byzantine
	}
	p := d.peer(id)
	return p != nil && p.Byzantine
}
