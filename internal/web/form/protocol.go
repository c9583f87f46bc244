package form

import (
	"cmp"
	"net/url"
	"slices"

	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
)

func (d describer) protocolGroup() Group {
	info := d.setup.Protocol.Info()
	presets := []Option{{Value: "", Label: "None", Doc: "Loads the settings of a real system, such as Bitcoin."}}
	for _, p := range scenario.Presets() {
		presets = append(presets, Option{p.Name, p.Name, sentence(p.Summary)})
	}
	main, more := d.paramControls(info.Params, "")
	all := info.AllParams()
	added, rest := d.paramControls(all[len(info.Params):], "")
	menu := newMenu("protocol", "Protocol", info.Name, protocolOptions())
	group := Group{Name: "protocol", Title: "Protocol", Summary: info.Name,
		Controls: append([]Control{menu}, main...), More: slices.Concat(more, added, rest)}
	if info.RelaysDuplicates {
		group.Controls = append(group.Controls, newSlider("relays", "Relay limit",
			"How many times a node may forward a message to each peer.", d.flag("relays", "1"),
			[]string{"1", "2", "3", "4"}, same))
	}
	preset := newMenu("preset", "Preset", d.preset.Name, presets)
	if d.preset.Name == "" {
		group.More = append([]Control{preset}, group.More...)
	} else {
		group.Controls = append([]Control{preset}, group.Controls...)
	}
	return group
}

// protocolOptions lists the protocols that the page can show.
func protocolOptions() (options []Option) {
	for _, info := range catalog.Protocols() {
		if info.SpreadsMessages() {
			options = append(options, Option{info.Name, info.Name, sentence(info.Summary)})
		}
	}
	return options
}

func (d describer) membershipGroup() Group {
	var options []Option
	for _, info := range catalog.Memberships() {
		options = append(options, Option{info.Name, info.Name, sentence(info.Summary)})
	}
	info := d.setup.Protocol.Membership()
	name := cmp.Or(info.Name, catalog.Static)
	main, more := d.paramControls(info.FullParams(), name+"_")
	menu := newMenu("membership", "Membership", name, options)
	return Group{Name: "membership", Title: "Membership", Summary: name,
		Controls: append([]Control{menu}, main...), More: more}
}

// protocolOf and membershipOf return the names that apply, also if the settings are invalid.
func protocolOf(settings url.Values) string {
	return catalog.SpellProtocol(
		cmp.Or(settings.Get("protocol"), presetOf(settings).Flag("protocol"), catalog.DefaultProtocol))
}

func membershipOf(settings url.Values) string {
	return catalog.SpellMembership(
		cmp.Or(settings.Get("membership"), presetOf(settings).Flag("membership"), catalog.Static))
}

func same(text string) string { return text }
