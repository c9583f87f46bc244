package cli

import (
	"context"
	"errors"
	"slices"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/model/settings"
)

// setLinks applies the link settings of the flags to the running network.
func setLinks(ctx context.Context, c *cli, network *cluster.Network, given *settings.Given, seed uint64) error {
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

	changed, setErr := network.SetLinks(ctx, n.Links, given.Names()...)
	printErr := c.print(newFaultsResult(network.Record(), changed...))
	if err := errors.Join(setErr, printErr); err != nil {
		return err
	}

	c.noteEach(notes...)
	c.noteLoss(network.Record())
	setsLatency := func(f record.Fault) bool { return f.Latency != "" && !f.Over }
	if rec.LatencyTable != nil && slices.ContainsFunc(changed, setsLatency) {
		c.note("note: the latency applies only where the latency table has no time; " +
			"gossip heal latency-table removes the table")
	}
	return nil
}

// noteLoss warns if the links lose packets and the protocol does not repair the losses.
func (c *cli) noteLoss(rec record.Network) {
	info := rec.ProtocolInfo()
	if rec.Links().LosesPackets() && info.SpreadsMessages() && !info.RepairsLoss() {
		c.note("warning: nodes will miss messages because protocol %s does not recover from packet loss; "+
			"start the network with --protocol hybrid to avoid this", info.Name)
	}
}
