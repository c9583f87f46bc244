package cli

import (
	"context"
	"errors"
	"slices"
	"time"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/model/settings"
)

// setLinks applies the link settings of the flags to the running network. If length is not 0, it clears them after
// that time.
func setLinks(ctx context.Context, c *cli, network *cluster.Network, given *settings.Given, seed uint64,
	length time.Duration) error {
	rec := network.Record()
	n := &settings.Network{Links: rec.Links(), TopologyKind: rec.Topology.Kind, HasZones: rec.Topology.HasZones()}
	given.Apply(n, nil)
	notes, err := given.Check(n)
	if err != nil {
		return err
	}

	if n.Upload, err = n.Upload.ResolveNames(rec.Names()); err != nil {
		return err
	}
	highestID := rec.NextID - 1
	if n.Links.Uploads, err = n.Upload.Assign(highestID, rec.Degree, seed); err != nil {
		return err
	}

	c.noteEach(notes...)
	if length != 0 {
		return network.SetLinksFor(ctx, length, n.Links, given.Names(), func(changed []record.Fault) {
			c.announceFaults(network.Record(), changed...)
		})
	}

	changed, setErr := network.SetLinks(ctx, n.Links, given.Names()...)
	printErr := c.print(newFaultsResult(network.Record(), changed...))
	if err := errors.Join(setErr, printErr); err != nil {
		return err
	}

	c.noteLoss(network.Record())
	return nil
}

// noteLoss warns if the links lose packets and the protocol does not repair the losses.
func (c *cli) noteLoss(rec record.Network) {
	info := rec.ProtocolInfo()
	losesPackets := rec.Links().LosesPackets() || slices.ContainsFunc(rec.Faults, record.Fault.LosesSomePackets)
	if losesPackets && info.SpreadsMessages() && !info.RepairsLoss() {
		c.note("warning: nodes will miss messages because protocol %s does not recover from packet loss; "+
			"start the network with --protocol hybrid to avoid this", info.Name)
	}
}

// noteUncovered names the link settings that apply again after some faults have ended.
func (c *cli) noteUncovered(rec record.Network, changed []record.Fault) {
	for _, ended := range changed {
		if !ended.Over || !ended.IsLinkSetting() || !ended.IsInjected() {
			continue
		}
		for _, f := range rec.SettingsOf(ended.Name) {
			c.noteUnlessJSON("note: %s applies again; gossip heal %s clears that too", f.Quoted(), f.Name)
		}
	}
}

// noteResumedFaults says what --resume has done with the faults that were active when the network ended.
func (c *cli) noteResumedFaults(saved []record.Fault) {
	for _, f := range saved {
		switch {
		case c.quiet:
		case !f.OutlastsStop():
			c.noteUnlessJSON("note: the fault %s has ended with the stop of the network", f.Quoted())
		case f.IsInjected():
			c.noteUnlessJSON("note: the injected %s is still active; gossip heal %s clears it", f.Quoted(), f.Name)
		}
	}
}
