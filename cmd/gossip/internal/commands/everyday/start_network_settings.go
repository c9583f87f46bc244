package everyday

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/layout"
	"gossip/internal/cluster/record"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// This file describes a command line and a saved network as settingTexts.

// givenSettings returns the settings of the command line and its scenario file, except the topology and --param.
func (o *startNetworkOptions) givenSettings() settingTexts {
	given := settingTexts{
		"tag":       strings.Join(slices.Sorted(slices.Values(o.tags)), " "),
		"subscribe": strings.Join(slices.Sorted(slices.Values(o.subscribe)), " "),
		"host":      o.Host,
		"slices":    strings.Join(o.Slices, ","),
		"key-file":  o.KeyFile,
		"on":        o.placement.scheduler,
	}
	for _, f := range o.network.All {
		given[f.Name] = standardText(f)
	}
	maps.DeleteFunc(given, func(name, _ string) bool { return !o.network.IsGiven(name) || name == "param" })

	files := scenario.Sweep{Scenario: o.network.Scenario}
	files.HashInputs()
	for _, input := range files.Inputs {
		given[input.Key+hashSuffix] = input.SHA256
	}
	return given
}

// standardText returns the value of a flag, spelled as in the state file if that has the setting.
func standardText(f *settings.Flag) string {
	if f.String() == f.Neutral {
		return ""
	}
	if f.Get == nil || len(f.Values) == 0 {
		return f.String()
	}

	var network settings.Network
	f.Row.Set(&network, f.Values[0])
	return cmp.Or(f.Get(&network), f.String())
}

// startSettings returns the value for record.Network.StartSettings. Call it after the settings were parsed.
func (o *startNetworkOptions) startSettings() settingTexts {
	texts := topologyTexts(layout.TopologyOf(o.Spec))
	maps.Copy(texts, o.givenSettings())
	return texts
}

// currentSettings returns the settings that a network has after all its changes, as far as its record shows them.
func currentSettings(rec record.Network) settingTexts {
	texts := topologyTexts(rec.Topology)
	maps.Copy(texts, rec.Scenario())
	texts["num-nodes"] = strconv.Itoa(len(rec.Nodes))
	maps.Copy(texts, fixedSettings(rec))
	return texts
}

// fixedSettings returns the settings that no command changes, and that the records of all releases have.
func fixedSettings(rec record.Network) settingTexts {
	var addrs []string
	for _, host := range rec.Hosts {
		addrs = append(addrs, host.Addr)
	}

	protocol, _ := rec.Settings()
	return settingTexts{
		"protocol":   protocol,
		"membership": cmp.Or(rec.Membership, catalog.Static),
		"signed":     rec.Scenario()["signed"],
		"compress":   rec.Scenario()["compress"],
		"host":       rec.Host,
		"slices":     strings.Join(addrs, ","),
		"key-file":   rec.KeyFile,
		"on":         "", // a durable network has no scheduler
	}
}

// originalSettings returns the settings with which a network was started, as far as its record shows them.
func originalSettings(rec record.Network) settingTexts {
	texts := fixedSettings(rec)
	texts["num-nodes"] = strconv.Itoa(rec.StartNodes)
	maps.Copy(texts, rec.StartSettings)
	return texts
}

// topologyTexts returns the arguments and flags that make a topology.
func topologyTexts(t record.Topology) settingTexts {
	texts := settingTexts{topologySetting: t.Kind, "seed": fmt.Sprint(t.Seed)}
	kind, _ := topology.Lookup(t.Kind)
	for _, param := range kind.Params {
		value, exists := t.Params[param.Name]
		if !exists {
			continue
		}

		if param.Positional() {
			texts[topologySetting] = fmt.Sprintf("%s %v", t.Kind, value)
		} else {
			texts[param.Flag] = fmt.Sprint(value)
		}
	}
	return texts
}

// standardTopology returns the arguments TOPOLOGY [PARAM] in the spelling of topologyTexts.
func standardTopology(args []string) (string, error) {
	kind, err := topology.Lookup(args[0])
	if err != nil {
		return "", problem.AsUsage(err)
	}

	spec := topology.Spec{Kind: kind.Name, Values: make(map[string]float64)}
	if err := spec.SetArgument(kind, args); err != nil {
		return "", problem.AsUsage(err)
	}
	return topologyTexts(layout.TopologyOf(spec))[topologySetting], nil
}
