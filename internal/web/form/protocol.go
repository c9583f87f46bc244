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
	main, more := d.paramControls(info.Params, "")

	// AllParams appends the parameters that the core adds to every protocol. These are only shown on request.
	coreParams := info.AllParams()[len(info.Params):]
	coreMain, coreMore := d.paramControls(coreParams, "")

	menu := newMenu("protocol", "Protocol", info.Name, protocolOptions())
	group := Group{
		Name:     "protocol",
		Title:    "Protocol",
		Summary:  info.Name,
		Controls: append([]Control{menu}, main...),
		More:     slices.Concat(more, coreMain, coreMore),
	}
	if info.RelaysDuplicates {
		relays := newSlider("relays", "Relay limit", "How many times a node may forward a message to each peer.",
			max(1, d.setup.Load.Relays), []int{1, 2, 3, 4}, integerStep)
		group.Controls = append(group.Controls, relays)
	}

	// The menu of presets comes first, but until a preset is chosen, it is only shown on request.
	preset := d.presetMenu()
	if d.preset.Name == "" {
		group.More = append([]Control{preset}, group.More...)
	} else {
		group.Controls = append([]Control{preset}, group.Controls...)
	}
	return group
}

func (d describer) presetMenu() Control {
	options := []Option{{Value: "", Label: "None", Doc: "Loads the settings of a real system, such as Bitcoin."}}
	for _, p := range scenario.Presets() {
		options = append(options, Option{Value: p.Name, Label: p.Name, Doc: sentence(p.Summary)})
	}
	return newMenu("preset", "Preset", d.preset.Name, options)
}

// protocolOptions lists the protocols that the page can show.
func protocolOptions() (options []Option) {
	for _, info := range catalog.Protocols() {
		if !info.Learns() {
			options = append(options, Option{Value: info.Name, Label: info.Name, Doc: sentence(info.Summary)})
		}
	}
	return options
}

func (d describer) membershipGroup() Group {
	var options []Option
	for _, info := range catalog.Memberships() {
		options = append(options, Option{Value: info.Name, Label: info.Name, Doc: sentence(info.Summary)})
	}

	info := d.setup.Protocol.Membership()
	name := cmp.Or(info.Name, catalog.Static)
	main, more := d.paramControls(info.FullParams(), name+"_")
	menu := newMenu("membership", "Membership", name, options)
	return Group{
		Name:     "membership",
		Title:    "Membership",
		Summary:  name,
		Controls: append([]Control{menu}, main...),
		More:     more,
	}
}

// protocolOf returns the name of the first run's protocol, even if the settings are invalid.
func protocolOf(settings url.Values) string {
	name := cmp.Or(settings.Get("protocol"), presetOf(settings).Flag("protocol"), catalog.DefaultProtocol)
	return catalog.SpellProtocol(name)
}

// membershipOf returns the name of the first run's membership, even if the settings are invalid.
func membershipOf(settings url.Values) string {
	name := cmp.Or(settings.Get("membership"), presetOf(settings).Flag("membership"), catalog.Static)
	return catalog.SpellMembership(name)
}
