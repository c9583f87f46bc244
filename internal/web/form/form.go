package form

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/study/scenario"
)

// Form is what the page shows beside a simulation.
type Form struct {
	Groups   []Group     `json:"groups"`
	Faults   []FaultKind `json:"faults"`   // the kinds of faults that the user can add
	Lengths  []Option    `json:"lengths"`  // the lengths that the user can give a fault
	Commands []string    `json:"commands"` // the equivalent command line of each run
}

// Group is a collapsible section of the form.
type Group struct {
	Name     string    `json:"name"`
	Title    string    `json:"title"`
	Summary  string    `json:"summary"` // the main values of the group, in a few words
	Controls []Control `json:"controls"`
	More     []Control `json:"more"` // further controls, which are shown on request
}

// Control is one setting, with the values that are on offer.
type Control struct {
	Name    string   `json:"name"` // the name that a Change of this control has
	Kind    Kind     `json:"kind"`
	Label   string   `json:"label"`
	Doc     string   `json:"doc"`    // one line about the setting, or about its current value
	Detail  string   `json:"detail"` // the name and the full documentation of a parameter
	Value   string   `json:"value"`  // the value of one of the options, or any text for a Field
	Options []Option `json:"options"`
}

// Kind says how a control is operated.
type Kind string

// The kinds of controls.
const (
	Menu   Kind = "menu"
	Slider Kind = "slider" // the options are in ascending order
	Switch Kind = "switch" // the options are false and true
	Field  Kind = "field"  // the value can be any text
)

// Option is a value of a control.
type Option struct {
	Value string `json:"value"`
	Label string `json:"label"`
	Doc   string `json:"doc,omitempty"`
}

// describer has the settings that a form describes.
type describer struct {
	settings url.Values
	setup    *scenario.Setup // the setup of the first run
	preset   scenario.Preset // the zero value if there is no preset
}

// Describe returns the form for some settings. It fails if their first run is invalid.
func Describe(settings url.Values) (Form, error) {
	design, err := Design(leftOnly(settings))
	if err != nil {
		return Form{}, err
	}
	d := describer{settings: settings, setup: design.Points[0].Setup, preset: presetOf(settings)}

	protocol := d.protocolGroup()
	membership := d.membershipGroup()
	network := d.networkGroup()

	var groups []Group
	switch {
	case d.setup.Protocol.Info().Aggregates():
		groups = []Group{protocol, network, membership, d.valuesGroup()}
	case hasMessages(d.setup):
		groups = []Group{protocol, network, membership, d.messagesGroup()}
	default: // the protocol has nothing to do, so the membership comes first
		groups = []Group{membership, network, protocol, d.messagesGroup()}
	}
	groups = slices.Concat(groups, d.observerGroups(), []Group{d.comparisonGroup()})

	return Form{
		Groups:   groups,
		Faults:   d.faultKinds(),
		Lengths:  d.faultLengths(),
		Commands: Commands(settings),
	}, nil
}

// flag returns the value of a flag in the settings, or else its value in the preset, or else the fallback.
func (d describer) flag(name, fallback string) string {
	return cmp.Or(d.settings.Get(name), d.preset.Flag(name), fallback)
}

// usefulControls returns the controls that offer a choice, and whose flags apply to the current settings. To find out
// whether a flag applies, it tries the second option of the control.
func (d describer) usefulControls(controls ...Control) []Control {
	return slices.DeleteFunc(controls, func(c Control) bool {
		if len(c.Options) < 2 {
			return true
		}
		trial := withFlag(d.settings, c.Name, c.Options[1].Value)
		return Check(trial) != nil
	})
}

// newMenu returns a menu whose Doc is the Doc of its current option.
func newMenu(name, label, value string, options []Option) Control {
	if indexOfValue(options, value) < 0 { // the value can come from a URL
		options = append(options, Option{Value: value, Label: value})
	}

	c := Control{Name: name, Kind: Menu, Label: label, Value: value, Options: options}
	c.Doc = c.current().Doc
	return c
}

func newSwitch(name, label, doc, value string) Control {
	options := []Option{{Value: "false", Label: "off"}, {Value: "true", Label: "on"}}
	return Control{Name: name, Kind: Switch, Label: label, Doc: doc, Value: value, Options: options}
}

// current returns the chosen option.
func (c Control) current() Option {
	return c.Options[indexOfValue(c.Options, c.Value)]
}

// indexOfValue returns the index of the option with a value, or -1.
func indexOfValue(options []Option, value string) int {
	return slices.IndexFunc(options, func(o Option) bool { return o.Value == value })
}

// sentence turns a phrase of a catalog into a sentence.
func sentence(phrase string) string { return text.Capitalized(strings.TrimSuffix(phrase, ".")) + "." }

// presetOf returns the preset that the settings name, or the zero value if they name none.
func presetOf(settings url.Values) scenario.Preset {
	if settings.Get("preset") == "" {
		return scenario.Preset{}
	}
	preset, _ := scenario.LookupPreset(settings.Get("preset")) // Design reports an unknown preset
	return preset
}
