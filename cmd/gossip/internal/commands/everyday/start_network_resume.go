package everyday

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
)

// This file reads the command line of --resume, and compares it with the saved network.

// describesNetwork reports whether the command line has more than what only adjusts a saved network.
func (o *startNetworkOptions) describesNetwork(args []string) bool {
	described := slices.DeleteFunc(o.network.Names(), o.isStorageSetting)
	return len(args) > 0 || o.Durable || o.network.FilePath != "" || len(described) > 0
}

func (o *startNetworkOptions) isStorageSetting(name string) bool {
	f := o.network.Flag(name)
	return f != nil && f.Section == settings.StorageSection
}

// parseResume is parse for a saved network. Unlike parseNew, it does not require that the settings describe a whole
// network, or that its input files still exist.
func (o *startNetworkOptions) parseResume(ctx context.Context, c *running.Command, args []string) (err error) {
	if err := o.parseHosts(c); err != nil {
		return err
	}

	o.network.Topology = args
	if err := o.network.ReadSettings(ctx); err != nil {
		return err
	}
	if err := o.network.CheckCommand(); err != nil {
		return err
	}

	o.network.Topology = scenario.NormalizeTopology(o.network.Topology)
	o.given = o.givenSettings()
	if len(o.network.Topology) > 0 {
		if o.given[topologySetting], err = standardTopology(o.network.Topology); err != nil {
			return err
		}
	}

	if o.plotFile, err = o.plot.File(c.Network); err != nil {
		return err
	}
	o.network.Setup = new(scenario.Setup) // a resume reads no graph, so the arguments stand in for its path
	return o.network.CheckOverwrite("--plot", o.plotFile.Path, o.network.Topology...)
}

// checkUnchanged refuses the settings that the saved network had neither at its start nor at its end.
func (o *startNetworkOptions) checkUnchanged(c *running.Command, saved record.Network) error {
	given := o.given
	original, current := originalSettings(saved), currentSettings(saved)

	var changes, unchecked []string
	for _, name := range slices.DeleteFunc(given.names(), o.isStorageSetting) {
		_, isRecorded := original[name]
		isOriginalKnown := isRecorded || saved.StartSettings != nil

		switch {
		case isOriginalKnown && given.matches(original, name): // unchanged
			noteIfHealed(c, given, name, saved)
		case isOriginalKnown && given[name] == original[name]:
			changes = append(changes, original.describe(name)+" (the file has changed)")
		case current[name] != "" && given.matches(current, name): // a later command has made this change
		case isOriginalKnown:
			changes = append(changes, fmt.Sprintf("%s (given: %s)", original.describe(name), given.describe(name)))
		default:
			unchecked = append(unchecked, given.describe(name))
		}
	}
	if len(changes) > 0 {
		return changedSettingsError(saved.Network, changes...)
	}

	if len(unchecked) > 0 {
		c.WarnOnce("the network keeps its saved settings; the release that saved it did not record whether it was " +
			"started with " + text.And(unchecked))
	}
	return o.checkParams(saved)
}

// noteIfHealed says so if the command line has a link setting of the start that the user has cleared since.
func noteIfHealed(c *running.Command, given settingTexts, name string, saved record.Network) {
	links := settings.ParseLinks(param.Setting{Name: name, Value: given[name]})
	hasEffect := len(record.LinkFaults(links)) > 0
	if hasEffect && len(saved.SettingsOf(name)) == 0 {
		c.PrintNotes(note.Unusedf("%s does not apply, because heal has cleared it", given.describe(name)))
	}
}

// checkParams refuses a value of --param that differs from the saved one, or from its default.
func (o *startNetworkOptions) checkParams(saved record.Network) error {
	if len(o.network.Params) == 0 {
		return nil
	}

	membership, _ := catalog.LookupMembership(saved.Membership) // NewProtocolOver reports an unknown one
	o.network.CompleteParamNames(membership, saved.Protocol)
	params := maps.Collect(maps.All(saved.Params))
	maps.Copy(params, o.network.Params.Values())
	wanted, err := catalog.NewProtocolOver(saved.Membership, saved.Protocol, params)
	if err != nil {
		return o.network.ErrorAsTyped(err)
	}

	_, savedValues := saved.Settings()
	for _, p := range wanted.Settings() {
		if o.network.Params.Has(p.Name) && p.Value != savedValues[p.Name] {
			change := fmt.Sprintf("--param %s=%s (given: %s)", p.Name, savedValues[p.Name], p.Value)
			return changedSettingsError(saved.Network, o.network.AsTyped(change))
		}
	}
	return nil
}

func changedSettingsError(network string, changes ...string) error {
	return problem.Usagef("--resume cannot change the settings of network %q: it was started with %s", network,
		text.Printable(text.And(changes))).
		WithHint("omit what differs, or start another network with -N NAME")
}

// adjustStorage puts the given storage settings into the record. The store never shrinks, because the saved data might
// not fit.
func (o *startNetworkOptions) adjustStorage(c *running.Command, saved *record.Network) error {
	wanted := settings.Network{Node: saved.NodeSettings()}
	savedLimit := cmp.Or(wanted.Node.StoreLimit, gossip.DefaultStoreLimit)
	for _, name := range o.network.Names() {
		if o.isStorageSetting(name) {
			f := o.network.Flag(name)
			f.Row.Set(&wanted, f.Values[0])
		}
	}

	const limitFlag = "store-limit"
	if o.network.IsGiven(limitFlag) && wanted.Node.StoreLimit < savedLimit {
		limit := text.FormatSize(savedLimit)
		if !o.given.matches(saved.StartSettings, limitFlag) {
			return problem.Usagef("--resume cannot shrink the store of network %q: it has --store-limit %s, and "+
				"its data might not fit into %s", saved.Network, limit, o.given[limitFlag]).
				WithHint("omit --store-limit, or give at least " + limit)
		}
		c.PrintNotes(note.Unusedf("--store-limit stays at %s, to which an earlier --resume has raised it", limit))
		wanted.Node.StoreLimit = savedLimit
	}

	saved.SetNodeSettings(wanted.Node)
	return nil
}

// noteResumedFaults says what --resume has done with the faults that were active when the network ended.
func noteResumedFaults(c *running.Command, saved []record.Fault) {
	for _, f := range saved {
		switch {
		case !f.OutlastsStop():
			c.UnlessJSON().Note("the fault %s has ended with the stop of the network", f.Quoted())
		case f.IsInjected():
			active := note.Newf("the injected %s is still active", f.Quoted())
			c.UnlessJSON().PrintNotes(active.Offer("to clear it", "heal", f.Name))
		}
	}
}
