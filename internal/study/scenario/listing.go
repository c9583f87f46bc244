package scenario

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/version"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
)

// Setting is a setting and its value.
type Setting struct {
	Name  string
	Value settings.Value
	Owner string // "topology", "protocol" or "membership" for their parameters, else ""

	IsMinor bool // the text of a report leaves it out
}

// settings lists everything that is set for a point, given or by default.
func (s *Scenario) settings(p Combination, setup *Setup) []Setting {
	var all []Setting
	add := func(name string, v settings.Value) {
		v.Text = s.asWritten(v.Text)
		all = append(all, Setting{Name: name, Value: v})
	}
	number := func(x float64) settings.Value {
		return settings.Value{Text: settings.Decimal.Format(x), Kind: settings.Decimal, Number: x}
	}
	spec, info := setup.Topology, setup.Protocol.Info()
	if module := version.Module(); module != "" {
		add("module", settings.Value{Text: module})
	}
	if s.Preset.Name != "" {
		add("preset", settings.Value{Text: s.Preset.Name})
	}
	add("num_nodes", number(float64(spec.N)))
	add("topology", p["topology"])
	for _, name := range slices.Sorted(maps.Keys(spec.Values)) {
		v, given := p[topologyParamName(name)]
		if !given {
			v = number(spec.Values[name])
		}
		all = append(all, Setting{Name: topologyParamName(name), Value: v, Owner: "topology"})
	}
	if spec.Path != "" {
		add("path", settings.Value{Text: spec.Path})
	}
	for _, option := range spec.File.Settings() {
		add(option.Name, settings.Value{Text: option.Value})
	}
	add("protocol", p["protocol"])
	declared := setup.Protocol.Params()
	indexOf := func(name string) int { return param.Index(declared, name) }
	for _, param := range setup.Protocol.Settings() {
		i := indexOf(param.Name)
		if _, given := p[param.Name]; param.Name == "linger" && !given {
			continue // all protocols have it, so it would fill a column of every table
		}
		values, err := settings.ParamDomain(declared[i]).Parse(param.Value)
		if err != nil { // Settings may show a value in a form that Parse does not read
			values = []settings.Value{{Text: param.Value}}
		}
		given := p[param.Name]
		if given.Text == values[0].Text || given.Numeric() && given.Number == values[0].Number { // it was not adapted
			values[0].Typed = given.Shown()
		}
		owner := "protocol"
		if i >= len(info.AllParams()) {
			owner = "membership"
		}
		isMinor := !s.Params.Has(param.Name) && !s.ShowsAll
		all = append(all, Setting{Name: param.Name, Value: values[0], Owner: owner, IsMinor: isMinor})
	}
	for _, f := range s.All {
		isListed := f.Section == settings.TopologySection || f.Name == "protocol"
		if v, ok := p[f.Key()]; ok && f.IsList() && !isListed && (f.Name != "latency" || s.showsLatency(setup)) {
			add(f.Key(), v)
		}
	}
	for _, given := range s.network.Settings() {
		add(strings.ReplaceAll(given.Flag, "-", "_"), settings.Value{Text: given.Value})
	}
	for _, axis := range s.FaultAxes {
		add(axis.Name, p[axis.Name])
	}
	if s.Text("until") != "" {
		kind := settings.DurationValue
		if s.IsSynchronous() {
			kind = settings.Whole
		}
		until, _ := settings.DomainOf(kind).ParseValue(s.Text("until")) // setUntil has checked it
		add("until", until)
	}
	if s.IsSynchronous() {
		add("synchronous", settings.Value{Text: "true", Kind: settings.BoolValue})
	}
	if s.Text("among") != "" {
		add("among", settings.Value{Text: s.Text("among")})
	}
	if s.IsOn("datagrams") {
		add("datagrams", settings.Value{Text: "true", Kind: settings.BoolValue})
	}
	if len(s.Flag("write").Texts()) > 0 {
		add("writes", settings.Value{Text: strings.Join(s.Flag("write").Texts(), "; ")})
	}
	if info.Aggregates() {
		add("values", settings.Value{Text: s.Text("values")})
	}
	if info.Learns() {
		add("data", settings.Value{Text: cmp.Or(s.DataSource().Path, "synthetic")})
	}
	if s.DataSource().Label != "" {
		add("label", settings.Value{Text: s.DataSource().Label})
	}
	return all
}
