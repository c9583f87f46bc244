package scenario

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/version"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// Setting is a setting and its value.
type Setting struct {
	Name  string // the key of the setting; see Scenario.ColumnName
	Value settings.Value
	Owner string // "topology", "protocol", "membership" or "observer" if the setting is a parameter of one; else ""

	IsMinor     bool // the text of a report omits the setting, unless IsForQueues is set
	IsForQueues bool // the parameter is not given, and is on because the point's copies can wait; see setQueueDefaults
	IsLastInCSV bool // the column of the setting follows all others, which so keep their positions
}

// IsTopologyFlag reports whether the setting is a parameter of a topology that has a flag, such as --reachable.
func (s Setting) IsTopologyFlag() bool {
	flag := strings.ReplaceAll(strings.TrimPrefix(s.Name, topologyPrefix), "_", "-")
	return s.Owner == "topology" && isTopologyFlag(flag)
}

// listSettings lists everything that is set for a point, given or by default.
func (s *Scenario) listSettings(values Combination, setup *Setup) []Setting {
	var all []Setting
	if module := version.Module(); module != "" {
		all = append(all, s.textSetting("module", module))
	}
	if s.Preset.Name != "" {
		all = append(all, s.textSetting("preset", s.Preset.Name))
	}

	all = append(all, s.topologySettings(values, setup.Topology)...)
	all = append(all, s.protocolSettings(values, setup.Protocol)...)
	all = append(all, s.observerSettings(values, setup.Observers)...)
	all = append(all, s.flagSettings(values, setup)...)
	return append(all, s.runSettings(setup.Protocol.Info())...)
}

// setting returns a setting without an owner. A path gets the form in which the scenario file wrote it.
func (s *Scenario) setting(name string, v settings.Value) Setting {
	v.Text = s.asWritten(v.Text)
	return Setting{Name: name, Value: v}
}

func (s *Scenario) textSetting(name, text string) Setting {
	return s.setting(name, settings.Value{Text: text})
}

func decimalValue(x float64) settings.Value {
	return settings.Value{Text: settings.Decimal.Format(x), Kind: settings.Decimal, Number: x}
}

// topologySettings lists the number of nodes, the topology, and the parameters and the file of the topology.
func (s *Scenario) topologySettings(values Combination, spec topology.Spec) []Setting {
	kind, _ := listedTopology(values[topologyKey])
	all := []Setting{
		s.setting("num_nodes", decimalValue(float64(spec.N))),
		s.setting(topologyKey, kind),
	}
	for _, name := range slices.Sorted(maps.Keys(spec.Values)) {
		v, given := values[topologyParamName(name)]
		if !given {
			v = decimalValue(spec.Values[name])
		}
		all = append(all, Setting{Name: topologyParamName(name), Value: v, Owner: "topology"})
	}

	if spec.Path != "" {
		all = append(all, s.textSetting("path", spec.Path))
	}
	for _, option := range spec.File.Settings() {
		all = append(all, s.textSetting(option.Name, option.Value))
	}
	return all
}

// protocolSettings lists the protocol, its parameters, and the parameters of its membership.
func (s *Scenario) protocolSettings(values Combination, protocol *gossip.Protocol) []Setting {
	all := []Setting{s.setting("protocol", values["protocol"])}
	declared := protocol.Params() // the parameters of the protocol, followed by those of the membership
	firstOfMembership := len(declared) - len(protocol.Membership().Params)

	for _, used := range protocol.Settings() {
		key := s.protocolParamKey(used.Name)
		given, isGiven := values[key]
		if used.Name == "linger" && !isGiven {
			continue // all protocols have linger, so it would fill a column of every table
		}

		i := param.Index(declared, used.Name)
		isForQueues := declared[i].ZeroWithoutQueues && !isGiven && used.Value != "0"
		isLater := protocol.IsLaterParam(used.Name) && !isGiven
		if isLater && !isForQueues {
			continue
		}

		owner := "protocol"
		if i >= firstOfMembership {
			owner = "membership"
		}
		all = append(all, Setting{
			Name:  key,
			Value: paramValue(declared[i], used.Value, given),
			Owner: owner,

			IsMinor:     isForQueues || (!s.IsGivenParam(key) && !s.ShowsAll),
			IsForQueues: isForQueues,
			IsLastInCSV: isLater,
		})
	}
	return all
}

// paramValue parses the value that a protocol uses for a parameter. If the protocol has not adapted the given value,
// the result keeps the user's spelling.
func paramValue(declared param.Param, used string, given settings.Value) settings.Value {
	// Protocol.Settings may show a value in a form that Parse does not read. Such a value stays a plain text.
	value := settings.Value{Text: used}
	if parsed, err := settings.ParamDomain(declared).Parse(used); err == nil {
		value = parsed[0]
	}

	isSameNumber := given.Numeric() && given.Number == value.Number
	if given.Text == value.Text || isSameNumber {
		value.Typed = given.Shown()
	}
	return value
}

// flagSettings lists the remaining flags that can be swept, the inputs of the network, and the swept parts of faults.
func (s *Scenario) flagSettings(values Combination, setup *Setup) (all []Setting) {
	for _, f := range s.All {
		v, isSet := values[f.Key()]
		isListedAlready := f.Section == settings.TopologySection || f.Name == "protocol"
		if !isSet || !f.IsList() || isListedAlready {
			continue
		}
		if f.Name == "latency" && !s.showsLatency(setup) {
			continue
		}
		all = append(all, s.setting(f.Key(), v))
	}

	for _, given := range s.network.Settings() {
		name := strings.ReplaceAll(given.Flag, "-", "_")
		all = append(all, s.textSetting(name, given.Value))
	}
	for _, axis := range s.FaultAxes {
		all = append(all, s.setting(axis.Name, values[axis.Name]))
	}
	return all
}

// runSettings lists the settings that cannot be swept, such as --until, and the inputs that a protocol reads.
func (s *Scenario) runSettings(info gossip.ProtocolInfo) (all []Setting) {
	if s.Text("until") != "" {
		kind := settings.DurationValue
		if s.IsSynchronous() {
			kind = settings.Whole
		}
		until, _ := settings.DomainOf(kind).ParseValue(s.Text("until")) // setUntil has checked it
		all = append(all, s.setting("until", until))
	}

	on := settings.Value{Text: "true", Kind: settings.BoolValue}
	if s.IsSynchronous() {
		all = append(all, s.setting("synchronous", on))
	}
	if s.Text("among") != "" {
		all = append(all, s.textSetting("among", s.Text("among")))
	}
	if s.IsOn("datagrams") {
		all = append(all, s.setting("datagrams", on))
	}
	if writes := s.Flag("write").Texts(); len(writes) > 0 {
		all = append(all, s.textSetting("writes", strings.Join(writes, "; ")))
	}

	if info.Aggregates() {
		all = append(all, s.textSetting("values", s.Text("values")))
	}
	source := s.DataSource()
	if info.Learns() {
		all = append(all, s.textSetting("data", cmp.Or(source.Path, "synthetic")))
	}
	if source.Label != "" {
		all = append(all, s.textSetting("label", source.Label))
	}
	return all
}
