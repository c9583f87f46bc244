package web

import (
	"strings"

	"gossip/internal/plugin/catalog"
	"gossip/internal/study/scenario"
	"gossip/internal/web/form"
	"gossip/internal/web/recording"
)

// menus is what the page needs to offer the protocols, memberships and presets.
type menus struct {
	Protocols   []protocolChoice   `json:"protocols"` // those that spread messages
	Memberships []membershipChoice `json:"memberships"`
	Presets     []presetChoice     `json:"presets"`
	// PeriodicProtocol replaces a protocol that needs standing links if the membership has none.
	PeriodicProtocol string `json:"periodicProtocol"`
	// IsSite says that the page is the static site, whose back end is a worker.
	IsSite bool `json:"isSite"`
}

type protocolChoice struct {
	Name       string `json:"name"`
	Summary    string `json:"summary"`
	NeedsLinks bool   `json:"needsLinks"`
	// UsualTopology has as many peers as the protocol is designed for; "" if any number will do.
	UsualTopology string `json:"usualTopology"`
}

type membershipChoice struct {
	Name     string `json:"name"`
	Summary  string `json:"summary"`
	HasLinks bool   `json:"hasLinks"` // with its default parameters
	FullView bool   `json:"fullView"` // every node knows all others, and detects their failures
}

type presetChoice struct {
	Name     string            `json:"name"`
	Summary  string            `json:"summary"`
	Settings map[string]string `json:"settings"` // its topology and its flags
	Latency  string            `json:"latency"`  // see form.PresetLatency
	About    []string          `json:"about"`    // paragraphs on its sources, and on what it leaves out
}

func newMenus(isSite bool) menus {
	m := menus{PeriodicProtocol: catalog.DefaultPeriodicProtocol, IsSite: isSite}
	for _, info := range catalog.Protocols() {
		if info.SpreadsMessages() {
			needsLinks := !info.Periodic
			usual, _ := scenario.UsualTopology(info, recording.MaxNodes)
			m.Protocols = append(m.Protocols,
				protocolChoice{info.Name, info.Summary, needsLinks, strings.Join(usual, " ")})
		}
	}
	for _, info := range catalog.Memberships() {
		setup, _ := info.Setup(nil) // the defaults are valid
		m.Memberships = append(m.Memberships,
			membershipChoice{info.Name, info.Summary, setup.StandingLinks, info.FullView})
	}
	for _, p := range scenario.Presets() {
		settings := map[string]string{"topology": p.Topology}
		for _, f := range p.Flags {
			settings[f.Name] = f.Value
		}
		m.Presets = append(m.Presets,
			presetChoice{p.Name, p.Summary, settings, form.PresetLatency(p.Name), aboutPreset(p)})
	}
	return m
}

// aboutPreset returns the paragraphs of the comment with which its file begins, except the summary. Indented lines
// stay lines.
func aboutPreset(p scenario.Preset) []string {
	comment, _, _ := strings.Cut(p.Text, "\n\n")
	unwrap := strings.NewReplacer("\n#\n# ", "\n\n", "\n#     ", " ", "\n#   ", "\n", "\n# ", " ")
	return strings.Split(unwrap.Replace(comment), "\n\n")[1:]
}
