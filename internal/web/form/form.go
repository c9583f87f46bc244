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
	Faults   []FaultKind `json:"faults"`   // those that can be added
	Lengths  []Option    `json:"lengths"`  // for which a fault can last
	Commands []string    `json:"commands"` // the equivalent command line of each run
}

// Group is a section of the form that can be folded.
type Group struct {
	Name     string    `json:"name"`
	Title    string    `json:"title"`
	Summary  string    `json:"summary"` // its main values, in a few words
	Controls []Control `json:"controls"`
	More     []Control `json:"more"` // shown on request
}

// Control is one setting, with the values that are on offer.
type Control struct {
	Name    string   `json:"name"` // for Change
	Kind    Kind     `json:"kind"`
	Label   string   `json:"label"`
	Doc     string   `json:"doc"`    // one line on the setting, or on its current value
	Detail  string   `json:"detail"` // the name and the whole text of a parameter
	Value   string   `json:"value"`  // that of one of the options, unless it is a Field
	Options []Option `json:"options"`
}

// Kind says how a control is operated.
type Kind string

// The kinds of controls.
const (
	Menu   Kind = "menu"
	Slider Kind = "slider" // its options ascend
	Switch Kind = "switch" // its options are false and true
	Field  Kind = "field"  // takes any text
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
	setup    *scenario.Setup // of the first run
	preset   scenario.Preset // zero if there is none
}

// Describe returns the form for some settings. It fails if their first run is invalid.
func Describe(settings url.Values) (Form, error) {
	design, err := Design(leftOnly(settings))
	if err != nil {
		return Form{}, err
	}
	d := describer{settings: settings, setup: design.Points[0].Setup, preset: presetOf(settings)}
	first, third := d.protocolGroup(), d.membershipGroup()
	if d.setup.Load.Count+len(d.setup.Writes) == 0 { // the protocol has nothing to do, so the membership comes first
		first, third = third, first
	}
	return Form{
		Groups: []Group{first, d.networkGroup(), third, d.messagesGroup(), d.comparisonGroup()},
		Faults: d.faultKinds(), Lengths: d.faultLengths(), Commands: Commands(settings),
	}, nil
}

// flag returns the value that a flag was given, or else that of the preset, or else a fallback.
func (d describer) flag(name, fallback string) string {
	return cmp.Or(d.settings.Get(name), d.preset.Flag(name), fallback)
}

// flagControls keeps the controls whose flags apply to these settings, and which have a choice.
func (d describer) flagControls(controls ...Control) []Control {
	return slices.DeleteFunc(controls, func(c Control) bool {
		return len(c.Options) < 2 || Check(withFlag(d.settings, c.Name, c.Options[1].Value)) != nil
	})
}

// newMenu returns a menu that explains its current value.
func newMenu(name, label, value string, options []Option) Control {
	c := Control{Name: name, Kind: Menu, Label: label, Value: value, Options: withValue(options, value)}
	c.Doc = c.current().Doc
	return c
}

// newSlider returns a slider whose options are labeled by a function.
func newSlider(name, label, doc, value string, values []string, write func(string) string) Control {
	c := Control{Name: name, Kind: Slider, Label: label, Doc: doc, Value: value}
	for _, v := range values {
		c.Options = append(c.Options, Option{Value: v, Label: write(v)})
	}
	c.Options = withValue(c.Options, value)
	return c
}

func newSwitch(name, label, doc, value string) Control {
	return Control{Name: name, Kind: Switch, Label: label, Doc: doc, Value: value,
		Options: []Option{{Value: "false", Label: "off"}, {Value: "true", Label: "on"}}}
}

// current returns the chosen option.
func (c Control) current() Option {
	return c.Options[slices.IndexFunc(c.Options, func(o Option) bool { return o.Value == c.Value })]
}

// withValue adds an option for a value that comes from a URL, if there is none.
func withValue(options []Option, value string) []Option {
	if slices.ContainsFunc(options, func(o Option) bool { return o.Value == value }) {
		return options
	}
	return append(options, Option{Value: value, Label: value})
}

// sentence turns a phrase of a catalog into a sentence.
func sentence(phrase string) string { return text.Capitalized(strings.TrimSuffix(phrase, ".")) + "." }

// presetOf returns the preset of some settings, which is zero if they have none.
func presetOf(settings url.Values) scenario.Preset {
	if settings.Get("preset") == "" {
		return scenario.Preset{}
	}
	preset, _ := scenario.LookupPreset(settings.Get("preset")) // Design reports an unknown one
	return preset
}
