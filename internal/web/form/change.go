package form

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// Change is a new value of a control. The zero value only makes the settings valid.
type Change struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// Apply returns the settings after a change, and a sentence on each other setting that had to change too. It fails
// if the new value is impossible whatever the other settings are.
func Apply(settings url.Values, c Change) (_ url.Values, notes []string, err error) {
	compared := comparedProtocol(settings)
	changed, flag := change(settings, c)
	if c.Name == "protocol" && c.Value == compared { // the two runs change places
		compared = protocolOf(settings)
	}
	if compared != "" && c.Name != comparison {
		changed = withComparison(changed, protocolQuery(compared))
	}
	if changed, err = repair(changed, flag); err != nil {
		return nil, nil, err
	}
	if c.Name == "preset" {
		return changed, nil, nil // it is meant to replace other settings
	}
	return changed, describeChanges(settings, changed, flag), nil
}

// change makes a change, and those that usually go with it. It also returns the setting that has changed.
func change(settings url.Values, c Change) (changed url.Values, flag string) {
	if name, isParam := strings.CutPrefix(c.Name, paramPrefix); isParam {
		return withParam(settings, name, c.Value), "param"
	}
	switch c.Name {
	case "":
		return settings, ""
	case "preset":
		return withPreset(settings, c.Value), c.Name
	case "protocol":
		return withUsualTopology(withProtocol(withoutUsualTopology(settings), c.Value), c.Value), c.Name
	case "membership":
		return withMembership(settings, c.Value), c.Name
	case "topology":
		return withTopology(settings, c.Value), c.Name
	case argumentControl:
		kind, _, _ := strings.Cut(cmp.Or(settings.Get("topology"), presetOf(settings).Topology), " ")
		return with(settings, "topology", kind+" "+c.Value), "topology"
	case "num-nodes":
		if n, err := strconv.Atoi(c.Value); err == nil {
			return withSize(settings, n), c.Name
		}
	case "messages":
		if !settings.Has("rate") && cmp.Or(settings.Get("messages"), "1") == "1" && c.Value != "0" {
			settings = with(settings, "rate", usualRate)
		}
		if c.Value == "0" || c.Value == "1" {
			settings = without(settings, "rate")
		}
	case comparison:
		changed = withComparison(settings, c.Value)
		if usual := withUsualTopology(changed, changed.Get(RightPrefix+"protocol")); isAffordable(usual) {
			changed = usual
		}
		return changed, RightPrefix
	}
	return withFlag(settings, c.Name, c.Value), strings.TrimSuffix(c.Name, ".source")
}

// withFlag sets the flag of a control. It removes the flag for the value "", and for a default that the
// command line does not need.
func withFlag(settings url.Values, name, value string) url.Values {
	if name == latencySource {
		name = "latency"
	}
	defaults := map[string]string{"loss": "0%", "latency": usualLatency, "messages": "1", "from": "1",
		"relays": "1", "signed": "false"}
	if value == "" || value == cmp.Or(presetOf(settings).Flag(name), defaults[name]) {
		return without(settings, name)
	}
	return with(settings, name, value)
}

// presetNodes is the fewest nodes that a preset gets at first: the graphs of real systems need that many.
const presetNodes = 100

// withPreset removes the settings that would override a preset. Without one, it keeps the topology, the protocol
// and the membership of the former preset, with their default parameters.
func withPreset(settings url.Values, name string) url.Values {
	if name == "" {
		setup := setupOf(settings)
		changed := without(settings, "preset")
		if setup != nil && setup.Topology.Kind != topology.File {
			changed = with(changed, "topology", topologyText(setup.Topology))
		}
		return withMembershipFlag(with(changed, "protocol", protocolOf(settings)), membershipOf(settings))
	}
	changed := with(without(settings, "protocol", "membership", "param", "relays", "fault"), "preset", name)
	changed = without(changed, append(graphFlags(), "topology")...)
	preset := presetOf(changed)
	for _, flag := range preset.Flags {
		delete(changed, flag.Name)
	}
	if latency := PresetLatency(preset.Name); latency != "" {
		changed.Set("latency", latency)
	} else if changed.Get("latency") == PresetLatency(presetOf(settings).Name) {
		delete(changed, "latency") // it came with the former preset
	}
	if preset.Flag("protocol") == "" {
		changed.Set("protocol", catalog.DefaultPeriodicProtocol)
	}
	if membership, _ := catalog.LookupMembership(membershipOf(changed)); membership.FullView {
		return withCrash(changed)
	}
	changed.Set("num-nodes", strconv.Itoa(max(sizeOf(changed), presetNodes)))
	return changed
}

// withProtocol removes the parameters of the former protocol, and a membership that the new one cannot use.
func withProtocol(settings url.Values, name string) url.Values {
	membership, _ := catalog.LookupMembership(membershipOf(settings))
	changed := with(withParamsOf(settings, membership.FullParams()), "protocol", name)
	delete(changed, "relays")
	if _, err := protocolFor(changed, givenParams(changed)); err != nil {
		changed = withMembershipFlag(without(changed, "param"), catalog.Static)
	}
	return changed
}

// withMembership removes the parameters of the former membership, and replaces a protocol that cannot use the
// new one.
func withMembership(settings url.Values, name string) url.Values {
	protocol, _ := catalog.LookupProtocol(protocolOf(settings))
	changed := withMembershipFlag(withParamsOf(settings, protocol.AllParams()), name)
	if _, err := protocolFor(changed, nil); err != nil {
		changed = with(without(changed, "param", "relays"), "protocol", catalog.DefaultPeriodicProtocol)
	}
	if membership, _ := catalog.LookupMembership(name); membership.FullView {
		return withCrash(changed)
	}
	if slices.Equal(changed["fault"], []string{detectedCrash}) {
		delete(changed, "fault")
	}
	return changed
}

func withMembershipFlag(settings url.Values, name string) url.Values {
	if name == catalog.Static && presetOf(settings).Flag("membership") == "" {
		return without(settings, "membership")
	}
	return with(settings, "membership", name)
}

const detectedCrash = "crash 1 node at 1s"

// withCrash gives a failure detector something to detect, unless the run has faults.
func withCrash(settings url.Values) url.Values {
	crashed := with(settings, "fault", detectedCrash)
	if settings.Has("fault") || Check(crashed) != nil {
		return settings
	}
	return crashed
}

// withUsualTopology replaces a random graph that has less than half of the peers that a protocol is designed for.
func withUsualTopology(settings url.Values, protocol string) url.Values {
	info, _ := catalog.LookupProtocol(protocol)
	degree, err := strconv.Atoi(strings.TrimPrefix(settings.Get("topology"), topology.Random+" "))
	if err != nil || membershipOf(settings) != catalog.Static || !info.Multicasts && 2*degree >= info.Degree {
		return settings
	}
	args, _ := scenario.UsualTopology(info, sizeOf(settings))
	return with(settings, "topology", strings.Join(args, " "))
}

// withoutUsualTopology undoes withUsualTopology for the protocol of the first run, unless there is a second run.
// Most protocols would be hard to follow on so dense a graph.
func withoutUsualTopology(settings url.Values) url.Values {
	sparse := with(settings, "topology", topology.Random+" 4")
	usual := withUsualTopology(sparse, protocolOf(settings))
	if len(Sides(settings)) > 1 || usual.Get("topology") != settings.Get("topology") || Check(sparse) != nil {
		return settings
	}
	return sparse
}

// withTopology removes the flags of the former topology, and adapts the number of nodes.
func withTopology(settings url.Values, value string) url.Values {
	changed := with(without(settings, graphFlags()...), "topology", value)
	if strings.HasPrefix(value, topology.File+" ") {
		largest := with(changed, "largest-component", "true")
		core := url.Values{"topology": {value}}
		if Check(core) != nil && Check(with(core, "largest-component", "true")) == nil {
			return largest
		}
		return changed
	}
	if p, has := argumentOf(value); has { // the title and the command line then show it
		if _, err := strconv.Atoi(p.Default); err == nil {
			changed.Set("topology", value+" "+p.Default)
		}
	}
	return withSize(changed, min(sizeOf(changed), maxSize))
}

// graphFlags returns the flags that apply to only one kind of topology.
func graphFlags() []string {
	names := []string{"graph-format", "graph-header", "node-columns", "edge-column", "largest-component", "zone-sizes"}
	for _, kind := range topology.Kinds() {
		for _, p := range kind.Params {
			if !p.Positional() {
				names = append(names, p.Flag)
			}
		}
	}
	return names
}
