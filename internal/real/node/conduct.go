package node

import (
	"cmp"
	"fmt"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/plugin/catalog"
)

// lies holds what a node knows about an active "lie" fault. The node learns it from the conditions of its peers.
type lies struct {
	liars gossip.PeerList // the other lying nodes, ascending; the core has a pointer to this list
	claim string          // see wire.Conditions.Claim
}

// followConduct gives the core its conduct: whether this node is honest or how it misbehaves. A fault sets the conduct
// through the conditions in a list of peers. Call followConduct before applying the rest of that list, so that no
// packet leaves with the old conduct.
func (d *driver) followConduct(peers []wire.Peer) {
	conduct := gossip.Honest
	d.lies = lies{}
	for _, p := range peers {
		conduct = conduct.And(p.Conduct)
		d.lies.claim = cmp.Or(d.lies.claim, p.Claim)
		if p.Liar {
			d.lies.liars = append(d.lies.liars, gossip.NodeID(p.ID))
		}
		bothLie := p.Liar && p.Conduct.IsLying() // Liar describes the peer, and Conduct describes this node
		if bothLie && d.overlay != nil {
			// A liar advertises the other liars, so it needs their addresses even if it has never met them.
			d.overlay.directory.set(gossip.NodeID(p.ID), p.Addr)
		}
	}
	slices.Sort(d.lies.liars)

	hasChanged := conduct != d.core.Conduct()
	if hasChanged {
		d.cfg.Log.Warn("a fault changes the conduct", "conduct", conduct.String())
	}
	if hasChanged || conduct.IsLying() { // a node that keeps lying may have a new claim
		d.setConduct(conduct)
	}
}

// setConduct passes a conduct to the core, with the value that the node claims if it lies.
func (d *driver) setConduct(conduct gossip.Conduct) {
	claim, err := fault.ParseValue(d.lies.claim)
	if err != nil { // no claim is set, so the node claims its own input
		claim = d.cfg.value()
	}
	d.step(gossip.Event{Kind: gossip.SetConduct, Conduct: conduct, Amount: claim})
}

// checkLies refuses an invalid claim, and a lie that would have no effect.
func (c Config) checkLies(peers []wire.Peer) error {
	for _, p := range peers {
		if p.Claim == "" {
			continue
		}
		if _, err := fault.ParseValue(p.Claim); err != nil {
			return fmt.Errorf("peer %d: invalid claim: %w", p.ID, err)
		}
	}

	i := slices.IndexFunc(peers, func(p wire.Peer) bool { return p.Conduct.IsLying() })
	if i < 0 || c.Protocol == nil {
		return nil
	}
	return catalog.CheckLie(c.Protocol.Info(), c.Protocol.Membership(), peers[i].Claim != "")
}

// isLiar reports whether an active fault makes another node lie.
func (d *driver) isLiar(id gossip.NodeID) bool {
	_, found := slices.BinarySearch(d.lies.liars, id)
	return found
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
